// Searches all runs within the bounds: first those without a fault, then those with one, then two. So the first
// counterexample has the fewest faults and, among those, the fewest moves, and a verdict can say "safe with any one
// fault, broken by two".
// The search is a synchronous generator that yields every 1000 states, so that a worker can report progress. To stop
// it, leave the loop or send 'stop'. The verdict says what was not searched: see `timing` and 'unknown'. With
// `bounds.early`, a large search may report a counterexample in its progress before it has the shortest
// (search/probe.ts). The folder search/ has the compact form of the states and the moves between them.
// Left out: partial-order reduction, which skips different orders of independent moves. In a test with two pauses it
// saved 10 of 140,359 states, and some counterexamples became one move longer.

import { PLAIN } from '../model/words.ts';
import { start } from '../run/assemble.ts';
import type { Bounds, Property, PropertyId, SearchProgress, System, Timing, Verdict, World } from '../types/index.ts';
import { judgeOf } from './judge.ts';
import { bytesOfLocals } from './locals.ts';
import { pack } from './pack.ts';
import { probe } from './probe.ts';
import { advance, firstRound, nextRound, progressOf, type SearchRound } from './round.ts';
import { equal, newRow, type StateVector } from './rows.ts';
import { bytesOfStates, readState, type StateId, wayTo } from './states.ts';
import { newSuccessors, type Successors } from './successors.ts';
import { mirrorsOf, toLeastImage } from './symmetry.ts';
import { type Witness, witness } from './witness.ts';

const REPORT_EVERY = 1000;
/** The limit for the states and their local states. The process then stays below 512 MB, which a tab can bear. */
const MAX_BYTES = 192 * 2 ** 20;

/** `early` is the verdict, if it is known before the shortest run is. */
type Report = SearchProgress & { readonly early?: Verdict };
type Violated = Extract<Verdict, { kind: 'violated' }>;
type Limit = Extract<Verdict, { kind: 'unknown' }>['stoppedBy'];
export type Search = Generator<Report, Verdict, 'stop' | undefined>;

/** `every` is the number of states between two reports. */
export function explore(system: System, property: PropertyId, bounds: Bounds, every = REPORT_EVERY): Search {
  const found = system.observers.find(({ id }) => id === property);
  if (!found) throw new Error(`there is no property '${property}' to ask of scenario '${system.scenario.id}'`);
  return search(system, found, bounds, true, every);
}

/**
 * Visits every state without checking a property. The verdict is 'holds' if the search met no bound. Mirror images
 * count, so that the number of states depends only on the scenario.
 */
export function exploreAll(system: System, bounds: Bounds): Search {
  return search(system, null, bounds, false);
}

/** With `folds`, mirror images count as one state (search/symmetry.ts). */
export function* search(
  system: System,
  property: Property | null,
  bounds: Bounds,
  folds: boolean,
  every = REPORT_EVERY,
): Search {
  // Attach only the property in question; others would multiply the states.
  const searched: System = { ...system, properties: property ? [property] : [] };
  const { timing } = bounds;
  const steps = newSuccessors(searched, timing, folds ? mirrorsOf(system, Object.keys(system.actors)) : []);
  const holds = property && judgeOf(steps.locals, property);
  // An 'always' property ends the search where it fails, a 'sometimes' property where it holds.
  const wanted = property?.kind !== 'always';
  const endsAt = (row: StateVector) => holds !== null && holds(row) === wanted;
  const root = start(searched);
  const round = firstRound(steps, stateOf(steps, root), bounds, endsAt);
  const progress = (): SearchProgress => progressOf(round);
  let early: Verdict | undefined;
  const stopped = (stoppedBy: Limit): Verdict => early ?? { kind: 'unknown', timing, stoppedBy, ...progress() };
  const report = (): Report => (early ? { ...progress(), early } : progress());

  do {
    const probed = bounds.early && property?.kind === 'always' ? probe(round) : null;
    const run = probed && runTo(round, probed.entry, probed.rows);
    if (run && property) {
      early = { ...violation(property, run, timing, progress()), mayBeLonger: true };
      if ((yield report()) === 'stop') return early;
    }
    while (advance(round, every - (round.visited % every))) {
      if (round.found !== 0) {
        const shown = runTo(round, round.found);
        if (shown) return verdictOf(property, shown, timing, progress());
        // If a property keeps names in order, no run leads to some mirror images. So search again without them.
        if (folds) return yield* search(system, property, bounds, false, every);
        throw new Error('the search has made a move that step.ts does not offer');
      }
      if (round.full) return stopped('states');
      if (round.visited % every !== 0) continue;
      if (bytesOfStates(round.seen) + bytesOfLocals(steps.locals) > (bounds.bytes ?? MAX_BYTES))
        return stopped('memory');
      if ((yield report()) === 'stop') return stopped('cancel');
    }
    // Stop here: after an incomplete round, the fewest faults can no longer be known.
    if (round.truncated) return stopped('depth');
  } while (nextRound(round));
  if (property?.kind !== 'sometimes') return { kind: 'holds', timing, ...progress() };
  return {
    kind: 'violated',
    timing,
    script: [],
    words: property.violation(property.start, root, PLAIN),
    ...progress(),
  };
}

function stateOf({ locals, mirrors, spare }: Successors, world: World): StateVector {
  const row = newRow();
  pack(locals, world, row);
  toLeastImage(locals, mirrors, row, spare);
  return row;
}

/** The run that leads to this state, and then through `rows`. */
function runTo({ steps, seen }: SearchRound, state: StateId, rows: readonly StateVector[] = []): Witness | null {
  const way = wayTo(seen, state);
  return witness(steps.system, steps.timing, way.length - 1 + rows.length, (world, index) => {
    if (index < way.length) readState(seen, way[index] as number, steps.here);
    return equal(stateOf(steps, world), rows[index - way.length] ?? steps.here);
  });
}

function verdictOf(property: Property | null, shown: Witness, timing: Timing, progress: SearchProgress): Verdict {
  if (property?.kind !== 'always') return { kind: 'holds', timing, script: shown.script, ...progress };
  return violation(property, shown, timing, progress);
}

function violation(property: Property, { script, world }: Witness, timing: Timing, progress: SearchProgress): Violated {
  const words = property.violation(world.observed[property.id] ?? null, world, PLAIN);
  return { kind: 'violated', timing, script, words, ...progress };
}
