// A Redis server for clients that are ordinary code. They send commands as words, watch keys and run transactions.
// The search multiplies this state with those of the clients. So keys are sorted, expired keys go at every message,
// and the server knows the date only if it is given an epoch. A restart loses all keys.
import type { Actor, Command, Instant, LocalClock, NodeId, Reaction } from '../../types/index.ts';
import { hasRightArity, nameOf, type RedisConnection, runCommand } from './commands.ts';
import { EMPTY, entriesOf, type Keyspace, type KeyspaceStep, newStep, read } from './keyspace.ts';
import { type RedisReply, type RedisValue, type RunScript, replyOf, Unsupported } from './replies.ts';
import { withShortIds } from './short-ids.ts';

export type RawRedisSettings = {
  readonly server: NodeId;
  /** The only key with events. */
  readonly lockKey: string | null;
  readonly msPerTick: number;
  /** The date at the server's start, in milliseconds. If it is null, a command that needs it throws `NeedsClock`. */
  readonly epoch: number | null;
  readonly runScript: RunScript;
};

/** One call, or the calls between MULTI and EXEC. Clients that name the same `connection` share its watches. */
export type RawRedisRequest = {
  readonly calls: readonly (readonly string[])[];
  readonly isTransaction: boolean;
  readonly connection?: NodeId;
};

/** The keys that a client watches. Once one of them has changed, it no longer matters which they were. */
type Watch = readonly string[] | 'changed';
type Memory = {
  readonly keys: Keyspace;
  readonly watches: { readonly [client: NodeId]: Watch };
  readonly started: Instant | null;
};

/** The search cannot store a time that is more than 2 ** 30 ticks away. */
const MAX_TICKS = 2 ** 29;
const MAX_NAME_LENGTH = 40;
const ABORTED = { error: 'EXECABORT Transaction discarded because of previous errors.' };

export function rawRedisServer({ server, lockKey, msPerTick, epoch, runScript }: RawRedisSettings): Actor {
  /** Runs `act` as one atomic step of a client. */
  const atomically = (
    memory: Memory,
    client: NodeId,
    watcher: NodeId,
    { wall: now }: LocalClock,
    act: (step: KeyspaceStep, connection: RedisConnection, watch: Watch) => RedisReply,
  ): Reaction<Memory> => {
    const { started } = memory;
    const date = epoch === null || started === null ? null : Math.floor(epoch + msPerTick * (now.$at - started.$at));
    const step = newStep({ server }, memory.keys, client, { now, msPerTick, maxTicks: MAX_TICKS, date });
    if (lockKey !== null) step.lock = { key: lockKey, fence: 0 };
    const watches = new Map(Object.entries(memory.watches));
    const noticeChanges = () => {
      for (const [who, watch] of watches) {
        if (watch !== 'changed' && watch.some((key) => step.changed.includes(key))) watches.set(who, 'changed');
      }
      step.changed.length = 0;
    };
    const connection: RedisConnection = {
      runScript,
      watch(keys) {
        const watch = watches.get(watcher) ?? [];
        if (watch !== 'changed') watches.set(watcher, [...new Set([...watch, ...keys])].sort());
      },
      unwatch: () => watches.delete(watcher),
    };

    for (const [key] of entriesOf(step.keys)) read(step, key);
    noticeChanges();
    const reply = act(step, connection, watches.get(watcher) ?? []);
    noticeChanges();
    const answer: Command = { do: 'send', to: client, name: shortened(withShortIds(wordsOf(reply))), body: { reply } };
    const state = { keys: sorted(Object.entries(step.keys)), watches: sorted([...watches]), started };
    return { state, commands: [...step.notes, answer] };
  };

  const serve = (memory: Memory, client: NodeId, request: RawRedisRequest, clock: LocalClock) => {
    const { calls, isTransaction, connection: watcher = client } = request;
    try {
      return atomically(memory, client, watcher, clock, (step, connection, watch) =>
        replyOf(isTransaction ? exec(step, calls, connection, watch) : runCommand(step, calls[0] ?? [], connection)),
      );
    } catch (thrown) {
      if (!(thrown instanceof Unsupported)) throw thrown;
      // The writes of the first attempt are dropped.
      return atomically(memory, client, watcher, clock, () => ({ unsupported: thrown.message }));
    }
  };

  return {
    on(state, input, clock) {
      const memory = (state as Memory | null) ?? {
        keys: EMPTY,
        watches: {},
        started: epoch === null ? null : clock.wall,
      };
      switch (input.kind) {
        case 'start': {
          // The date goes on after a restart.
          const started = (input.disk as Instant | null) ?? memory.started;
          return { state: { ...memory, started }, commands: started ? [{ do: 'save', disk: started }] : [] };
        }
        case 'message':
          return serve(memory, input.from, input.body as RawRedisRequest, clock);
        case 'closed': {
          const { [input.from]: _gone, ...watches } = memory.watches;
          return { state: { ...memory, watches }, commands: [] };
        }
        default:
          return { state: memory, commands: [] };
      }
    },
  };
}

/** A command that fails does not stop the others. */
function exec(
  step: KeyspaceStep,
  calls: RawRedisRequest['calls'],
  connection: RedisConnection,
  watch: Watch,
): RedisValue {
  if (calls.some((words) => nameOf(words) === 'watch')) throw new Unsupported('WATCH must come before MULTI.');
  const isQueued = calls.map(hasRightArity);
  connection.unwatch();
  if (isQueued.includes(false)) return ABORTED;
  return watch === 'changed' ? null : calls.map((words) => runCommand(step, words, connection));
}

function sorted<T>(entries: (readonly [string, T])[]): { readonly [key: string]: T } {
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

function wordsOf(reply: RedisReply): string {
  if (reply === null) return 'nil';
  if (typeof reply !== 'object') return reply === '' ? '""' : String(reply);
  if ('unsupported' in reply) return 'unsupported';
  return 'error' in reply ? reply.error : `[${reply.map(wordsOf).join(', ')}]`;
}

function shortened(name: string): string {
  return name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH - 1)}…` : name;
}
