// The moves made so far, and the faults left.

import type { FaultKind, World } from '#lib/lock/index.ts';
import { faultName } from '#lib/puzzles/fault-words.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';

export function Score({
  world,
  used,
  puzzle,
  par,
  best,
}: {
  world: World;
  used: number;
  puzzle: BreakPuzzle;
  par: number | null;
  /** See useBestResult. */
  best: number | null;
}) {
  const kinds = [...new Set(puzzle.scenario.faults.map(({ kind }) => kind))];
  const left = kinds.map((kind: FaultKind) => faultName(kind, world.faultsLeft[kind] ?? 0));
  return (
    <dl className="flex flex-wrap gap-x-6 gap-y-0.5 text-[0.9375rem] max-sm:text-sm">
      <Figure term="Moves so far">
        {used}
        {best !== null && par !== null && (
          <span className="font-normal text-muted">
            {' '}
            (your best {best}, par {par})
          </span>
        )}
      </Figure>
      <Figure term="Faults left">{left.length === 0 ? 'none in this puzzle' : left.join(', ')}</Figure>
    </dl>
  );
}

function Figure({ term, children }: { term: string; children: React.ReactNode }) {
  return (
    <div className="flex gap-1.5">
      <dt className="whitespace-nowrap text-muted">{term}</dt>
      <dd className="font-medium tabular-nums">{children}</dd>
    </div>
  );
}
