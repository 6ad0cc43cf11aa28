// Turns a question about a program into the settings of a search. The lengths of faults come from the code's own times.
import {
  type Choices,
  type CodeSettings,
  type FaultChoice,
  type FaultRule,
  FOREVER,
  type Ms,
  type TimeWindow,
  USUAL,
} from '#lib/lock/index.ts';
import type { Guarantee, Trouble } from '../question.ts';
import { type CodeProgram, maxLeaseFactor } from './program.ts';
import { networkOf, scaleFor, type TimeScale, ticksOf } from './scale.ts';

/** Lengths are in the code's milliseconds. What is left out has its usual value. */
export type CodeQuestion = Partial<Pick<Choices, 'fence' | 'within'>> & {
  readonly guarantees: readonly Guarantee[];
  readonly faults: readonly FaultChoice[];
  readonly hold?: Ms | 'long';
};

/**
 * How many clients a search has, and how many milliseconds a message takes. `isExact`: a tick is a millisecond however
 * long the lease is, and timers are on time. That shows what short waits and timeouts do.
 */
export type Size = {
  readonly clients: number;
  readonly network: TimeWindow;
  readonly isExact?: true;
  readonly isOneProcess?: true;
  /** If ticks are longer than a message takes, each move is tried only at its earliest and latest time. */
  readonly isCoarse?: true;
};

export type Setup = Omit<CodeSettings, 'epoch'> & { readonly isLongWork: boolean };

export const clientNames = ['A', 'B', 'C', 'D'];
/** After a call without success. */
export const retry: TimeWindow = [10, 20];
/** By so many ticks a fault is shorter or longer than one of the code's times: two commands fit into it. */
const margin = 5;
const maxTimes = 3;
/** About five renewals. A failure of each of a fast watchdog's would make the search too large. */
const minLossyActions = 10;

export function questionOf(trouble: Trouble, guarantees: readonly Guarantee[]): CodeQuestion {
  if (trouble === 'longWork') return { guarantees, faults: [], hold: 'long' };
  if (trouble === 'failedRenewal') return { ...questionOf('loss', guarantees), hold: 'long' };
  return { guarantees, faults: trouble === 'none' ? [] : [{ kind: trouble, atMost: 1 }] };
}

export function setupOf(program: CodeProgram, question: CodeQuestion, size: Size): Setup {
  const setup = scaledSetupOf(program, question, size);
  if (!size.isExact) return setup;
  const inMs = (ticks: Ms): Ms => (ticks >= FOREVER ? FOREVER : ticks * setup.msPerTick);
  // A waiter's commands add to its waits.
  const patience = Math.ceil(1.1 * (program.lostPatience()?.after ?? 0));
  const { lateChange } = program;
  return {
    ...setup,
    ...(program.deadline !== null && { deadline: program.deadline - 10 * size.network[1] }),
    starts: Object.fromEntries(
      Object.entries(setup.starts).map(([name, [from, to]]) => [name, [inMs(from), inMs(to)]]),
    ),
    msPerTick: 1,
    minBackOff: 1,
    network: size.network,
    retry: [inMs(setup.retry[0]), inMs(setup.retry[1])],
    hold:
      typeof question.hold === 'number' ? question.hold : Math.max(inMs(setup.hold), patience, lateChange?.hold ?? 0),
    ...(lateChange && { keptCalls: lateChange.calls + 1, retry: [lateChange.retry, lateChange.retry] }),
    within: inMs(setup.within),
    lastCall: inMs(setup.lastCall ?? FOREVER),
    faults: setup.faults.map(({ lasts, by, ...rule }) => ({
      ...rule,
      ...(lasts && { lasts: lasts.map(inMs) }),
      ...(by && { by: by.map(inMs) }),
    })),
  };
}

function scaledSetupOf(program: CodeProgram, question: CodeQuestion, size: Size): Setup {
  const { clients, isOneProcess = false } = size;
  const { guarantees, hold, fence = 'reads-and-writes', within } = question;
  const faults = question.faults.filter((fault) => !isOneProcess || mattersInOneProcess(program, fault));
  const { ttl } = program.runner;
  const isAboutWaiting = guarantees.includes('nobody-stuck');
  const longest = Math.max(...program.leases);
  // Clients need not wait for a lease that is far longer than they were told.
  const lease = isAboutWaiting && longest > maxLeaseFactor * ttl ? ttl : longest;
  const scale = scaleFor(Math.max(lease, ttl));
  const network = networkOf(scale, size.network);
  const ticks = ticksOf(scale, lease);
  const work = hold === 'long' ? 2 * ticks + margin : hold === undefined ? USUAL.hold : ticksOf(scale, hold);
  const names = clientNames.slice(0, clients);
  // The clients are alike, so one fault may as well strike the first.
  const targets = faults.reduce((sum, { atMost }) => sum + atMost, 0) === 1 || isOneProcess ? names.slice(0, 1) : names;
  const all = lengthsOf(timesOf(program, scale, lease), slackOf(program, scale, work));
  const lengths = isOneProcess ? all.slice(0, 1) : all;
  const rules = faults.map((fault) => ruleOf(fault, targets, lengths, ticks, scale));
  const heldUp = rules.reduce((sum, { atMost, lasts = [] }) => sum + atMost * Math.max(0, ...lasts), 0);
  const backOff = Math.max(
    ...program.timers.map((ms) => Math.max(scale.minBackOff, Math.min(ticksOf(scale, ms), 2 * ticks))),
    0,
  );
  // Whether a holder keeps its lease matters only to those who come when it could have ended.
  const isRenewalLost = hold === 'long' && question.faults.length > 0;
  const firstStart: TimeWindow = [0, isOneProcess || isRenewalLost ? 0 : FOREVER];
  return {
    ...scale,
    lockKey: program.lockKey,
    starts: Object.fromEntries(
      names.map((name, at) => [name, at === 0 ? firstStart : [isRenewalLost ? ticks - 1 : 0, FOREVER]]),
    ),
    isOneProcess,
    // The deadline counts from a look at the clock, some messages before the grant.
    ...(program.deadline !== null && { deadline: ticksOf(scale, program.deadline) - 1 - 8 * network[1] }),
    isStopwatch: program.isStopwatch,
    isForgetful: clients > 2 && !isOneProcess,
    ...(!isAboutWaiting && { lastCall: clients * (work + ticks) + 2 * ticks + heldUp }),
    mustRelease: program.mustRelease && !(isOneProcess && program.queuesInProcess),
    retry:
      isOneProcess && !isAboutWaiting
        ? [ticks, FOREVER]
        : retryOf(isAboutWaiting, clients, network[0] === 0 ? Math.ceil(ticks / 2) + 1 : 0),
    hold: work,
    isLongWork: hold === 'long',
    ...(isRenewalLost && { lossyActions: Math.max(minLossyActions, program.actionsToRenew ?? 0) }),
    fence,
    network,
    faults: rules,
    within: within
      ? ticksOf(scale, within)
      : 2 * ticks + 2 * retry[1] + 2 * backOff + work + 8 * Math.max(network[1], USUAL.network[1]),
    properties: guarantees,
  };
}

/** A crash of the only process leaves nobody to harm, and its requests have the same clock. */
function mattersInOneProcess({ sharesState }: CodeProgram, { kind, target = 'A' }: FaultChoice): boolean {
  return sharesState && kind !== 'crash' && kind !== 'clockJump' && [target].flat().join() === 'A';
}

/** In ticks: for how long a holder can be held up and still finish within its lease. */
export function slackOf({ leases, alone }: CodeProgram, scale: TimeScale, work: Ms): Ms {
  const [belief] = alone.events.beliefs;
  const overhead = (belief?.until ?? 0) - (alone.events.leases[0]?.from ?? 0) - USUAL.hold;
  // A message may take twice as long as in that run.
  return ticksOf(scale, Math.min(...leases)) - work - 2 * Math.max(0, overhead) - 2;
}

/**
 * A client that comes back late would be stuck by its own fault, but it may well break the other guarantees. Among
 * three clients, a countdown in each costs too many states, so there is one length, or the `minWait`
 * that lets time pass, so that a lease can end.
 */
function retryOf(isAboutWaiting: boolean, clients: number, minWait: Ms): TimeWindow {
  const [soonest] = retry;
  if (isAboutWaiting) return clients > 2 ? [soonest, soonest] : retry;
  return [clients > 2 ? minWait : soonest, FOREVER];
}

/** In ticks, the longest first: the leases, and the timers that are long enough to be timeouts. */
function timesOf({ leases, timers }: CodeProgram, scale: TimeScale, lease: Ms): readonly Ms[] {
  const others = [...leases.filter((ms) => ms < lease), ...timers.filter((ms) => ms > lease / 2 && ms <= 2 * lease)];
  return [...new Set([lease, ...others].map((ms) => ticksOf(scale, ms)))].slice(0, maxTimes);
}

/** Just above and below each time; long enough for the next holder to finish, or to lose its lease too; and short. */
function lengthsOf(times: readonly Ms[], slack: Ms): readonly Ms[] {
  const [lease = 0] = times;
  const isNear = slack >= lease - 2 * margin && slack < lease;
  // Of equally short runs, the search reports the first, and a pause beyond the lease is the easiest to understand.
  const all = [
    ...times.flatMap((time) => [time + margin, time === lease && isNear ? slack : time - margin]),
    lease + 3 * margin,
    2 * lease + margin,
    margin,
  ];
  return [...new Set(all.filter((length) => length >= margin))];
}

function ruleOf(
  { kind, atMost, target, lasts, oneWay }: FaultChoice,
  usual: readonly string[],
  lengths: readonly Ms[],
  lease: Ms,
  scale: TimeScale,
): FaultRule {
  const rule = { kind, atMost, targets: target === undefined ? usual : [target].flat(), ...(oneWay && { oneWay }) };
  const given = lasts === undefined ? undefined : [ticksOf(scale, lasts)];
  const jump = lease + margin;
  if (kind === 'loss') return { ...rule, from: ['redis'] };
  if (kind === 'clockJump') return { ...rule, by: given ?? [jump, -jump, 10 * lease] };
  return kind === 'pause' || kind === 'delay' ? { ...rule, lasts: given ?? lengths } : rule;
}
