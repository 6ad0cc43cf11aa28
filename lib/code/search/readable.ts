// The search finds the run with the fewest moves, which is not always the easiest to follow. This file tries two
// changes, and keeps each if the engine confirms that the run breaks the same guarantees.
import {
  apply,
  FOREVER,
  type Move,
  moves,
  natural,
  replay,
  type System,
  scriptOf,
  type Trace,
  type TraceStep,
  traceOf,
} from '#lib/lock/index.ts';

export const simplifyTrace = (system: System, trace: Trace): Trace =>
  withEarlyRival(system, withLateFault(system, trace));

function isAsBad(old: Trace, { stuck, steps, broken, violations }: Trace): boolean {
  return !stuck && violations[0]?.step === steps.length - 1 && broken.join() === old.broken.join();
}

/** A client that pauses or crashes while its request is on the way does the same harm when the request has arrived. */
function withLateFault(system: System, trace: Trace): Trace {
  const at = trace.steps.findIndex(({ move }) => move.kind === 'fault' && ['pause', 'crash'].includes(move.fault.kind));
  const { move, world } = trace.steps[at] ?? {};
  const who = move?.kind === 'fault' && 'node' in move.fault ? move.fault.node : null;
  const request = world?.pending.find(({ input }) => input.kind === 'message' && input.from === who);
  const arrival = trace.steps.findIndex((step) => step.move.kind === 'take' && step.move.id === request?.id);
  if (!move || arrival < 0) return trace;
  const timed = trace.steps.map((step) => `${step.move.label} @ ${step.at.$at}`);
  const moved = (script: readonly string[]): Trace =>
    replay(system, script.toSpliced(at, 1).toSpliced(arrival, 0, move.label));
  return [timed, scriptOf(trace)].map(moved).find((other) => isAsBad(trace, other)) ?? trace;
}

const maxMoves = 40;
/** From a client's first call until it works. */
const maxLead = 12;

/** If the second client starts after the pause has begun, it gets to work before the pause ends. */
function withEarlyRival(system: System, trace: Trace): Trace {
  const at = trace.steps.findIndex(({ move }) => move.kind === 'fault');
  const { events = [], world } = trace.steps[at] ?? {};
  const pause = events.find((event) => event.kind === 'paused');
  const rival = world?.pending.find(({ to, latest }) => to !== pause?.who && latest.$at >= FOREVER);
  const isInTime = ({ steps }: Trace): boolean =>
    steps.some(
      (step) =>
        step.at.$at < (pause?.until.$at ?? 0) &&
        step.events.some((event) => event.kind === 'answered' && event.who === rival?.to),
    );
  if (!pause || !rival || isInTime(trace)) return trace;
  for (let lead = 1; lead <= maxLead; lead += 1) {
    const other = continued(system, trace, at, rival.id, pause.until.$at - lead);
    if (isAsBad(trace, other) && isInTime(other)) return other;
  }
  return trace;
}

/** Goes on after step `from` without further faults, and takes the pending thing `id` at the time `when`. */
function continued(system: System, trace: Trace, from: number, id: number, when: number): Trace {
  const steps: TraceStep[] = trace.steps.slice(0, from + 1);
  const isChosen = (move: Move): boolean => move.kind === 'take' && move.id === id;
  for (let count = 0; count < maxMoves; count += 1) {
    const { world } = steps.at(-1) as TraceStep;
    const offered = moves(system, world);
    const waiting = world.pending.filter(({ latest }) => latest.$at >= FOREVER).map((one) => one.id);
    const next = natural().pick(
      offered.filter((move) => move.kind === 'take' && !waiting.includes(move.id)),
      world,
    );
    const chosen = offered.find(
      (move) => isChosen(move) && move.window[0].$at <= when && when <= (next?.at.$at ?? when),
    );
    const choice = chosen ? { move: chosen, at: { $at: when } } : next;
    if (!choice) break;
    steps.push(apply(system, world, choice.move, choice.at));
  }
  const end = traceOf(system, trace.start, steps).violations[0]?.step ?? steps.length;
  return traceOf(system, trace.start, steps.slice(0, end + 1));
}
