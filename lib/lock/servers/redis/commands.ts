// Runs a command that is given as words, as a client sends it. Source: redis.io, "Commands". A test compares the
// answers with those of a real server (e2e/conformance/redis/raw-commands.test.ts).
import { dateOf, expire, persist, timeToLive } from './expiry.ts';
import { fieldsOf, hdel, hincrby, hmget, hset } from './hashes.ts';
import { type KeyspaceStep, read } from './keyspace.ts';
import {
  fits64Bits,
  integerOf,
  OK,
  orError,
  type RedisValue,
  Refusal,
  type RunScript,
  Unsupported,
  wrongArity,
} from './replies.ts';
import { del, delex, get, getdel, getex, increment, mget, mset, set } from './strings.ts';

/** What a command can reach besides the keys. */
export type RedisConnection = {
  readonly runScript: RunScript;
  watch(keys: readonly string[]): void;
  unwatch(): void;
};

/** The arity says how many arguments there really are. */
type Args = readonly [string, string, string, ...string[]];
/** `arity` counts the name too. As in Redis, a negative one is a minimum. */
type Definition = readonly [
  arity: number,
  run: (step: KeyspaceStep, args: Args, connection: RedisConnection) => RedisValue,
];

const COMMANDS = new Map<string, Definition>(
  Object.entries<Definition>({
    set: [-3, (step, [key, value, ...options]) => set(step, key, value, options)],
    setnx: [3, (step, [key, value]) => (set(step, key, value, ['NX']) ? 1 : 0)],
    setex: [4, (step, [key, seconds, value]) => set(step, key, value, ['EX', seconds], 'setex')],
    psetex: [4, (step, [key, ms, value]) => set(step, key, value, ['PX', ms], 'psetex')],
    getset: [3, (step, [key, value]) => set(step, key, value, ['GET'])],
    get: [2, (step, [key]) => get(step, key)],
    mget: [-2, mget],
    mset: [-3, (step, pairs) => thenOk(mset(step, 'mset', pairs))],
    msetnx: [-3, (step, pairs) => Number(mset(step, 'msetnx', pairs))],
    getdel: [2, (step, [key]) => getdel(step, key)],
    getex: [-2, (step, [key, ...options]) => getex(step, key, options)],
    del: [-2, del],
    unlink: [-2, del],
    delex: [-2, (step, [key, ...options]) => delex(step, key, options)],
    exists: [-2, (step, keys) => keys.filter((key) => read(step, key)).length],
    expire: [-3, (step, args) => expire(step, 'expire', 'EX', args)],
    pexpire: [-3, (step, args) => expire(step, 'pexpire', 'PX', args)],
    expireat: [-3, (step, args) => expire(step, 'expireat', 'EXAT', args)],
    pexpireat: [-3, (step, args) => expire(step, 'pexpireat', 'PXAT', args)],
    persist: [2, (step, [key]) => persist(step, key)],
    ttl: [2, (step, [key]) => timeToLive(step, key, 1000)],
    pttl: [2, (step, [key]) => timeToLive(step, key)],
    incr: [2, (step, [key]) => increment(step, key, 1n)],
    decr: [2, (step, [key]) => increment(step, key, -1n)],
    incrby: [3, (step, [key, by]) => increment(step, key, integerOf(by))],
    decrby: [3, (step, [key, by]) => increment(step, key, negated(integerOf(by)))],
    hset: [-4, (step, [key, ...pairs]) => hset(step, key, pairs)],
    hmset: [-4, (step, [key, ...pairs]) => thenOk(hset(step, key, pairs, 'hmset'))],
    hsetnx: [4, (step, [key, field, value]) => (fieldsOf(step, key).has(field) ? 0 : hset(step, key, [field, value]))],
    hget: [3, (step, [key, field]) => fieldsOf(step, key).get(field) ?? null],
    hmget: [-3, (step, [key, ...fields]) => hmget(step, key, fields)],
    hgetall: [2, (step, [key]) => [...fieldsOf(step, key)].flat()],
    hexists: [3, (step, [key, field]) => Number(fieldsOf(step, key).has(field))],
    hincrby: [4, (step, [key, field, by]) => hincrby(step, key, field, by)],
    hdel: [-3, (step, [key, ...fields]) => hdel(step, key, fields)],
    hlen: [2, (step, [key]) => fieldsOf(step, key).size],
    // No message reaches a client. It gets the number of channels, as if they were its only ones.
    subscribe: [-2, (_, channels) => new Set(channels).size],
    psubscribe: [-2, (_, patterns) => new Set(patterns).size],
    unsubscribe: [-1, () => 0],
    punsubscribe: [-1, () => 0],
    publish: [3, () => 0],
    ping: [-1, (_, args) => (args.length > 1 ? { error: wrongArity('ping') } : (args[0] ?? { ok: 'PONG' }))],
    time: [1, ({ time }) => [String(Math.floor(dateOf(time) / 1000)), String((dateOf(time) % 1000) * 1000)]],
    watch: [-2, (_, keys, connection) => thenOk(connection.watch(keys))],
    unwatch: [1, (_, __, connection) => thenOk(connection.unwatch())],
    eval: [-3, evaluate],
    // A cache of scripts would multiply the states. So a client sends the text of any script that it has loaded.
    evalsha: [-3, () => ({ error: 'NOSCRIPT No matching script. Please use EVAL.' })],
    script: [-2, script],
  }),
);

export function runCommand(step: KeyspaceStep, words: readonly string[], connection: RedisConnection): RedisValue {
  if (!hasRightArity(words)) return { error: wrongArity(nameOf(words)) };
  const [, run] = definitionOf(words);
  return orError(() => run(step, words.slice(1) as unknown as Args, connection));
}

/** The only mistake that Redis finds while it queues a command for EXEC. */
export function hasRightArity(words: readonly string[]): boolean {
  const [arity] = definitionOf(words);
  return arity < 0 ? words.length >= -arity : words.length === arity;
}

export function nameOf([name = '']: readonly string[]): string {
  return name.toLowerCase();
}

function definitionOf(words: readonly string[]): Definition {
  const definition = COMMANDS.get(nameOf(words));
  if (definition) return definition;
  throw new Unsupported(`This Redis does not support the command ${nameOf(words).toUpperCase().slice(0, 40) || '""'}.`);
}

function evaluate(step: KeyspaceStep, [source, count, ...rest]: Args, connection: RedisConnection): RedisValue {
  const keys = Number(integerOf(count));
  if (keys > rest.length) throw new Refusal("ERR Number of keys can't be greater than number of args");
  if (keys < 0) throw new Refusal("ERR Number of keys can't be negative");
  const result = connection.runScript(source, rest.slice(0, keys), rest.slice(keys), (words) => {
    if (!hasRightArity(words)) return { error: 'ERR Wrong number of args calling Redis command from script' };
    const isForbidden = /^((un)?watch|eval(sha)?|script|p?(un)?subscribe)$/.test(nameOf(words));
    return isForbidden
      ? { error: 'ERR This Redis command is not allowed from script' }
      : runCommand(step, words, connection);
  });
  if (typeof result === 'object' && result !== null && 'unsupported' in result)
    throw new Unsupported(result.unsupported);
  return result;
}

function script(step: KeyspaceStep, [what, ...rest]: Args, connection: RedisConnection): RedisValue {
  const name = what.toUpperCase();
  if (name === 'EXISTS') return rest.map(() => 0);
  if (name === 'FLUSH') return OK;
  if (name !== 'LOAD') throw new Unsupported(`This Redis does not support the command SCRIPT ${name.slice(0, 40)}.`);
  if (rest.length !== 1) throw new Refusal(wrongArity('script|load'));
  return evaluate(step, ['return redis.sha1hex(ARGV[1])', '0', rest[0]], connection);
}

function negated(integer: bigint): bigint {
  if (!fits64Bits(-integer)) throw new Refusal('ERR decrement would overflow');
  return -integer;
}

function thenOk(_done: unknown): RedisValue {
  return OK;
}

/** `name` is in lower case. */
export const isRedisCommand = (name: string): boolean => COMMANDS.has(name);
