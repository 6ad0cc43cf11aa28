// Computes the answers for a puzzle with the engine. Par is the length of the shortest schedule that the search finds.
// A break counts if it replays, and a claim that a puzzle holds is checked by a complete search.
import { check, compile, replay, type Verdict } from '#lib/lock/index.ts';
import { makeMemo } from '#lib/memo.ts';
import { shortestWin } from './choices.ts';
import type { BreakPuzzle } from './puzzle.ts';

/** Much longer than any run that a learner plays by hand. */
export const maxSteps = 1000;

const verdicts = makeMemo<Verdict>();

/** Searched once for each puzzle and process. */
export function verdictOn({ id, scenario, breaks }: BreakPuzzle): Verdict {
  return verdicts(id, () => check(scenario, breaks));
}

/** The number of moves in the shortest known break, or null if the puzzle's faults allow none. */
export function parOf(puzzle: BreakPuzzle): number | null {
  const verdict = verdictOn(puzzle);
  return verdict.kind === 'violated' ? verdict.script.length : null;
}

/**
 * The number of moves after which this script breaks the puzzle's property; null if it does not, or cannot be replayed.
 */
export function movesToBreak({ scenario, breaks }: BreakPuzzle, script: readonly string[]): number | null {
  if (script.length > maxSteps) return null;
  const trace = replay(compile(scenario), script);
  if (trace.stuck) return null;
  const found = trace.violations.find(({ property }) => property === breaks);
  return found ? found.step + 1 : null;
}

export type Advice =
  /** The next choice on the shortest way to a break. */
  | { readonly kind: 'choice'; readonly label: string }
  /** `back`: no choice breaks the puzzle from here. `none`: nothing breaks it at all. */
  | { readonly kind: 'back' | 'none' };

export function adviceFor(puzzle: BreakPuzzle, script: readonly string[]): Advice {
  const system = compile(puzzle.scenario);
  const [next] = shortestWin(system, replay(system, script)) ?? [];
  if (next) return { kind: 'choice', label: next.label };
  return { kind: parOf(puzzle) === null ? 'none' : 'back' };
}
