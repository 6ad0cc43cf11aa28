// The two to four choices of a break puzzle. A choice stands for several moves of the engine: a client goes on to its
// next act while the others wait as long as they can, or a fault strikes. The choices come from the rules alone, in a
// fixed order, so they cannot give the solution away.

import { type Act, actOf, senderOf, takenBy, worldBefore } from '#lib/demo/acts.ts';
import { actLabel, faultWordsOf } from '#lib/demo/text/scene-words.ts';
import { wordingOf } from '#lib/demo/wording.ts';
import {
  apply,
  fingerprint,
  type Move,
  moves,
  type NodeId,
  natural,
  type Pending,
  programState,
  type System,
  start,
  type Trace,
  type TraceStep,
  traceOf,
  type World,
} from '#lib/lock/index.ts';

type Steps = readonly TraceStep[];

export type PuzzleChoice = {
  readonly label: string;
  /** The whole run after this choice. It stops where the guarantee breaks. */
  readonly trace: Trace;
};

/** `act` is what the steps end with, unless that is a fault. */
type Option = { readonly label: string; readonly steps: Steps; readonly act?: Act };
type WayToAct = { readonly act: Act; readonly steps: Steps };

const maxChoices = 4;
/** A client can retry forever, and a session can send heartbeats forever. */
const maxStepsAhead = 250;
/** An act that comes this much later than it could is a choice of its own. */
const minLateMs = 10;

const playOutLabel = 'Let the rest play out';

const worldAfter = (world: World, steps: Steps): World => steps.at(-1)?.world ?? world;
const clientsOf = ({ scenario }: System): readonly NodeId[] => Object.keys(scenario.clients);
const concerns = (pending: Pending, node: NodeId): boolean => pending.to === node || senderOf(pending) === node;

/** Takes the steps that `pick` makes, until it makes none. */
function stepsFrom(world: World, pick: (world: World) => TraceStep | null): Steps {
  const steps: TraceStep[] = [];
  for (let step = pick(world); step && steps.length < maxStepsAhead; step = pick(step.world)) steps.push(step);
  return steps;
}

/** The first of these messages, timers and lines that is due, as early as possible. */
function earliestStep(system: System, world: World, isWanted: (pending: Pending) => boolean): TraceStep | null {
  const wanted = moves(system, world).filter((move) => {
    const pending = takenBy({ move }, world);
    return pending !== undefined && isWanted(pending);
  });
  const picked = natural().pick(wanted, world);
  return picked && apply(system, world, picked.move, picked.at);
}

/** The step that cannot wait any longer, as late as possible. */
function overdueStep(system: System, world: World): TraceStep | null {
  const move = moves(system, world).find((one) => takenBy({ move: one }, world)?.latest.$at === one.window[1].$at);
  return move ? apply(system, world, move, move.window[1]) : null;
}

/** Hurries this client up to the next act. That is another client's act if the other cannot wait so long. */
function wayToAct(system: System, from: World, client: NodeId): WayToAct | null {
  const steps: TraceStep[] = [];
  for (let world = from; steps.length < maxStepsAhead && !isFinished(system, world);) {
    const step = earliestStep(system, world, (pending) => concerns(pending, client)) ?? overdueStep(system, world);
    if (!step) break;
    steps.push(step);
    const act = actOf(system, world, step);
    if (act) return { act, steps };
    world = step.world;
  }
  return null;
}

/** Every program has ended, and the last request has arrived. */
function isFinished(system: System, world: World): boolean {
  const isOver = (client: NodeId): boolean =>
    programState(world, client).line === null && !world.pending.some((pending) => senderOf(pending) === client);
  return clientsOf(system).every(isOver);
}

const playedOut = (system: System, from: World): Steps =>
  stepsFrom(from, (world) => (isFinished(system, world) ? null : earliestStep(system, world, () => true)));

/** Delivers the messages on their way to and from these nodes, short of the next act. */
function deliveries(system: System, from: World, nodes: readonly NodeId[]): Steps {
  const isWanted = (one: Pending): boolean => senderOf(one) !== null && nodes.some((node) => concerns(one, node));
  return stepsFrom(from, (world) => {
    if (!world.pending.some(isWanted)) return null;
    const step = earliestStep(system, world, isWanted) ?? earliestStep(system, world, () => true);
    return step && !actOf(system, world, step) ? step : null;
  });
}

function actOptions(system: System, world: World, ways: readonly (WayToAct | null)[]): readonly Option[] {
  const clients = clientsOf(system);
  const timeOf = ({ steps }: WayToAct): number => worldAfter(world, steps).now.$at;
  return ways.flatMap((way, index) => {
    if (!way) return [];
    const label = actLabel(system, way.act, way.steps);
    if (way.act.who === clients[index]) return { label, ...way };
    const quick = ways[clients.indexOf(way.act.who)];
    const lateMs = quick ? timeOf(way) - timeOf(quick) : 0;
    // Without a lock, nothing expires.
    return lateMs >= minLateMs && system.scenario.backend !== 'none'
      ? { label: `${label}, ${wordingOf(system.scenario).time(lateMs)} later`, ...way }
      : [];
  });
}

type FaultMove = Extract<Move, { kind: 'fault' }>;

const faultMoves = (system: System, world: World): readonly FaultMove[] =>
  moves(system, world).filter((move) => move.kind === 'fault');

/** The fault that `isWanted` picks, after the steps in `lead`. */
function faultAfter(system: System, from: World, lead: Steps, isWanted: (move: FaultMove) => boolean): Option[] {
  const world = worldAfter(from, lead);
  const move = faultMoves(system, world).find(isWanted);
  const words = move && faultWordsOf(system, world, move.fault);
  return words ? [{ label: words.label, steps: [...lead, apply(system, world, move, move.window[0])] }] : [];
}

/** The faults on the client that acted last come first, since there may be no room for all. */
function faultOptions(system: System, world: World, acts: readonly Option[], actor: NodeId | null): readonly Option[] {
  const delays = acts.flatMap(({ steps }) => {
    const lead = steps.slice(0, -1);
    const message = takenBy(steps[lead.length]!, worldAfter(world, lead));
    return faultAfter(system, world, lead, ({ fault }) => fault.kind === 'delay' && fault.id === message?.id);
  });
  const targetOf = ({ fault }: FaultMove): NodeId | undefined =>
    'node' in fault ? fault.node : world.pending.find(({ id }) => 'id' in fault && id === fault.id)?.to;
  const others = faultMoves(system, world)
    .filter(({ fault }) => fault.kind !== 'delay')
    .sort((a, b) => Number(targetOf(b) === actor) - Number(targetOf(a) === actor))
    .flatMap((move) => {
      // The client that has just acted gets its answer first, so it knows what the learner knows.
      const hearsFirst = 'node' in move.fault && move.fault.node === actor;
      const lead = hearsFirst ? deliveries(system, world, [move.fault.node]) : [];
      return faultAfter(system, world, lead, ({ label }) => label === move.label);
    });
  return [...delays, ...others];
}

function lastActor(system: System, { start, steps }: Trace): NodeId | null {
  return (
    steps.map((step, index) => actOf(system, worldBefore(start, steps, index), step)).findLast(Boolean)?.who ?? null
  );
}

/** The run with these steps added. It goes on to a break that only needs the replies, and to an end that is decided. */
function extended(system: System, { start, steps: past }: Trace, added: Steps): Trace {
  const steps = [...past, ...added];
  const world = worldAfter(start, steps);
  const isDecided = clientsOf(system).every((client) => wayToAct(system, world, client) === null);
  const rest = isDecided ? playedOut(system, world) : deliveries(system, world, clientsOf(system));
  const longer = traceOf(system, start, [...steps, ...rest]);
  const [violation] = longer.violations;
  if (violation) return traceOf(system, start, longer.steps.slice(0, violation.step + 1));
  return isDecided ? longer : traceOf(system, start, steps);
}

/** The choices at the end of this run; none if it is broken or over. */
export function choicesAfter(system: System, trace: Trace): readonly PuzzleChoice[] {
  if (trace.violations.length > 0) return [];
  const world = worldAfter(trace.start, trace.steps);
  const acts = actOptions(
    system,
    world,
    clientsOf(system).map((client) => wayToAct(system, world, client)),
  );
  const playOut = (): PuzzleChoice => ({
    label: playOutLabel,
    trace: extended(system, trace, playedOut(system, world)),
  });
  // Single moves and links can stop after the last act and before the break.
  if (acts.length === 0) return [playOut()].filter((choice) => choice.trace.violations.length > 0);
  const faults = faultOptions(system, world, acts, lastActor(system, trace))
    .filter(({ label }, index, all) => all.findIndex((other) => other.label === label) === index)
    .slice(0, maxChoices - acts.length)
    .sort((a, b) => a.label.localeCompare(b.label, 'en'));
  const { name } = wordingOf(system.scenario);
  const choices = [...acts, ...faults].map(({ label, steps, act }) => {
    const after = extended(system, trace, steps);
    const isCutShort = after.steps.length < trace.steps.length + steps.length;
    return { label: isCutShort && act?.kind === 'lock' ? `${name(act.who)} waits for the lock` : label, trace: after };
  });
  return choices.length > 1 ? choices : [...choices, playOut()];
}

/** A run without faults in which the clients take turns. It shows the design, and nothing of the solution. */
export function calmRun(system: System): Trace {
  const first = start(system);
  const steps: TraceStep[] = [];
  for (const client of clientsOf(system)) {
    const turn = stepsFrom(worldAfter(first, steps), (world) =>
      programState(world, client).line === null
        ? null
        : (earliestStep(system, world, (one) => concerns(one, client)) ?? overdueStep(system, world)),
    );
    steps.push(...turn);
  }
  return traceOf(system, first, steps);
}

/** The fewest choices that break the guarantee from the end of this run; null if none do. */
export function shortestWin(system: System, from: Trace): readonly PuzzleChoice[] | null {
  const seen = new Set<string>();
  const ways: (readonly PuzzleChoice[])[] = [[]];
  for (const way of ways) {
    for (const choice of choicesAfter(system, way.at(-1)?.trace ?? from)) {
      const { start, steps, violations } = choice.trace;
      if (violations.length > 0) return [...way, choice];
      const state = fingerprint(worldAfter(start, steps));
      if (!seen.has(state)) ways.push([...way, choice]);
      seen.add(state);
    }
  }
  return null;
}
