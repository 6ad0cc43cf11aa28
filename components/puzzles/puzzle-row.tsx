// One row of a list of puzzles. Its mark loads later, into a place that is kept for it.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { type ListedPuzzle, puzzleKindNames } from '#lib/puzzles/listed.ts';

type Props = { readonly puzzle: ListedPuzzle; readonly mark: ReactNode };

export function PuzzleRow({ puzzle: { kind, number, title, href }, mark }: Props): ReactNode {
  return (
    <li className="border-b border-line">
      <Anchor
        href={href}
        className="group grid grid-cols-[1.625rem_1fr_1rem] items-baseline gap-x-1 py-2 text-ink no-underline"
      >
        <span className="text-sm text-muted tabular-nums">{number}</span>
        <span>
          <span className="block font-serif text-[1.0625rem]/snug font-[580] group-hover:underline sm:text-lg/snug">
            {title}
          </span>{' '}
          <span className="block text-sm text-muted">{puzzleKindNames[kind]}</span>
        </span>{' '}
        <span className="flex justify-end self-stretch">{mark}</span>
      </Anchor>
    </li>
  );
}
