// The matrix: every lock against every fault, with and without fencing. Each cell is a search of the standard
// experiment. The caller searches one cell at a time, so that it can show progress.
import { backends } from '../backends/registry.ts';
import { FOREVER } from '../model/time.ts';
import type { Backend, BackendId, Phrase, PropertyId, Verdict } from '../types/index.ts';
import { check } from './check.ts';
import { faultLengthOf } from './choices.ts';
import { type Choices, experiment, optionsFor, USUAL } from './experiment.ts';
import type { FaultChoice } from './experiment-faults.ts';
import { renewsEvery } from './heartbeats.ts';

/** What can go wrong, in the order of the columns. */
export const MATRIX_FAULTS = [
  'no fault',
  'client pause',
  'holder crash',
  'delayed message',
  'lost reply',
  'failover',
  'clock jump',
  'partition',
] as const;
export type MatrixFault = (typeof MATRIX_FAULTS)[number];

export const ASKED = ['one-believer', 'no-lost-update', 'nobody-stuck'] as const satisfies readonly PropertyId[];

/** A lock with its defaults, or with other settings that change the answers. */
type MatrixRow = {
  readonly row: string;
  readonly lock: BackendId;
  readonly title: string;
  /** Where its experiment differs from the usual one. */
  readonly differs: Partial<Choices>;
  /** The same in one sentence, for a legend; null for a lock with its defaults. */
  readonly legend: Phrase | null;
};

/** Setups that bug reports and interviewers bring up. Each follows the row of its lock. */
const SETUPS: readonly MatrixRow[] = [
  {
    row: 'redis-no-expiry',
    lock: 'redis',
    title: 'Redis without expiry',
    differs: { ttl: FOREVER },
    legend: 'The key has no TTL, so only its holder frees the lock.',
  },
  {
    row: 'redis-wait-1-of-2',
    lock: 'redis-replica',
    title: 'Redis with two replicas and WAIT 1',
    differs: { options: { replicas: 2, waitFor: 1 } },
    legend: 'A lock counts once one of two replicas has it. A failover may promote the other.',
  },
  {
    row: 'zookeeper-orphan',
    lock: 'zookeeper',
    title: 'ZooKeeper, one session per process, clients give up',
    differs: { renew: 'third', patience: 50, options: { session: 'per-client', onTimeout: 'give-up' } },
    legend: ({ time }) =>
      `A client gives up after ${time(50)} or a missing reply. Heartbeats keep its session alive, and with it any node left behind.`,
  },
  {
    row: 'sql-pooled',
    lock: 'sql',
    title: 'PostgreSQL, threads on one pooled connection',
    differs: { options: { rowLock: 'advisory-session', session: 'shared' } },
    legend: 'Both clients take a session-level advisory lock through the same connection.',
  },
  {
    row: 'sql-opposite-order',
    lock: 'sql',
    title: 'Two row locks in opposite order, with deadlock detection',
    differs: { twoLocks: 'opposite-order' },
    legend: 'Each client locks a different row first. PostgreSQL finds the deadlock and aborts one transaction.',
  },
  {
    row: 'sql-no-detection',
    lock: 'sql',
    title: 'Two row locks in opposite order, without deadlock detection',
    differs: { twoLocks: 'opposite-order', options: { deadlockTimeout: FOREVER, timeout: FOREVER } },
    legend: 'Each client locks a different row first, and no timeout or detection ends the wait.',
  },
];

/** Two clients never exceed two permits. Three overlap long enough that a permit which ends early matters. */
const SEMAPHORE: Pick<MatrixRow, 'differs' | 'legend'> = {
  differs: { clients: 3, stagger: 12, hold: 20, options: { retry: [5, 5] } },
  legend: ({ time }) =>
    `Three clients with ${time(20)} of work share two permits, so “one believer” means at most two. A semaphore protects no data.`,
};

const CONSUL: Pick<MatrixRow, 'differs' | 'legend'> = {
  differs: { options: { retry: [10, 10] } },
  legend: ({ time }) =>
    `A session lasts two TTLs and its lock-delay ${time(15)}, so each length of ${time(60)} is ${time(90)} here. Waiters ask every ${time(10)}.`,
};

const SPECIAL: { readonly [lock: BackendId]: Pick<MatrixRow, 'differs' | 'legend'> } = {
  semaphore: SEMAPHORE,
  consul: CONSUL,
};

/**
 * Each lock, and each database once more with the data outside it. That has a row of its own, because the transaction
 * then no longer protects the data and fencing matters.
 */
function lockRows(): readonly MatrixRow[] {
  return Object.entries(backends).flatMap(([lock, { title, dataOutside }]) => {
    const plain = { row: lock, lock, title, ...(SPECIAL[lock] ?? { differs: {}, legend: null }) };
    if (!dataOutside) return [plain];
    const legend = 'The database only provides the lock, and the data is stored elsewhere.';
    const differs = { options: dataOutside };
    return [plain, { row: `${lock}-outside`, lock, title: `${title}, data outside`, differs, legend }];
  });
}

export function matrixRows(): readonly MatrixRow[] {
  const rows = [...lockRows(), ...SETUPS];
  return Object.keys(backends).flatMap((lock) => rows.filter((row) => row.lock === lock));
}

export type Cell = {
  readonly row: string;
  readonly lock: BackendId;
  readonly trouble: MatrixFault;
  /** Does the resource check tokens ('reads-and-writes')? */
  readonly fenced: boolean;
  readonly property: PropertyId;
};
/** `choices` describe the experiment that was searched, so that the script can be replayed. */
export type CellResult = Cell & { readonly choices: Choices } & (
    | { readonly kind: 'searched'; readonly verdict: Verdict }
    | { readonly kind: 'refused'; readonly why: string }
  );

export function cells(): readonly Cell[] {
  return matrixRows().flatMap(({ row, lock }) =>
    MATRIX_FAULTS.flatMap((trouble) =>
      [false, true].flatMap((fenced) => ASKED.map((property) => ({ row, lock, trouble, fenced, property }))),
    ),
  );
}

export function answer(cell: Cell): CellResult {
  const choices = choicesOf(cell);
  const asked = experiment(choices, cell.property);
  if (asked.kind === 'refused') return { ...cell, choices, kind: 'refused', why: asked.why };
  return { ...cell, choices, kind: 'searched', verdict: check(asked.scenario, cell.property) };
}

export function choicesOf({ row, lock, trouble, fenced }: Cell): Choices {
  const fault = FAULTS[trouble];
  const choices: Choices = {
    ...USUAL,
    lock,
    // All messages take the same time; the search still tries every order. Other lengths would make the matrix too
    // slow.
    network: [1, 1],
    fence: fenced ? 'reads-and-writes' : 'none',
    faults: fault === null ? [] : [fault],
    timing: 'corners',
    maxStates: 300_000,
    ...matrixRows().find((one) => one.row === row)?.differs,
  };
  // A client of this model waits for a late write and would keep its lock meanwhile. A real one stops waiting.
  if (trouble === 'delayed message' && choices.renew === 'auto' && renewsEvery(choices) !== null) {
    return { ...choices, renew: 'none' };
  }
  return trouble === 'partition' ? { ...choices, ...whileCutOff(choices) } : choices;
}

/**
 * A partition matters only if the work takes longer than the lease. So here the holder works as long as the partition
 * lasts and renews its lease. It does not stop when it learns that the lock is lost, nor check its clock before it
 * writes (F10).
 */
function whileCutOff(choices: Choices): Partial<Choices> {
  const backend = backends[choices.lock] as Backend;
  const leased = backend.locks !== false && choices.ttl < FOREVER && backend.expires(optionsFor(choices, backend));
  const hold = faultLengthOf(choices);
  return leased ? { hold, renew: 'third', onLost: 'ignore', recheck: false } : { hold };
}

const FAULTS: { readonly [trouble in MatrixFault]: FaultChoice | null } = {
  'no fault': null,
  'client pause': { kind: 'pause', atMost: 1 },
  'holder crash': { kind: 'crash', atMost: 1 },
  'delayed message': { kind: 'delay', atMost: 1 },
  'lost reply': { kind: 'loss', atMost: 1, oneWay: 'in' },
  failover: { kind: 'failover', atMost: 1 },
  'clock jump': { kind: 'clockJump', atMost: 1 },
  partition: { kind: 'partition', atMost: 1 },
};
