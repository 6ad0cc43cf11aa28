// A search at the terminal: it reports its progress, and takes a short cut if it grows large.
import {
  boundsOf,
  compile,
  explore,
  type PropertyId,
  propertyById,
  replay,
  type Scenario,
  type Verdict,
} from '#lib/lock/index.ts';
import { type ProgressReporter, progressWords } from './progress.ts';

/** A search of this size takes seconds. */
const large = 300_000;

/**
 * Calls `broken` as soon as the property is known to be violated, and goes on to find the shortest run. With
 * `mayShortCut`, a large search also tries a fixed network. If a run there breaks the property, that is the answer as
 * soon as all runs with fewer faults are known to be safe, or when the search reaches a limit. A run that shows a
 * 'sometimes' property is the answer at once.
 */
export function searchOf(
  scenario: Scenario,
  property: PropertyId,
  reporter: ProgressReporter,
  { mayShortCut = false, broken = () => {} } = {},
): Verdict {
  const search = explore(compile(scenario), property, { ...boundsOf(scenario), early: true });
  let quick: Verdict | null | undefined;
  for (;;) {
    const next = search.next();
    if (next.done) return (next.value.kind === 'unknown' && quick) || next.value;
    const { states, faults, early } = next.value;
    if (early) broken();
    reporter.tell(`${property}: ${progressWords(next.value)}`);
    if (!mayShortCut || states < large) continue;
    if (quick === undefined) quick = early ?? onFixedNetwork(scenario, property, reporter);
    if (quick && (quick.kind === 'holds' || quick.faults <= faults)) return quick;
  }
}

/** A run that decides the question, and is a run of the scenario itself too; null if none is found. */
function onFixedNetwork(scenario: Scenario, property: PropertyId, reporter: ProgressReporter): Verdict | null {
  const [fastest, slowest] = scenario.network;
  if (fastest === slowest && propertyById(property)?.kind === 'always') return null;
  const bounds = { ...boundsOf(scenario), timing: 'corners', states: large } as const;
  const verdict = searchOf({ ...scenario, network: [fastest, fastest], bounds }, property, reporter);
  return asRunOf(scenario, property, verdict);
}

function asRunOf(scenario: Scenario, property: PropertyId, verdict: Verdict): Verdict | null {
  if (verdict.kind === 'unknown' || !verdict.script?.length) return null;
  const { broken, stuck } = replay(compile({ ...scenario, expect: { [property]: 'holds' } }), verdict.script);
  if (verdict.kind === 'holds') return stuck ? null : verdict;
  return broken.length > 0 ? { ...verdict, mayBeLonger: true } : null;
}

/**
 * The verdict with every message at the fastest speed of the network, and then with every one at the slowest. A
 * "holds" leaves out the runs that mix them. Null if these searches decide nothing.
 */
export function onEndsOfNetwork(scenario: Scenario, property: PropertyId, reporter: ProgressReporter): Verdict | null {
  const [fastest, slowest] = scenario.network;
  const at = (takes: number) => searchOf({ ...scenario, network: [takes, takes] }, property, reporter);
  const fast = at(fastest);
  if (fast.kind !== 'holds') return asRunOf(scenario, property, fast);
  const slow = at(slowest);
  if (slow.kind !== 'holds') return asRunOf(scenario, property, slow);
  return { ...slow, states: fast.states + slow.states };
}

/** The earliest times nearly always suffice to find a client that finishes. Only if not, it searches all of them. */
export function nobodyFinishes(scenario: Scenario, reporter: ProgressReporter): boolean {
  const soon: Scenario = { ...scenario, bounds: { ...boundsOf(scenario), timing: 'earliest' } };
  if (searchOf(soon, finishes, reporter).kind === 'holds') return false;
  return searchOf(scenario, finishes, reporter, { mayShortCut: true }).kind === 'violated';
}

const finishes = 'somebody-finishes';
