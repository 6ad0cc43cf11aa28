// The single moves made so far, the faults left, and par. Par has a button, since it also tells whether the puzzle can
// be broken.
import { type ReactNode, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { count, type World } from '#lib/lock/index.ts';
import { faultName } from '#lib/puzzles/fault-words.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { useBestResult } from './best-result.ts';

type Props = {
  readonly puzzle: BreakPuzzle;
  readonly world: World;
  readonly used: number;
  readonly par: number | null;
  readonly isBroken: boolean;
};

function parWords(par: number | null, brokenAfter: number | null): string {
  if (par === null) return 'There is no par: the search has found no run that breaks this puzzle.';
  if (brokenAfter !== null && brokenAfter <= par) return 'That is par: the search found no shorter run.';
  return `Par is ${count(par, 'move')}: the shortest break, made one single move at a time.`;
}

export function Score({ puzzle, world, used, par, isBroken }: Props): ReactNode {
  const best = useBestResult(puzzle.id);
  const [isAsked, setAsked] = useState(false);
  const kinds = [...new Set(puzzle.scenario.faults.map(({ kind }) => kind))];
  const left = kinds.map((kind) => faultName(kind, world.faultsLeft[kind] ?? 0));
  const showsPar = isAsked || isBroken || best !== null;
  return (
    <>
      <p className="mt-3 tabular-nums">
        {isBroken ? `Broken in ${count(used, 'move')}.` : `${count(used, 'move')} so far.`}{' '}
        <span aria-live="polite">{showsPar && parWords(par, isBroken ? used : null)}</span>
        {best !== null && par !== null && ` Your best is ${best}.`}
      </p>
      <p className="mt-1 mb-2 text-sm text-muted">
        Each line of code, delivered message or fault is one move. Faults left: {left.join(', ') || 'none'}.
      </p>
      {!isBroken && (
        <Button size="small" aria-disabled={showsPar} onClick={() => setAsked(true)}>
          Show par
        </Button>
      )}
    </>
  );
}
