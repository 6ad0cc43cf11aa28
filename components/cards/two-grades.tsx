'use client';
// The two grades of every card: the scheduler's Again and Good, in plain words, each with the card's return.
import type { ReactNode } from 'react';
import { Kbd } from '#components/ui/kbd.tsx';
import type { Returns } from '#lib/cards/review/returns.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { gradeOfKey, twoGrades } from './card-keys.ts';

type Props = {
  readonly grade: (given: GradeNumber) => void;
  readonly returns: Returns | null;
  readonly isWrong?: boolean;
};

/** Only the buttons. The screen listens for the keys, since a page can have several cards. */
export function TwoGrades({ grade, returns, isWrong = false }: Props): ReactNode {
  return (
    <fieldset aria-label="Did you know it?" className="grid w-full grid-cols-2 gap-2">
      {twoGrades.map(({ grade: given, words }, at) => (
        <button key={given} type="button" onClick={() => grade(given)} className="card-grade">
          <span>
            <span className="block font-[600]">{words}</span>{' '}
            <span className="block min-h-4 text-[0.8125rem]/4 text-muted">
              {returns?.[given === 1 ? 'missed' : 'knew']}
            </span>
          </span>{' '}
          <Kbd>{at + 1}</Kbd>
          {given === gradeOfKey(' ', isWrong) && <Kbd>space</Kbd>}
        </button>
      ))}
    </fieldset>
  );
}
