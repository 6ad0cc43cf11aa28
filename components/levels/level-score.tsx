// The moves made so far, and the faults left.
import { faultName } from '#lib/levels/fault-words.ts';
import type { BreakLevel } from '#lib/levels/level.ts';
import type { FaultKind, World } from '#lib/lock/index.ts';

export function Score({
  world,
  used,
  level,
  par,
  best,
}: {
  world: World;
  used: number;
  level: BreakLevel;
  par: number | null;
  /** See useBestResult. */
  best: number | null;
}) {
  const kinds = [...new Set(level.scenario.faults.map(({ kind }) => kind))];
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
      <Figure term="Faults left">{left.length === 0 ? 'none in this level' : left.join(', ')}</Figure>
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
