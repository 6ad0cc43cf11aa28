// The keys of a card, wherever it stands. They are Anki's: 1 fails, 2 to 4 pass, and Space shows and then passes.
import type { KeyAction } from '#components/question/keys.ts';
import { dropSecondKey } from '#components/ui/press-once.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';

/** `isWrong`: the learner typed a wrong answer. Enter never grades, since it hurries through a chapter. */
export function gradeOfKey(key: string, isWrong = false): GradeNumber | undefined {
  if (key === ' ') return isWrong ? 1 : 3;
  if (key === '1') return 1;
  return /^[2-4]$/.test(key) ? 3 : undefined;
}

/** For a key that brings the answer or the next card, which the second half of a double press must not reach. */
export const once =
  (action: () => void): KeyAction =>
  (event) => {
    dropSecondKey(event);
    action();
  };

/** What a key does while the answer shows. */
export function grading(key: string, grade: (given: GradeNumber) => void, isWrong = false): KeyAction {
  const given = gradeOfKey(key, isWrong);
  return given && once(() => grade(given));
}

export const twoGrades = [
  { grade: 1, words: 'I missed it' },
  { grade: 3, words: 'I knew it' },
] as const;
