// The words of the scene: what a choice is called, and what has just happened. A choice never tells how it turns out.

import {
  chronicle,
  type Fault,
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
import { type Act, actOf, currentOp, senderOf, worldBefore } from '../acts.ts';
import { wordingOf } from '../wording.ts';

const serverNames: { readonly [id: NodeId]: string } = {
  redis: 'Redis',
  zookeeper: 'ZooKeeper',
  postgres: 'Postgres',
  dynamodb: 'DynamoDB',
};
const nameOf = (node: NodeId): string => serverNames[node] ?? node;

const sellsSeat = ({ scenario }: System): boolean => scenario.words?.writes === 'sells';

/** `steps` lead up to the act. */
export function actLabel(system: System, act: Act, steps: readonly TraceStep[]): string {
  const { who } = act;
  const words: SceneWords = system.scenario.words ?? {};
  switch (act.kind) {
    case 'lock': {
      if (act.server) return `${who} locks ${act.server}`;
      const [former] = steps
        .flatMap(({ events }) => events)
        .flatMap((event) => (event.kind === 'freed' && event.by === null ? event.whose : []));
      // A lock that lasts as long as a connection does not expire.
      const hasExpired = former && former !== who && !system.backend.connections;
      return hasExpired ? `${former}’s lock expires, ${who} takes it` : `${who} takes the lock`;
    }
    case 'read':
      return `${who} reads the ${sellsSeat(system) ? 'seat' : 'total'}`;
    case 'write':
      return sellsSeat(system) ? `${who} sells the seat` : `${who} ${words.writes ?? 'writes'}`;
    case 'check':
      return `${who} checks its lease`;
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
    const value = effectWords(run, writes) ?? `${access.value}`;
    const [, verb] = verbsOf(run, access);
    const isNumber = words.balance !== undefined || words.writes === undefined;
    const object = isNumber ? ` ${value}` : verb === 'reads' ? ' the data' : '';
    const { who, what, step } = access;
    const isDown = run.events.crashes.some(
      (one) => one.who === who && one.step < step && step < (one.restartedIn ?? never),
    );
    return { step, value, words: isDown ? `${who}’s last ${what} still arrives.` : `${who} ${verb}${object}.` };
  });
}

function actOutcome(act: Act, access: AccessWords | undefined): string {
  const { who } = act;
  switch (act.kind) {
    case 'lock':
      return act.server ? `${who} has locked ${act.server}.` : `${who} has the lock.`;
    case 'read':
    case 'write':
      return act.isAccepted && access ? access.words : `The store refuses ${who}’s ${act.kind}.`;
    case 'check':
      return act.isStillHolder
        ? `${who} checks, and finds that its lock has not expired.`
        : `${who} sees that its lease is over, and stops.`;
    case 'release':
      return `${who} has sent its release.`;
    case 'give up':
      return `The lock is taken, so ${who} gives up.`;
  }
}

/** A message by what its client is doing: “A’s write”, “the reply to A”. */
function messageName(system: System, world: World, message: Pending | undefined): string {
  const sender = message && senderOf(message);
  if (!message || !sender) return 'a message';
  if (message.to in system.scenario.clients) return `the reply to ${message.to}`;
  const op = currentOp(system, world, sender);
  return `${sender}’s ${op === 'read' || op === 'write' || op === 'release' ? op : 'request'}`;
}

/** A fault as a choice, and as a sentence afterwards. Null for the kinds that no puzzle allows. */
export function faultWordsOf(system: System, world: World, fault: Fault): { label: string; outcome: string } | null {
  const node = 'node' in fault ? nameOf(fault.node) : '';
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
      return { label: `Freeze ${node}`, outcome: `${node} is frozen for ${fault.lasts} ms.` };
    case 'crash':
      return { label: `Crash ${node}`, outcome: `${node} has crashed.` };
    case 'restart':
      return { label: `Restart ${node}`, outcome: `${node} is running again.` };
    case 'failover': {
      const { servers: [main, next] = ['primary', 'replica'] }: SceneWords = system.scenario.words ?? {};
      return { label: `Crash the ${main}`, outcome: `The ${main} is down. The ${next} takes over.` };
    }
    case 'partition':
      return { label: `Cut ${node} off`, outcome: `${node} cannot reach the lock service.` };
    case 'loss':
      return { label: `Lose ${message}`, outcome: `The network has lost ${message}.` };
    case 'delay':
      return { label: `Delay ${message}`, outcome: `The network holds ${message} for ${fault.lasts} ms.` };
    case 'clockJump':
      return {
        label: `Jump ${node}’s clock ahead`,
        outcome: `${node}’s clock has jumped ${Math.abs(fault.by)} ms ${fault.by < 0 ? 'back' : 'ahead'}.`,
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
function grantWordsOf(trace: Trace): ReadonlyMap<number, string> {
  const { leases, beliefs } = chronicle(trace);
  const hasKeys = new Set(leases.map(({ key }) => key)).size > 1;
  const told = trace.steps.flatMap(({ events }, step): [number, string][] => {
    const grant = events.find((event) => event.kind === 'granted');
    if (!grant || events.some(({ kind }) => kind === 'accessed')) return [];
    const isNew = leases.some(({ fromStep }) => fromStep === step);
    if (isNew) return hasKeys ? [[step, `${grant.who} has locked “${grant.key}”.`]] : [];
    // A service also extends the session of a client that is still asking for the lock.
    const hasLock = beliefs.some(
      ({ who, fromStep, untilStep }) => who === grant.who && fromStep < step && step < (untilStep ?? never),
    );
    return [[step, hasLock || hasKeys ? `${grant.who}’s lease is renewed.` : '']];
  });
  return new Map(told);
}

function tellSteps(system: System, trace: Trace): readonly ToldStep[] {
  const { say } = wordingOf(system.scenario);
  const accesses = accessWordsOf(system, trace);
  const grants = grantWordsOf(trace);
  return trace.steps.flatMap((taken, step) => {
    const { move, events } = taken;
    const before = worldBefore(trace.start, trace.steps, step);
    const act = actOf(system, before, taken);
    const fault =
      move.kind === 'fault' && (faultWordsOf(system, before, move.fault)?.outcome ?? otherFaults[move.fault.kind]);
    const [loser] = events.flatMap((event) => (event.kind === 'freed' && event.by === null ? event.whose : []));
    const loss = loser && system.backend.id !== 'redlock' && `${loser} has lost the lock.`;
    const access = accesses.find((one) => one.step === step);
    const done = grants.get(step) ?? (act && actOutcome(act, access));
    const words = say(fault || [loss, done].filter(Boolean).join(' '));
    return words
      ? {
          step,
          words: words.replace(/^(?!r\d|etcd)./, (first) => first.toUpperCase()),
          isRelease: act?.kind === 'release',
        }
      : [];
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
