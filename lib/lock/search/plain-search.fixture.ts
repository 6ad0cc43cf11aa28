// A simple search to test the fast one against. It uses whole worlds, step.ts and fingerprints, without rows, caches or
// symmetry, and is many times slower.
import { start } from '../run/assemble.ts';
import { apply, ended, moves } from '../run/step.ts';
import type { Property, System, Timing, World } from '../types/index.ts';
import { fingerprint } from './fingerprint.ts';
import { instants } from './witness.ts';

export type SearchResult = {
  readonly states: number;
  /** The number of moves to the most distant state. */
  readonly depth: number;
  /** The first state that ends the search, with the fewest faults and then the fewest moves; null if there is none. */
  readonly end: { readonly faults: number; readonly moves: number } | null;
};

/** Returns null if there are more than `maxStates` states. */
export function plainSearch(
  system: System,
  property: Property | null,
  timing: Timing,
  maxStates: number,
): SearchResult | null {
  const searched: System = { ...system, properties: property ? [property] : [] };
  const endsAt = (world: World) =>
    property !== null &&
    property.holds(world.observed[property.id] ?? null, world, ended(world)) !== (property.kind === 'always');
  const done = new Set<string>();
  /** The worlds with the present number of faults, by the number of moves to them. */
  let levels: World[][] = [[start(searched)]];
  let furthest = 0;
  for (let faults = 0; levels.length > 0; faults += 1) {
    const struck: World[][] = [];
    for (let depth = 0; depth < levels.length; depth += 1) {
      for (const world of levels[depth] ?? []) {
        const print = fingerprint(world);
        if (done.has(print)) continue;
        done.add(print);
        if (done.size > maxStates) return null;
        furthest = Math.max(furthest, depth);
        if (endsAt(world)) return { states: done.size, depth: furthest, end: { faults, moves: depth } };
        for (const move of moves(searched, world)) {
          const reached = move.kind === 'fault' ? struck : levels;
          for (const when of instants(move, timing)) {
            reached[depth + 1] ??= [];
            reached[depth + 1]?.push(apply(searched, world, move, when).world);
          }
        }
      }
      delete levels[depth];
    }
    levels = struck;
  }
  return { states: done.size, depth: furthest, end: null };
}
