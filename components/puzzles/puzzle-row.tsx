// One row of a list of puzzles. Its mark loads later, into a place that is kept for it.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { type ListedPuzzle, puzzleKindNames } from '#lib/puzzles/listed.ts';

type Props = { readonly puzzle: ListedPuzzle; readonly mark: ReactNode };

export function PuzzleRow({ puzzle: { kind, number, title, href }, mark }: Props): ReactNode {
  return (
    <li className="border-b border-line">
      <Anchor href={href} className="group flex items-baseline gap-x-2 py-2 text-ink no-underline">
        <span className="w-7 shrink-0 text-muted tabular-nums">{number}</span>
        <span className="grow">
          <span className="block font-serif text-lg/snug font-[580] group-hover:underline">{title}</span>{' '}
          <span className="flex justify-between gap-x-4 text-sm text-muted">
            {puzzleKindNames[kind]} <span className={mark === 'Started' ? '' : 'font-medium text-held'}>{mark}</span>
          </span>
        </span>
      </Anchor>
    </li>
  );
}
