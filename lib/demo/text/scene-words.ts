// The words of the scene: what a choice is called, and what has just happened. A choice never tells how it turns out.

import {
  type BackendId,
  capitalized,
  chronicle,
  type Fault,
  listed,
  type NodeId,
  type Pending,
  type System,
  type Trace,
  type TraceStep,
  type World,
} from '#lib/lock/index.ts';
import { never, type SceneWords } from '#lib/story/run.ts';
import { verbsOf } from '#lib/story/store-lane.ts';
import { effectWords } from '#lib/story/store-state.ts';
import { namesOf, termsOf } from '#lib/story/terms.ts';
import { type Act, actOf, currentOp, senderOf, worldBefore } from '../acts.ts';
import { wordingOf } from '../wording.ts';

/** A lone server goes by the name of its service. */
function nameOf({ scenario, servers }: System, node: NodeId): string {
  if (servers.length === 1 && node === servers[0]) return termsOf(scenario).service;
  return namesOf(scenario)(node);
}

/** etcd and the requests of a crowd keep their small letter at the start of a sentence. */
function subjectOf(system: System, node: NodeId): string {
  const name = nameOf(system, node);
  return node === 'etcd' || node in system.scenario.clients ? name : capitalized(name);
}

const sellsSeat = ({ scenario }: System): boolean => scenario.words?.writes === 'sells';

/** `steps` lead up to the act. */
export function actLabel(system: System, act: Act, steps: readonly TraceStep[]): string {
  const who = nameOf(system, act.who);
  const { hold } = termsOf(system.scenario);
  const words: SceneWords = system.scenario.words ?? {};
  switch (act.kind) {
    case 'lock': {
      if (hold === null) return `${who} starts`;
      if (act.server) return `${who} locks ${nameOf(system, act.server)}`;
      const [former] = steps
        .flatMap(({ events }) => events)
        .flatMap((event) => (event.kind === 'freed' && event.by === null ? event.whose : []));
      // A lock that lasts as long as a connection does not expire.
      const hasExpired = former && former !== act.who && !system.backend.connections;
      return hasExpired ? `${nameOf(system, former)}’s lock expires, ${who} takes it` : `${who} takes the lock`;
    }
    case 'read':
      return `${who} reads the ${sellsSeat(system) ? 'seat' : 'total'}`;
    case 'write':
      return sellsSeat(system) ? `${who} sells the seat` : `${who} ${words.writes ?? 'writes'}`;
    case 'check':
      return hold === null ? `${who} goes on` : `${who} checks its ${hold}`;
    case 'release':
      return `${who} releases the lock`;
    case 'give up':
      return `${who} tries the lock`;
  }
}

/** `value` is what the store holds afterwards. */
type AccessWords = { readonly step: number; readonly value: string; readonly words: string };

/** For each read and write that the store has accepted. */
export function accessWordsOf(system: System, trace: Trace): readonly AccessWords[] {
  const words: SceneWords = system.scenario.words ?? {};
  const run = { words, clients: Object.keys(system.scenario.clients), events: chronicle(trace, system) };
  const accepted = run.events.accesses.filter((access) => access.accepted);
  return accepted.map((access, at) => {
    const writes = accepted.slice(0, at + 1).filter(({ what }) => what === 'write');
    const value = effectWords(run, writes, namesOf(system.scenario)) ?? `${access.value}`;
    const [, verb] = verbsOf(run, access);
    const isNumber = words.balance !== undefined || words.writes === undefined;
    const object = isNumber ? ` ${value}` : verb === 'reads' ? ' the data' : '';
    const { who, what, step } = access;
    const isDown = run.events.crashes.some(
      (one) => one.who === who && one.step < step && step < (one.restartedIn ?? never),
    );
    const name = nameOf(system, who);
    return { step, value, words: isDown ? `${name}’s last ${what} still arrives.` : `${name} ${verb}${object}.` };
  });
}

type HoldWords = { readonly gets: string; readonly loses: string; readonly releases: string };

const lockWords: HoldWords = { gets: 'has the lock', loses: 'has lost the lock', releases: 'has sent its release' };
const otherHolds: { readonly [backend: BackendId]: HoldWords } = {
  semaphore: { ...lockWords, gets: 'has a permit', loses: 'has lost its permit' },
  'visibility-timeout': {
    gets: 'has the message',
    loses: 'no longer has the message to itself',
    releases: 'has sent its delete',
  },
};

function holdWordsOf({ scenario }: System): HoldWords {
  if (termsOf(scenario).hold === 'transaction') return { ...lockWords, releases: 'ends its transaction' };
  return otherHolds[scenario.backend] ?? lockWords;
}

function actOutcome(system: System, act: Act, access: AccessWords | undefined): string {
  const who = nameOf(system, act.who);
  const { hold } = termsOf(system.scenario);
  if (hold === null && act.kind !== 'read' && act.kind !== 'write') return '';
  switch (act.kind) {
    case 'lock':
      return act.server ? `${who} has locked ${nameOf(system, act.server)}.` : `${who} ${holdWordsOf(system).gets}.`;
    case 'read':
    case 'write':
      return act.isAccepted && access ? access.words : `The store refuses ${who}’s ${act.kind}.`;
    case 'check':
      return act.isStillHolder
        ? `${who} checks, and believes that it still has the lock.`
        : `${who} sees that its ${hold} is over, and stops.`;
    case 'release':
      return `${who} ${holdWordsOf(system).releases}.`;
    case 'give up':
      return `The lock is taken, so ${who} gives up.`;
  }
}

/** A message by what its client is doing: “A’s write”, “the reply to A”. */
function messageName(system: System, world: World, message: Pending | undefined): string {
  const sender = message && senderOf(message);
  if (!message || !sender) return 'a message';
  if (message.to in system.scenario.clients) return `the reply to ${nameOf(system, message.to)}`;
  const op = currentOp(system, world, sender);
  return `${nameOf(system, sender)}’s ${op === 'read' || op === 'write' || op === 'release' ? op : 'request'}`;
}

function cutOffFrom(system: System, { node, cuts }: Extract<Fault, { kind: 'partition' }>): string {
  const others = new Set(cuts.map(({ from, to }) => nameOf(system, from === node ? to : from)));
  return others.size === Object.keys(system.actors).length - 1 ? 'the network' : listed([...others]);
}

const leaders: { readonly [backend: BackendId]: string } = {
  chubby: 'Chubby’s master',
  'kubernetes-lease': 'etcd’s leader',
};

function failoverWords(system: System, { node, to }: Extract<Fault, { kind: 'failover' }>): FaultWords {
  const dead = nameOf(system, node);
  const next = nameOf(system, to ?? system.failover[node] ?? node);
  const leader = leaders[system.backend.id] ?? `${subjectOf(system, node)}’s leader`;
  switch (termsOf(system.scenario).afterDeath) {
    case 'replica':
      return {
        label: `Crash the ${dead}`,
        outcome: `The ${dead} is down. ${to ? capitalized(next) : `The ${next}`} takes over.`,
      };
    case 'standby':
      return { label: 'Crash the consumer', outcome: 'The consumer is down. Another one takes over.' };
    default:
      return {
        label: `Crash ${leader}`,
        outcome: `${leader} is down. The other servers elect a new one.`,
      };
  }
}

type FaultWords = { readonly label: string; readonly outcome: string };

/** A fault as a choice, and as a sentence afterwards. Null for the kinds that no puzzle allows. */
export function faultWordsOf(system: System, world: World, fault: Fault): FaultWords | null {
  const { time } = wordingOf(system.scenario);
  const node = 'node' in fault ? nameOf(system, fault.node) : '';
  const subject = 'node' in fault ? subjectOf(system, fault.node) : '';
  const message =
    'id' in fault
      ? messageName(
          system,
          world,
          world.pending.find(({ id }) => id === fault.id),
        )
      : '';
  switch (fault.kind) {
    case 'pause':
      return { label: `Freeze ${node}`, outcome: `${subject} is frozen for ${time(fault.lasts)}.` };
    case 'crash':
      return { label: `Crash ${node}`, outcome: `${subject} has crashed.` };
    case 'restart':
      return { label: `Restart ${node}`, outcome: `${subject} is running again.` };
    case 'failover':
      return failoverWords(system, fault);
    case 'partition':
      return { label: `Cut ${node} off`, outcome: `${subject} is cut off from ${cutOffFrom(system, fault)}.` };
    case 'loss':
      return { label: `Lose ${message}`, outcome: `The network has lost ${message}.` };
    case 'delay':
      return { label: `Delay ${message}`, outcome: `The network holds ${message} for ${time(fault.lasts)}.` };
    case 'clockJump':
      return {
        label: `Jump ${node}’s clock ${fault.by < 0 ? 'back' : 'ahead'}`,
        outcome: `${subject}’s clock has jumped ${time(Math.abs(fault.by))} ${fault.by < 0 ? 'back' : 'ahead'}.`,
      };
    case 'clockRate': {
      const [verb, speed] = fault.rate[0] > fault.rate[1] ? ['Speed up', 'fast'] : ['Slow down', 'slow'];
      return { label: `${verb} ${node}’s clock`, outcome: `The clock of ${node} runs ${speed}.` };
    }
    default:
      return null;
  }
}

/** The kinds of fault that no puzzle offers as a choice. */
const otherFaults: { readonly [kind in Fault['kind']]?: string } = {
  wipe: 'The server has restarted with an empty disk.',
  heal: 'The network has recovered.',
  duplicate: 'The network has copied a message.',
  disconnect: 'A connection has dropped.',
  evict: 'The server is out of memory, and drops the lock.',
  break: 'An operator has removed the lock.',
};

type ToldStep = { readonly step: number; readonly words: string; readonly isRelease: boolean };

const toldSteps = new WeakMap<Trace, readonly ToldStep[]>();

/** A sentence for each act and each fault. */
export function toldStepsOf(system: System, trace: Trace): readonly ToldStep[] {
  const told = toldSteps.get(trace) ?? tellSteps(system, trace);
  toldSteps.set(trace, told);
  return told;
}

/** By step, for the grants that “has the lock” would not fit: a renewal, and one lock of two. */
function grantWordsOf({ scenario }: System, trace: Trace): ReadonlyMap<number, string> {
  const { name, hold } = wordingOf(scenario);
  const { leases, beliefs } = chronicle(trace);
  const hasKeys = new Set(leases.map(({ key }) => key)).size > 1;
  const told = trace.steps.flatMap(({ events }, step): [number, string][] => {
    const grant = events.find((event) => event.kind === 'granted');
    if (!grant || events.some(({ kind }) => kind === 'accessed')) return [];
    const isNew = leases.some(({ fromStep }) => fromStep === step);
    if (isNew) return hasKeys ? [[step, `${name(grant.who)} has locked “${name(grant.key)}”.`]] : [];
    // A service also extends the session of a client that is still asking for the lock.
    const hasLock = beliefs.some(
      ({ who, fromStep, untilStep }) => who === grant.who && fromStep < step && step < (untilStep ?? never),
    );
    return [[step, hasLock || hasKeys ? `${name(grant.who)}’s ${hold} is renewed.` : '']];
  });
  return new Map(told);
}

function tellSteps(system: System, trace: Trace): readonly ToldStep[] {
  const accesses = accessWordsOf(system, trace);
  const grants = grantWordsOf(system, trace);
  return trace.steps.flatMap((taken, step) => {
    const { move, events } = taken;
    const before = worldBefore(trace.start, trace.steps, step);
    const act = actOf(system, before, taken);
    const fault =
      move.kind === 'fault' && (faultWordsOf(system, before, move.fault)?.outcome ?? otherFaults[move.fault.kind]);
    const [loser] = events.flatMap((event) => (event.kind === 'freed' && event.by === null ? event.whose : []));
    const loss = loser && system.backend.id !== 'redlock' && `${nameOf(system, loser)} ${holdWordsOf(system).loses}.`;
    const access = accesses.find((one) => one.step === step);
    const done = grants.get(step) ?? (act && actOutcome(system, act, access));
    const [victim] = events.flatMap((event) =>
      event.kind === 'finished' && event.outcome === 'deadlock' ? event.who : [],
    );
    const abort = victim && `${nameOf(system, victim)} was aborted to end the deadlock.`;
    const words = fault || abort || [loss, done].filter(Boolean).join(' ');
    return words ? { step, words, isRelease: act?.kind === 'release' } : [];
  });
}

/** What the steps from index `from` on have done: the last two of them. Other acts go before a release. */
export function outcomeOf(system: System, trace: Trace, from: number): string {
  const told = toldStepsOf(system, trace).filter(({ step }) => step >= from);
  const others = told.filter(({ isRelease }) => !isRelease);
  return (others.length > 0 ? others : told)
    .slice(-2)
    .map(({ words }) => words)
    .join(' ');
}
