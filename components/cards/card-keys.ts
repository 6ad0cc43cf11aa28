'use client';
// The keys of a card, wherever it stands. They are Anki's: 1 fails, 2 to 4 pass, and Space shows and then passes.
import { useEffect, useEffectEvent } from 'react';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';

/** `isWrong`: the learner typed a wrong answer. Enter never grades, since it hurries through a chapter. */
export function gradeOfKey(key: string, isWrong = false): GradeNumber | undefined {
  if (key === ' ') return isWrong ? 1 : 3;
  if (key === '1') return 1;
  return /^[2-4]$/.test(key) ? 3 : undefined;
}

type Action = (() => void) | undefined;

/** What a key does while the answer shows. */
export function grading(key: string, grade: (given: GradeNumber) => void, isWrong = false): Action {
  const given = gradeOfKey(key, isWrong);
  return given && (() => grade(given));
}

/** These need the key themselves. The summary of a chapter's card is its question. */
const controlsOf: Readonly<Record<string, string>> = {
  ' ': 'button, audio, video, summary:not(.recall-card summary), input:not([data-shortcuts]), textarea, select',
  Enter: 'a, button, audio, video, summary',
};

export function useCardKeys(actionFor: (key: string) => Action): void {
  const press = useEffectEvent((event: KeyboardEvent) => {
    const key = keyOf(event);
    const controls = controlsOf[key];
    if (controls && event.target instanceof Element && event.target.closest(controls)) return;
    const action = actionFor(key);
    if (!action) return;
    const counts = isShortcut(event);
    // Otherwise the key is also typed into the field of the next card, and a held Space scrolls the answer away.
    if (counts || (event.repeat && key === ' ')) event.preventDefault();
    if (counts) action();
  });
  useEffect(() => {
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, []);
}
