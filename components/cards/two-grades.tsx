'use client';
// The two grades of every card: the scheduler's Again and Good, in plain words.
import type { ReactNode } from 'react';
import { Kbd } from '#components/ui/kbd.tsx';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { gradeOfKey } from './card-keys.ts';

export const twoGrades = [
  { grade: 1, words: 'I missed it' },
  { grade: 3, words: 'I knew it' },
] as const;

type Props = { readonly grade: (given: GradeNumber) => void; readonly isWrong?: boolean };

/** Only the buttons. The screen listens for the keys, since a page can have several cards. */
export function TwoGrades({ grade, isWrong = false }: Props): ReactNode {
  return (
    <fieldset aria-label="Did you know it?" className="grid w-full grid-cols-2 gap-2">
      {twoGrades.map(({ grade: given, words }, at) => (
        <button
          key={given}
          type="button"
          onClick={() => grade(given)}
          className="flex min-h-14 items-center justify-center gap-2 rounded-[3px] border border-muted font-[560] hover:border-ink hover:bg-raised"
        >
          {words} <Kbd>{at + 1}</Kbd>
          {given === gradeOfKey(' ', isWrong) && <Kbd>space</Kbd>}
        </button>
      ))}
    </fieldset>
  );
}
