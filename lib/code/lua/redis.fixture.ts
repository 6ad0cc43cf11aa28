// The engine's Redis with Lua, for tests that send it commands without a client.
import { type Input, type Json, type LockEvent, type RedisReply, rawRedisServer } from '#lib/lock/index.ts';
import { runScript } from './run-script.ts';

type Settings = Partial<Parameters<typeof rawRedisServer>[0]>;
type Calls = readonly (readonly string[])[];

export function simulatedRedis(settings: Settings = {}) {
  const actor = rawRedisServer({ server: 'redis', lockKey: 'lock', msPerTick: 1, epoch: null, runScript, ...settings });
  const redis = {
    now: 0,
    state: null as Json,
    disk: null as Json,
    /** The events of the last input, and the name of its answer. */
    events: [] as LockEvent[],
    name: '',
    give(input: Input): RedisReply {
      const now = { $at: redis.now };
      const { state, commands } = actor.on(redis.state, input, { monotonic: now, wall: now });
      const answer = commands.find((command) => command.do === 'send');
      redis.state = JSON.parse(JSON.stringify(state));
      redis.disk = commands.find((command) => command.do === 'save')?.disk ?? redis.disk;
      redis.events = commands.flatMap((command) => (command.do === 'note' ? [command.event] : []));
      redis.name = answer?.name ?? '';
      return answer ? (answer.body as { reply: RedisReply }).reply : null;
    },
    send: (from: string, calls: Calls, isTransaction = false): RedisReply =>
      redis.give({ kind: 'message', from, body: { calls, isTransaction } }),
  };
  redis.give({ kind: 'start', disk: null });
  return redis;
}
