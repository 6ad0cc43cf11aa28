// Ann's statement under one of five locks. The work and the 30 s are the same for all, so only the locks differ.
import type { LiveDesign } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import type { CodeLine, WorkersScene } from '#lib/demo/live/workers/workers-scene.ts';
import type { Ms, Scenario } from '#lib/lock/index.ts';
import { statement } from './balance.ts';
import { acquire, primaryAndReplica, read, redlockServers, release, slowWrites, twoWorkers, write } from './parts.ts';

export type ComparedLock = 'redis' | 'redlock' | 'zookeeper' | 'etcd' | 'sql';

type LockSetup = Pick<Scenario, 'backend'> &
  Partial<Pick<Scenario, 'options'>> &
  Pick<WorkersScene, 'locks'> & { readonly hasToken?: true; readonly renews?: true };

const setups: Readonly<Record<ComparedLock, LockSetup>> = {
  redis: { backend: 'redis-replica', locks: primaryAndReplica, hasToken: true },
  redlock: {
    backend: 'redlock',
    // A try takes twenty messages, so B asks less often. It still comes just after A's unlock, or A's expiry.
    options: { replicas: 5, retry: [9998, 9998] },
    locks: redlockServers(5),
  },
  zookeeper: { backend: 'zookeeper', locks: [{ name: 'znode', server: 'zookeeper' }], hasToken: true, renews: true },
  etcd: { backend: 'etcd', locks: [{ name: 'etcd', server: 'etcd' }], hasToken: true, renews: true },
  sql: { backend: 'sql', options: { idleTimeout: 30_000 }, locks: [{ name: 'row lock', server: 'postgres' }] },
};

type Job = { readonly lock: ComparedLock; readonly checksTokens: boolean; readonly readsAfter: Ms };
type Endings = Pick<WorkersScene['says'], 'calm' | 'harm' | 'noHarm'>;

/** Redlock has no token for the store to check, and the row lock needs none. */
export function statementJob({ lock, checksTokens, readsAfter }: Job, endings: Endings): LiveDesign {
  const { locks, hasToken, renews, ...service } = setups[lock];
  const token = checksTokens && hasToken;
  const call = `${lock === 'redis' ? lock : `*${lock}*`}.lock(30${renews ? ', *renew*' : ''})`;
  // A commit saves and unlocks at once. It comes when the other locks' writes arrive.
  const isOneCommit = lock === 'sql';
  const code: CodeLine[] = [
    [`${token ? '*token =* ' : ''}${call}`, acquire(30_000, renews)],
    [`sum = read(${token ? '*token*' : ''}) + paid`, readsAfter, read],
    [`save(sum${token ? ', *token*' : ''})`, (isOneCommit ? 18_000 : 16_000) - readsAfter, write],
    isOneCommit ? ['commit()', release] : ['unlock()', 1500, release],
  ];
  return workersDesign({
    ...statement,
    code,
    system: twoWorkers(code, { ...service, resource: token ? 'reads-and-writes' : 'none', harms: ['no-lost-update'] }),
    delayOf: slowWrites,
    locks,
    store: { name: 'total' },
    token: token ? { name: 'token', first: 34 } : undefined,
    says: { ...statement.says, ...endings },
  });
}
