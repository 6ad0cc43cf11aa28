// The runs of a demo: they follow a script, and may then continue naturally.

import {
  ended,
  fingerprint,
  natural,
  programState,
  replay,
  run,
  type Scheduler,
  type System,
  scripted,
  type Trace,
  type World,
} from '#lib/lock/index.ts';
import { perObject } from '#lib/memo.ts';

/** Ends a program that loops forever. Runs that people look at are much shorter. */
export const maxSteps = 3000;

/** A run and a moment of it. */
export type RunPosition = { readonly trace: Trace; readonly cursor: number };

export function worldAt({ trace, cursor }: RunPosition): World {
  return trace.steps[cursor - 1]?.world ?? trace.start;
}

/** The run that a demo opens with: its script, if it has one, and then the natural moves. Cached. */
export const firstTrace = perObject((system: System): Trace => continueNaturally(system, system.scenario.script ?? []));

export function isFirstRun(system: System, { steps }: Trace): boolean {
  // Without a script, the first run has no faults. Knowing that saves a run for most links of the matrix.
  if (!system.scenario.script?.length && steps.some(({ move }) => move.kind === 'fault')) return false;
  const first = firstTrace(system).steps;
  return (
    steps.length === first.length &&
    steps.every(({ move, at }, index) => move.label === first[index]?.move.label && at.$at === first[index].at.$at)
  );
}

/** The cursor after the step that shows what a run is about: its last harm or refusal, or else its end. */
export function keyMomentCursor({ steps, violations }: Trace): number {
  const accesses = steps.flatMap(({ events }, step) =>
    events.flatMap((event) => (event.kind === 'accessed' ? { ...event, step } : [])),
  );
  const refusal = accesses.find(({ accepted }) => !accepted);
  // A demo about two holders does not check for the lost update that follows.
  const writes = violations.length > 0 ? accesses.filter(({ what, accepted }) => what === 'write' && accepted) : [];
  const lost = writes.find(({ value }, at) => value <= (writes[at - 1]?.value ?? 0));
  // Whether two believers do harm shows only later.
  const harms = violations.filter(({ property }) => refusal || lost || property !== 'one-believer');
  return Math.max(refusal?.step ?? -1, lost?.step ?? -1, ...harms.map(({ step }) => step)) + 1 || steps.length;
}

/** Follows the script, then makes natural moves to the end, or until only heartbeats are left. */
export function continueNaturally(system: System, script: readonly string[], steps = maxSteps): Trace {
  const scheduled = scripted(script);
  const quiet = natural();
  const worlds: World[] = [];
  const scheduler: Scheduler = {
    pick(moves, world) {
      worlds.push(world);
      return scheduled.pick(moves, world) ?? (onlyRepeats(worlds) ? null : quiet.pick(moves, world));
    },
  };
  return run(system, scheduler, steps);
}

/** No natural move is left, except those that change nothing. */
export function isOver(trace: Trace): boolean {
  const world = trace.steps.at(-1)?.world ?? trace.start;
  return ended(world) || trace.steps.length >= maxSteps || onlyRepeats(trace.steps.map((step) => step.world));
}

/** The first steps of a run. */
export function upTo(trace: Trace, length: number): Trace {
  if (length >= trace.steps.length) return trace;
  const violations = trace.violations.filter(({ step }) => step < length);
  const broken = trace.broken.filter((id) => violations.some(({ property }) => property === id));
  return { ...trace, steps: trace.steps.slice(0, length), violations, broken };
}

export const atEndOf = (trace: Trace): RunPosition => ({ trace, cursor: trace.steps.length });

/** Have all programs ended, and has the last world occurred before? A session can send heartbeats forever. */
export function onlyRepeats(worlds: readonly World[]): boolean {
  const idle = worlds.slice(worlds.findLastIndex(hasRunningProgram) + 1);
  const last = idle.at(-1);
  return last !== undefined && idle.slice(0, -1).some((world) => fingerprintOf(world) === fingerprintOf(last));
}

function hasRunningProgram(world: World): boolean {
  return Object.keys(world.nodes).some((id) => programState(world, id).line !== null);
}

const fingerprintOf = perObject<World, string>(fingerprint);

/** Follows the script and stops. Null if one of its moves is not on offer. */
export function replayScript(system: System, script: readonly string[]): Trace | null {
  if (script.length > maxSteps) return null;
  const trace = replay(system, script);
  return trace.stuck ? null : trace;
}
