// A Redis primary with two replicas, one of which is cut off. The test takes the same steps on the simulated and on
// real servers, and expects the same answers. It promotes a replica itself, as a sentinel would.
// Left out: `WAIT 1` while both replicas are in step. The real server may answer 1 or 2; the simulated one always
// answers 1.

import { describe, expect, onTestFinished, test } from 'vitest';
import { type BackendOptions, backends, type Input, type Json, type redis } from '#lib/lock/index.ts';
import { needs } from '../../support/programs.ts';
import { connectRedis, startRedis } from '../servers/redis.ts';
import { until } from '../servers/until.ts';
import { SIDES } from '../simulated.ts';
import { startProxy } from '../tcp-proxy.ts';
import { askReal } from './redis-real.ts';
import { LONG_MS, type Sayable } from './redis-script.ts';

const PRIMARY = 'redis1';
const LAGGING = 'redis2';
const IN_STEP = 'redis3';
type Name = typeof PRIMARY | typeof LAGGING | typeof IN_STEP;

type Cluster = {
  ask(server: Name, request: Sayable): Promise<redis.Reply>;
  /** WAIT. The answer is the number of replicas that have confirmed. */
  wait(server: Name, copies: number, ms: number): Promise<redis.Reply>;
  /** Cuts the link between the primary and the lagging replica. */
  cut(): void;
  /** The primary crashes, if it still runs, and this replica is promoted. The other replica follows it. */
  failOver(to: Name): Promise<void>;
};

function simulatedCluster(): Cluster {
  const options: Partial<BackendOptions> = { replicas: 2, replication: [0, 0], durable: false };
  const actors = backends['redis-replica']!.servers(options as BackendOptions);
  const clock = { monotonic: { $at: 0 }, wall: { $at: 0 } };
  const memories = new Map<string, Json>();
  let isCut = false;
  let crashed: string | null = null;
  let reply: redis.Reply | undefined;
  let timer = '';

  /** Messages between the servers arrive at once, or never. */
  const deliver = (server: string, input: Input): void => {
    const { state, commands } = actors[server]!.on(memories.get(server) ?? null, input, clock);
    memories.set(server, state);
    for (const command of commands) {
      if (command.do === 'setTimer') timer = command.key;
      if (command.do !== 'send') continue;
      const { to, body } = command;
      const isLost = to === crashed || (isCut && server === PRIMARY && to === LAGGING);
      if (to === 'client') ({ reply } = body as redis.RedisAnswer);
      else if (!isLost) deliver(to, { kind: 'message', from: server, body });
    }
  };
  for (const server of Object.keys(actors)) deliver(server, { kind: 'start', disk: null });

  /** A request that has no answer yet runs into its timeout. */
  const ask = async (server: Name, request: object): Promise<redis.Reply> => {
    reply = undefined;
    deliver(server, { kind: 'message', from: 'client', body: { ...request, tag: 'now' } });
    if (reply === undefined) deliver(server, { kind: 'timer', key: timer });
    return reply ?? null;
  };
  return {
    ask,
    wait: (server, copies, ms) => ask(server, { command: 'wait', ms, ...(copies > 1 ? { copies } : {}) }),
    cut() {
      isCut = true;
    },
    async failOver(to) {
      crashed = PRIMARY;
      deliver(to, { kind: 'failover' });
    },
  };
}

async function realCluster(): Promise<Cluster> {
  const start = async (replicaOf?: number) => {
    const server = await startRedis(replicaOf === undefined ? {} : { replicaOf });
    onTestFinished(() => server.stop());
    const connection = await connectRedis(server.port);
    onTestFinished(() => connection.disconnect());
    return { ...server, connection };
  };
  const primary = await start();
  const proxy = await startProxy(primary.port);
  onTestFinished(() => proxy.close());
  const servers = { [PRIMARY]: primary, [LAGGING]: await start(proxy.port), [IN_STEP]: await start(primary.port) };
  await until('both replicas are in step', async () => {
    await primary.connection.incr('ready');
    return (await primary.connection.wait(2, 100)) === 2;
  });
  return {
    ask: async (server, request) => (await askReal(servers[server].connection, request)).reply,
    wait: (server, copies, ms) => servers[server].connection.wait(copies, ms),
    cut: proxy.cut,
    async failOver(to) {
      await primary.stop();
      await servers[to].connection.replicaof('NO', 'ONE');
      await servers[to === LAGGING ? IN_STEP : LAGGING].connection.replicaof('127.0.0.1', servers[to].port);
    },
  };
}

const acquire = (value: string): Sayable => ({ command: 'set', key: 'seat', value, ttl: LONG_MS, counter: 'fence' });
const lockAndCounter: Sayable = { command: 'mget', keys: ['seat', 'fence'] };
const PATIENT_MS = 20_000;

describe('a lock that only one of two replicas has', needs('redis'), () => {
  describe.each(SIDES)('on the %s servers', (side) => {
    async function lockWithOneCopy(): Promise<Cluster> {
      const cluster = side === 'real' ? await realCluster() : simulatedCluster();
      expect(await cluster.ask(PRIMARY, { command: 'incr', key: 'fence' })).toBe(1);
      expect(await cluster.wait(PRIMARY, 2, PATIENT_MS), 'before the cut').toBe(2);
      cluster.cut();
      expect(await cluster.ask(PRIMARY, acquire('A1'))).toBe(2);
      expect(await cluster.wait(PRIMARY, 1, PATIENT_MS), 'WAIT 1 is confirmed').toBe(1);
      expect(await cluster.wait(PRIMARY, 2, 50), 'WAIT 2 is not').toBe(1);
      return cluster;
    }

    test('is lost in spite of WAIT 1 if the other replica is promoted', async () => {
      const { ask, wait, failOver } = await lockWithOneCopy();
      await failOver(LAGGING);
      expect(await ask(LAGGING, acquire('B1')), 'B gets the same token as A').toBe(2);
      expect(await wait(LAGGING, 1, PATIENT_MS), 'and WAIT 1 confirms its lock too').toBe(1);
      await failOver(IN_STEP);
      expect(await ask(IN_STEP, lockAndCounter), 'the last copy of the lock of A is gone').toEqual(['B1', '2']);
    });

    test('survives if that replica is promoted', async () => {
      const { ask, failOver } = await lockWithOneCopy();
      await failOver(IN_STEP);
      expect(await ask(IN_STEP, acquire('B1'))).toBe(0);
      expect(await ask(IN_STEP, lockAndCounter)).toEqual(['A1', '2']);
    });
  });
});
