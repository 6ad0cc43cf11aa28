// What the standard experiment assumes where its settings are silent, so that the obvious question gets the answer of
// the real system. A demo states these things itself. With `defaults: '7b1ab2b'` none is assumed, because links of that
// release contain a hash of their run.
import { keepsSession, USUAL_OPTIONS } from '../model/options.ts';
import { FOREVER } from '../model/time.ts';
import type {
  Backend,
  BackendOptions,
  FaultChoice,
  FaultKind,
  Ms,
  NodeId,
  ProgramOutline,
  PropertyId,
  Scenario,
} from '../types/index.ts';
import { type Choices, scaleOf, USUAL } from './choices.ts';
import { renewsEvery } from './heartbeats.ts';

export function withDefaults(
  choices: Choices,
  backend: Backend,
  property: PropertyId,
  clients: readonly NodeId[],
): Choices {
  const { workers } = backend;
  const isBlind = choices.release === 'blind' || choices.options.release === 'delete';
  const pause: Partial<FaultChoice> = {
    ...(workers ? { target: [...clients, ...workers] } : {}),
    // To delete the next holder's lock, the old holder must wake up during that holder's turn.
    ...(isBlind && property === 'only-owner-releases' ? { lasts: Math.ceil((3 * scaleOf(choices)) / 2) } : {}),
  };
  const waits = backend.standbys !== undefined && (choices.options.waitFor ?? 0) > 0;
  return {
    ...(backend.knobs.includes('key') && property === 'no-double-effect' ? { task: 'charge' } : {}),
    ...choices,
    patience: waits && property !== 'nobody-stuck' ? patienceWithWait(choices) : choices.patience,
    faults: choices.faults.map((fault) => (fault.kind === 'pause' ? { ...pause, ...fault } : fault)),
    options: {
      ...usualSession(choices, backend),
      ...usualPolling(choices, backend),
      ...(property === 'nobody-stuck' ? { ...usualPool(choices), ...usualLateGrant(choices, backend) } : {}),
      ...(waits ? usualWait(choices) : {}),
      ...choices.options,
    },
  };
}

/**
 * Real libraries keep one session for a whole process. That matters only if a client does more than take one lock once,
 * so the smaller model is searched otherwise.
 */
function usualSession(choices: Choices, backend: Backend): Partial<BackendOptions> {
  if (!backend.knobs.includes('guaranteedDelete')) return {};
  const takesSeveral = (choices.rounds ?? 1) > 1 || choices.twoLocks !== undefined;
  // Without heartbeats, a session that its client has left behind expires anyway.
  const outlivesLock =
    renewsEvery(choices) !== null && (mayGiveUp(choices) || choices.options.guaranteedDelete === true);
  return takesSeveral || outlivesLock ? { session: 'per-client' } : {};
}

/** Real clients take their connections from a pool. That matters only if one stops waiting for a session's lock. */
function usualPool(choices: Choices): Partial<BackendOptions> {
  const { rowLock, whenLocked = 'wait', session } = choices.options;
  const queues = rowLock === 'advisory-session' && whenLocked === 'wait' && session !== 'shared';
  return queues && mayGiveUp(choices) ? { pool: true } : {};
}

/** After one of these faults, an answer may come late. TCP sends a lost packet again. */
const DELAYING: readonly FaultKind[] = ['delay', 'pause', 'loss', 'partition'];

/** Redisson starts its watchdog when the grant arrives. That matters only if the caller may have left by then. */
function usualLateGrant(choices: Choices, backend: Backend): Partial<BackendOptions> {
  const mayLeave = choices.patience < FOREVER && choices.faults.some(({ kind }) => DELAYING.includes(kind));
  return mayLeave && backend.knobs.includes('lateGrant') && renewsEvery(choices) !== null ? { lateGrant: 'renew' } : {};
}

/** client-go has one period for the leader and for the other candidates, which add a jitter of up to 1.2 periods. */
function usualPolling(choices: Choices, backend: Backend): Partial<BackendOptions> {
  const period = backend.knobs.includes('renewDeadline') ? renewsEvery(choices) : null;
  return period === null ? {} : { retry: [period, Math.floor((11 * period) / 5)] };
}

/** A lock's own `renewDeadline` is meant for the usual lease, so it grows with the lease. */
export function usualDeadline(choices: Choices, { defaults }: Backend): Partial<BackendOptions> {
  const usual = defaults?.renewDeadline;
  return usual === undefined ? {} : { renewDeadline: Math.floor((usual * scaleOf(choices)) / USUAL.ttl) };
}

/** WAIT waits for the slowest replica. With several, the next client asks again while the holder still works. */
function usualWait({ options }: Choices): Partial<BackendOptions> {
  const [, slowest] = options.replication ?? USUAL_OPTIONS.replication;
  return { waitTimeout: 2 * slowest + 1, ...(options.waitFor === (options.replicas ?? 1) ? {} : { retry: [3, 3] }) };
}

/** After a failover WAIT may lack replicas. Each new attempt then takes a new token, and a search would not end. */
function patienceWithWait(choices: Choices): Ms {
  if (choices.patience < FOREVER) return choices.patience;
  const isOnlyFailover = choices.faults.every(({ kind }) => kind === 'failover');
  // Other faults may leave a lease behind that the next client must outwait.
  return isOnlyFailover ? choices.hold + 15 : 2 * scaleOf(choices);
}

/**
 * Clients that make the same purchase send the same idempotency key. Rivals for a free seat do not, and a single
 * request has a key of its own anyway.
 */
export function usualKey(
  choices: Choices,
  backend: Backend,
  property: PropertyId,
  outline: ProgramOutline,
): Partial<BackendOptions> {
  const areRivals = outline.steps.some(({ op }) => op === 'ifFree');
  const isOnePurchase = (property === 'no-double-effect' || choices.task === 'charge') && !areRivals;
  const repeats = choices.clients > 1 || (choices.rounds ?? 1) > 1;
  const shares = backend.knobs.includes('key') && repeats && choices.defaults === undefined;
  return shares && isOnePurchase ? { key: 'shared' } : {};
}

/** Clients that give up never wait long. So `nobody-stuck` needs a later client if a lock can outlast its holder. */
export function latecomerOf(
  choices: Choices,
  backend: Backend,
  options: BackendOptions,
  isStandard: boolean,
): Pick<Scenario, 'latecomer'> {
  // Each new client starts its own timer, so none that leaves within one lease ever takes over.
  if (isStandard && backend.timedByClients && choices.patience < choices.ttl) return { latecomer: 'impatient' };
  // The latecomer also knows who has which lock, and so can name a deadlock.
  if (choices.twoLocks || choices.ttl >= FOREVER || keepsSession(options)) return { latecomer: true };
  return isStandard && mayGiveUp(choices) && !backend.expires(options) ? { latecomer: true } : {};
}

function mayGiveUp({ patience, options }: Choices): boolean {
  return patience < FOREVER || options.onTimeout === 'give-up';
}

/** The settings as 7b1ab2b read them. There, `replicas` of redis-replica counted the primary and could only be 2. */
export function asReleased(choices: Choices): Choices {
  const { replicas: _, ...others } = choices.options;
  return { ...choices, defaults: '7b1ab2b', options: choices.lock === 'redis-replica' ? others : choices.options };
}
