'use client';
// The one listener for the keys of a question or a card.
import { useEffect, useEffectEvent } from 'react';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import { listen } from '#lib/listen.ts';

export type KeyAction = ((event: KeyboardEvent) => void) | undefined;

/** These need the key themselves. The summary of a chapter's card is its question. */
const controlsOf: Readonly<Record<string, string>> = {
  ' ': 'button, audio, video, summary:not(.recall-card summary), input:not([data-shortcuts]), textarea, select',
  Enter: 'a, button, audio, video, summary',
};

export function useKeys(actionFor: (key: string) => KeyAction): void {
  const press = useEffectEvent((event: KeyboardEvent) => {
    const key = keyOf(event);
    const controls = controlsOf[key];
    if (controls && event.target instanceof Element && event.target.closest(controls)) return;
    const action = actionFor(key);
    if (!action) return;
    const counts = isShortcut(event);
    // Otherwise the key is also typed into the field of the next card, and a held Space scrolls the answer away.
    if (counts || (event.repeat && key === ' ')) event.preventDefault();
    if (counts) action(event);
  });
  useEffect(() => listen(window, 'keydown', press), []);
}

/** A whole lesson shows many questions. There, the keys go to the one that has the focus. */
export function hasKeys(part: Element | null, isAlone: boolean): boolean {
  return isAlone || part?.closest('[data-question]')?.contains(document.activeElement) === true;
}
