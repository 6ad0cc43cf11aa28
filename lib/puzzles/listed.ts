// A puzzle of any kind, as lists and the frame know it.

export const puzzleKindNames = { break: 'Break it', fix: 'Fix it', bug: 'Find the bug' } as const;

export const puzzleListHref = '/demos/puzzles';

export type ListedPuzzle = {
  readonly kind: keyof typeof puzzleKindNames;
  readonly id: string;
  readonly title: string;
  /** What the learner should do. */
  readonly goal: string;
  readonly href: string;
  /** Its place in the list, from 1. */
  readonly number: number;
};

export type PuzzlePlace = Pick<ListedPuzzle, 'kind' | 'id' | 'number'> & {
  readonly of: number;
  /** Null after the last puzzle. */
  readonly nextHref: string | null;
};
