// Generates the short run that a question asks about, from a seed, so that a link can repeat it. A random run is seldom
// interesting, so it first follows the script of its scenario for a while, at random times, and then continues at
// random. The engine says whether the run is safe. Server and page compute the same run.

import { wordingOf } from '#lib/demo/wording.ts';
import {
  compile,
  type LockEvent,
  type Move,
  type PropertyId,
  properties,
  rowsOf,
  run,
  type Scenario,
  type Scheduler,
  type System,
  seeded,
  type Trace,
  type TraceStep,
  traceOf,
  type Violation,
} from '#lib/lock/index.ts';
import { chance } from '#lib/seeded-random.ts';

export type HistoryLine = {
  /** With its unit, as in the picture. */
  readonly time: string;
  readonly text: string;
  /** Index of its step in the run. */
  readonly step: number;
};

export type History = {
  readonly trace: Trace;
  readonly lines: readonly HistoryLine[];
  /** Where the run breaks the property, if it does. That step is always one of the lines. */
  readonly violation: Violation | null;
};

/** Readers skim a longer list instead of reading it. */
export const maxLines = 14;
const minLines = 4;
const maxSteps = 160;
/** A run takes well under a millisecond. */
const attempts = 80;
/** Stops looking after this many suitable runs. */
const maxCandidates = 5;

export const maxSeed = 999_999;

/** A finite run can break an “always” property, but cannot refute that something happens eventually. */
function canBeJudged(scenario: Scenario, property: PropertyId): boolean {
  const known = properties.find(({ id }) => id === property);
  return known?.kind === 'always' && property !== 'nobody-stuck' && Object.hasOwn(scenario.expect, property);
}

/**
 * The most interesting of the runs that this seed generates and `fits` accepts. Half of the seeds prefer a run that
 * breaks the property. Null if no run fits: then the question does not suit the scenario.
 */
export function historyOf(
  scenario: Scenario,
  property: PropertyId,
  seed: number,
  fits: (history: History) => boolean,
): History | null {
  if (!canBeJudged(scenario, property)) return null;
  const system = compile(scenario);
  const next = chance(seed);
  const wantsBroken = next(2) === 0;
  const wanted: History[] = [];
  const other: History[] = [];
  for (let attempt = 0; attempt < attempts && wanted.length < maxCandidates; attempt += 1) {
    const history = shortRun(system, property, next);
    if (!history || !fits(history)) continue;
    ((history.violation !== null) === wantsBroken ? wanted : other).push(history);
  }
  const among = wanted.length > 0 ? wanted : other.slice(0, maxCandidates);
  return among.reduce<History | null>((best, one) => (best && interest(best) >= interest(one) ? best : one), null);
}

/** Faults, and more than one client at the data, give a reader something to think about. */
function interest({ trace, lines }: History): number {
  const struck = trace.steps.filter(({ move }) => move.kind === 'fault').length;
  const events = trace.steps.flatMap((step) => step.events);
  const writers = new Set(events.flatMap((event) => (event.kind === 'accessed' ? [event.who] : [])));
  const holders = new Set(events.flatMap((event) => (event.kind === 'granted' ? [event.who] : [])));
  return Math.min(struck, 2) * 3 + writers.size * 2 + holders.size * 2 + (lines.length > 6 ? 1 : 0);
}

function shortRun(system: System, property: PropertyId, next: (below: number) => number): History | null {
  const whole = run(system, partlyScripted(system.scenario, next), maxSteps);
  const shown: number[] = [];
  whole.steps.forEach((step, index) => {
    const breaks = whole.violations.some((one) => one.property === property && one.step === index);
    if (breaks || isShown(step)) shown.push(index);
  });
  if (shown.length < minLines) return null;
  // Ends after the last line shown, so that the verdict is about what the reader sees.
  const tooMany = shown[maxLines];
  const trace = tooMany === undefined ? whole : traceOf(system, whole.start, whole.steps.slice(0, tooMany));
  const kept = new Set(shown.slice(0, maxLines));
  const wording = wordingOf(system.scenario);
  const rows = rowsOf(trace, system, wording);
  const lines = rows.flatMap(({ position, at, who, gist }): HistoryLine[] => {
    const step = position - 1;
    return kept.has(step)
      ? [{ time: wording.time(at), step, text: who === null ? `${gist}.` : `${who} ${gist}.` }]
      : [];
  });
  return { trace, lines, violation: trace.violations.find((one) => one.property === property) ?? null };
}

/** Follows the first lines of the script at random times, then picks random moves, with a few faults. */
function partlyScripted({ script = [] }: Scenario, next: (below: number) => number): Scheduler {
  const scripted = next(script.length + 1);
  const random = seeded(next(2 ** 31), 0.08);
  let at = 0;
  return {
    pick(moves, world) {
      const label = at < scripted ? script[at]?.replace(/ @ \d+$/, '') : undefined;
      const move = moves.find((one) => one.label === label);
      if (!move) {
        at = scripted;
        return random.pick(moves, world);
      }
      at += 1;
      return { move, at: randomInstant(move, next) };
    },
  };
}

function randomInstant({ window: [from, to] }: Move, next: (below: number) => number) {
  return { $at: from.$at + next(to.$at - from.$at + 1) };
}

/** Without messages on their way: who has the lock, who believes so, what the store did, and what went wrong. */
function isShown({ move, events }: TraceStep): boolean {
  return move.kind === 'fault' || events.some(isNotable);
}

function isNotable(event: LockEvent): boolean {
  switch (event.kind) {
    case 'asked':
    case 'finished':
    // If a fault lost the message, the fault has its own line.
    case 'lost':
      return false;
    // The answer to a release matters only if the lock was already lost.
    case 'answered':
      return event.op !== 'release' || (!event.result.ok && event.result.why === 'lost');
    default:
      return true;
  }
}

/** The same seed for this question in every build. */
export function seedOf(id: string): number {
  let sum = 7;
  for (const letter of id) sum = (sum * 31 + letter.charCodeAt(0)) % (maxSeed + 1);
  return sum;
}
