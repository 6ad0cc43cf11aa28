// The simulated etcd with the same calls as the real one in etcd-real.ts.
import type { etcd } from '#lib/lock/index.ts';
import { simulatedServer, type Untagged } from '../simulated.ts';

/** One simulated millisecond stands for a second. */
export function simulatedEtcd() {
  const server = simulatedServer<Untagged<etcd.EtcdRequest>, etcd.EtcdAnswer>('etcd');
  const ask = <Answer>(request: Untagged<etcd.EtcdRequest>) => server.ask('client', request) as Answer;
  return {
    grant: (id: string, ttl: number) => ask<etcd.LeaseAnswer>({ rpc: 'LeaseGrant', id, ttl }),
    keepAlive: (id: string) => ask<etcd.LeaseAnswer>({ rpc: 'LeaseKeepAlive', id }),
    revoke: (id: string) => ask<etcd.LeaseAnswer>({ rpc: 'LeaseRevoke', id }),
    txn: (compare: readonly etcd.Compare[], [success, failure]: readonly [readonly etcd.Op[], readonly etcd.Op[]]) =>
      ask<etcd.TxnAnswer>({ rpc: 'Txn', compare, success, failure, access: null }),
    watch: (watcher: string, key: string, from: number) => server.ask(watcher, { rpc: 'Watch', key, from }),
    hasTold: (watcher: string) => server.toldTo(watcher).length > 0,
    breakLock: () => server.remove('break'),
    passSecond: () => server.pass(1),
  };
}
