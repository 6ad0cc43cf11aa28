// Eighteen ways in which a lock fails, F1 to F18. Each is an experiment that the engine can search: a lock that is
// known for the failure, the fault, and the property that breaks. Levels and scenarios are based on these.
import { type Choices, type PropertyId, USUAL } from '#lib/lock/index.ts';

export type FailureId = `F${number}`;
export type Failure = {
  readonly id: FailureId;
  readonly title: string;
  /** The bad outcome, in one sentence. */
  readonly effect: string;
  readonly breaks: PropertyId;
  /** The resulting damage, if `breaks` is only its cause. */
  readonly harms?: PropertyId;
  readonly choices: Choices;
};

const plain: Choices = { ...USUAL, recheck: false, network: [1, 1], timing: 'corners', maxStates: 600_000 };
const lease = plain.ttl;
/** Longer than any lease here. */
const long = 2 * lease;

export const failures: readonly Failure[] = [
  {
    id: 'F1',
    title: 'Holder crash',
    effect: 'The lock stays taken until the dead holder’s lease expires.',
    breaks: 'nobody-stuck',
    choices: { ...plain, options: { retry: [4, 4] }, faults: [{ kind: 'crash', atMost: 1 }], within: 22 },
  },
  {
    id: 'F2',
    title: 'Process pause longer than the lease',
    effect: 'A holder wakes up after its lease expires and overwrites the next holder’s update.',
    breaks: 'no-lost-update',
    choices: { ...plain, faults: [{ kind: 'pause', atMost: 1, lasts: long }] },
  },
  {
    id: 'F3',
    title: 'Delayed packet',
    effect: 'A write that was sent in time arrives after the next holder’s write.',
    breaks: 'no-lost-update',
    choices: { ...plain, faults: [{ kind: 'delay', atMost: 1, lasts: long }] },
  },
  {
    id: 'F4',
    title: 'Failover with asynchronous replication',
    effect: 'The new primary never received the lock, so it grants the lock again.',
    breaks: 'one-believer',
    harms: 'no-lost-update',
    choices: { ...plain, lock: 'redis-replica', faults: [{ kind: 'failover', atMost: 1 }] },
  },
  {
    id: 'F5',
    title: 'Clock jump on a lock node',
    effect: 'One node expires the lock early, so two clients each get a majority.',
    breaks: 'one-believer',
    harms: 'no-lost-update',
    choices: {
      ...plain,
      lock: 'redlock',
      options: { replicas: 3 },
      faults: [{ kind: 'clockJump', atMost: 1, target: 'redis3', lasts: long }],
    },
  },
  {
    id: 'F6',
    title: 'Clock rate skew',
    effect: 'The server’s clock runs fast, so the lease expires while the holder still relies on it.',
    breaks: 'one-believer',
    choices: {
      ...plain,
      hold: 20,
      options: { retry: [4, 4] },
      faults: [{ kind: 'clockRate', atMost: 1, target: 'redis' }],
    },
  },
  {
    id: 'F7',
    title: 'Lost reply on acquire',
    effect: 'A client’s retry is blocked by its own lock, and all clients wait until that lock expires.',
    breaks: 'nobody-stuck',
    choices: {
      ...plain,
      faults: [{ kind: 'loss', atMost: 1, oneWay: 'in' }],
      options: { onTimeout: 'ask-again' },
      within: 24,
    },
  },
  {
    id: 'F8',
    title: 'Lost reply on release, then retry',
    effect: 'The retried release deletes a lock that another client now holds.',
    breaks: 'only-owner-releases',
    choices: {
      ...plain,
      release: 'blind',
      faults: [{ kind: 'loss', atMost: 1, oneWay: 'in' }],
      options: { onTimeout: 'ask-again', retry: [3, 3] },
    },
  },
  {
    id: 'F9',
    title: 'Naive delete',
    effect: 'A holder that overran its lease deletes its successor’s lock.',
    breaks: 'only-owner-releases',
    // It must wake up while its successor is still working.
    choices: { ...plain, release: 'blind', faults: [{ kind: 'pause', atMost: 1, lasts: lease + 3 }] },
  },
  {
    id: 'F10',
    title: 'Session expired while the client is cut off',
    effect: 'The service grants the lock to another client and cannot tell the old holder.',
    breaks: 'one-believer',
    harms: 'no-lost-update',
    choices: {
      ...plain,
      lock: 'zookeeper',
      renew: 'third',
      onLost: 'ignore',
      hold: 50,
      faults: [{ kind: 'partition', atMost: 1, lasts: long }],
    },
  },
  {
    id: 'F11',
    title: 'Renewal trouble',
    effect: 'The work hangs but the renewals continue, so no other client gets the lock.',
    breaks: 'nobody-stuck',
    choices: { ...plain, renew: 'third', hold: 300, within: 100 },
  },
  {
    id: 'F12',
    title: 'A lock node restarts without durable state',
    effect: 'The node forgets the lock, so a second client can get a majority.',
    breaks: 'one-believer',
    harms: 'no-lost-update',
    choices: {
      ...plain,
      lock: 'redlock',
      hold: 20,
      options: { replicas: 3, durable: false },
      faults: [
        { kind: 'crash', atMost: 1, target: 'redis3' },
        { kind: 'restart', atMost: 1, target: 'redis3' },
      ],
    },
  },
  {
    id: 'F13',
    title: 'The fencing gap',
    effect: 'The store accepts an old token, since it has not yet seen the new one.',
    breaks: 'no-lost-update',
    choices: { ...plain, fence: 'writes', faults: [{ kind: 'pause', atMost: 2, lasts: long }] },
  },
  {
    id: 'F14',
    title: 'Token regression',
    effect: 'After a failover, the counter issues the same tokens again.',
    breaks: 'rising-tokens',
    choices: { ...plain, lock: 'redis-replica', faults: [{ kind: 'failover', atMost: 1 }] },
  },
  {
    id: 'F15',
    title: 'Check-then-act on time',
    effect: 'A write that starts with 2 ms left on the lease may take 20 ms.',
    breaks: 'no-stale-write',
    choices: { ...plain, recheck: true, network: [1, 20] },
  },
  {
    id: 'F17',
    title: 'Early release plus skewed schedulers',
    effect: 'By the time the second host’s clock reaches 02:00, the job is done and the lock is free again.',
    breaks: 'no-double-effect',
    // A host that runs the job does not check whether it has already run.
    choices: { ...plain, task: 'add', hold: 1, stagger: 40 },
  },
  {
    id: 'F18',
    title: 'A waiter’s own lease expired while it was queued',
    effect: 'The service tells a client that it holds the lock, although its lease has expired.',
    breaks: 'one-believer',
    choices: {
      ...plain,
      lock: 'etcd',
      clients: 3,
      renew: 'third',
      hold: 20,
      options: { recheckOwnKey: false },
      faults: [{ kind: 'pause', atMost: 1, target: 'B', lasts: long }],
    },
  },
];

export const beyondTheEngine: readonly { readonly id: FailureId; readonly why: string }[] = [
  {
    id: 'F16',
    why: 'A torn update needs two objects, but the simulated store holds only one value.',
  },
];

/** The choices of a failure from content/failures.ts. */
export function choicesOf(id: FailureId): Choices {
  const found = failures.find((failure) => failure.id === id);
  if (!found) throw new Error(`there is no failure '${id}'`);
  return found.choices;
}
