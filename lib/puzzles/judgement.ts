// Computes the answers for a puzzle with the engine. Par is the length of the shortest schedule that the search finds. A
// break counts if it replays, and a claim that a puzzle holds is checked by a complete search.
import {
  check,
  compile,
  fingerprint,
  type Ms,
  moves,
  replay,
  type Trace,
  type Verdict,
  type World,
} from '#lib/lock/index.ts';
import type { BreakPuzzle } from './puzzle.ts';

/** Much longer than any run that a learner plays by hand. */
export const maxSteps = 1000;

const verdicts = new Map<string, Verdict>();

/** Searched once for each puzzle and process. */
export function verdictOn({ id, scenario, breaks }: BreakPuzzle): Verdict {
  const known = verdicts.get(id) ?? check(scenario, breaks);
  verdicts.set(id, known);
  return known;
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
  /** The next move of a shortest break from the current place. */
  | { readonly kind: 'move'; readonly label: string; readonly at: Ms }
  /** The current place is on no known shortest way. The run was on one after `to` moves. */
  | { readonly kind: 'back'; readonly to: number; readonly label: string; readonly at: Ms }
  | { readonly kind: 'none' };

/** The next move to suggest. It looks up the world, since other orders of the same moves lead to the same worlds. */
export function adviceFor(puzzle: BreakPuzzle, script: readonly string[]): Advice {
  const verdict = verdictOn(puzzle);
  if (verdict.kind !== 'violated' || script.length > maxSteps) return { kind: 'none' };
  const system = compile(puzzle.scenario);
  const way = replay(system, verdict.script);
  const known = new Map(way.steps.map((_, index) => [fingerprint(worldAt(way, index)), index]));
  const taken = replay(system, script);
  for (let place = taken.steps.length; place >= 0; place -= 1) {
    const world = worldAt(taken, place);
    const step = way.steps[known.get(fingerprint(world)) ?? -1];
    const move = step && moves(system, world).find(({ label }) => label === step.move.label);
    if (!step || !move) continue;
    const [soon, late] = step.move.window;
    const at = step.at.$at === late.$at && late.$at > soon.$at ? move.window[1].$at : move.window[0].$at;
    return place === taken.steps.length
      ? { kind: 'move', label: move.label, at }
      : { kind: 'back', to: place, label: move.label, at };
  }
  return { kind: 'none' };
}

function worldAt(trace: Trace, place: number): World {
  return trace.steps[place - 1]?.world ?? trace.start;
}
