// Rebuilds the run that leads to a state that a search has found. The search knows the states on the way; this file
// finds the moves between them with step.ts. So every script is a real run, and a mistake in the fast search would show
// here.
import { at, FOREVER } from '../model/time.ts';
import { start } from '../run/assemble.ts';
import { scriptLine } from '../run/schedulers.ts';
import { apply, moves } from '../run/step.ts';
import type { Instant, Move, System, Timing, World } from '../types/index.ts';

export type Witness = { readonly script: readonly string[]; readonly world: World };

/** `isAt` checks whether a world is the state after this many moves. Null if no run leads through these states. */
export function witness(
  system: System,
  timing: Timing,
  length: number,
  isAt: (world: World, moves: number) => boolean,
): Witness | null {
  let world = start(system);
  const script: string[] = [];
  while (script.length < length) {
    const step = stepFrom(system, timing, world, (reached) => isAt(reached, script.length + 1));
    if (!step) return null;
    script.push(step.line);
    world = step.world;
  }
  return { script, world };
}

function stepFrom(system: System, timing: Timing, world: World, isNext: (world: World) => boolean) {
  for (const move of moves(system, world)) {
    for (const when of instants(move, timing)) {
      const next = apply(system, world, move, when).world;
      if (isNext(next)) return { line: scriptLine(move, when), world: next };
    }
  }
  return null;
}

/**
 * The instants at which a search tries a move. If nothing ever must happen, there is no last instant, and it tries only
 * the first.
 */
export function instants({ window: [first, last] }: Move, timing: Timing): Instant[] {
  if (first.$at >= FOREVER) return [];
  if (timing === 'earliest' || first.$at === last.$at || last.$at >= FOREVER) return [first];
  if (timing === 'corners') return [first, last];
  const all: Instant[] = [];
  for (let ms = first.$at; ms <= last.$at; ms += 1) all.push(at(ms));
  return all;
}
