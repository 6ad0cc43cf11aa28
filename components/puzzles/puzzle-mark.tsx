// How far the learner is with a puzzle. It never says whether a program has something to mend.
import type { ReactNode } from 'react';
import { MarkBox } from '#components/ui/list/mark-box.tsx';

const marks = {
  open: { fill: 0, words: '' },
  started: { fill: 0.5, words: 'Started' },
  solved: { fill: 1, words: 'Solved' },
  'solved-late': { fill: 1, words: 'Solved after a miss' },
} as const;

export type PuzzleState = keyof typeof marks;

export const isSolved = (state: PuzzleState): boolean => marks[state].fill === 1;

export function PuzzleMark({ state }: { readonly state: PuzzleState }): ReactNode {
  const { fill, words } = marks[state];
  return (
    <span className="flex flex-col items-end justify-between pt-1 text-sm">
      <MarkBox fill={fill} />
      <span className="whitespace-nowrap">{words}</span>
    </span>
  );
}
