// Random commands as words, from two clients: right ones, wrong ones, transactions and scripts.
import * as fc from 'fast-check';

/** `{ unit }` stands for a lifetime that the test fills in. It is so long that it never ends. */
export type Word = string | { readonly unit: string; readonly rank: number };
export type Call = readonly Word[];
export type RawStep = { readonly client: 'A' | 'B' } & (
  | { readonly act: 'say'; readonly calls: readonly Call[]; readonly isTransaction: boolean }
  /** Gives the key a short lifetime, watches it, and waits until it has expired. */
  | { readonly act: 'outlast'; readonly key: string }
);

type Part = string | fc.Arbitrary<Word | Call>;
const one = (words: string) => fc.constantFrom(...words.split(' '));
const call = (...parts: Part[]): fc.Arbitrary<Call> =>
  fc.tuple(...parts.map((part) => (typeof part === 'string' ? one(part) : part))).map((words) => words.flat());
const some = (part: fc.Arbitrary<Word | Call>, maxLength: number) =>
  fc.array(part, { maxLength }).map((all) => all.flat());
const mostly = <T, U>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<U>) => fc.oneof({ weight: 4, arbitrary: usual }, rare);

const key = mostly(one('lock lock other'), one('__proto__ $at'));
const hash = mostly(one('__proto__'), key);
const value = one('A B 7 -1 07 é 9223372036854775807');
const field = one('A B __proto__');
const by = mostly(one('1 -1 5'), one('0 1.5 x +1 -9223372036854775808 9223372036854775808'));
const lifetime = (unit: string) =>
  mostly(fc.record({ unit: fc.constant(unit), rank: fc.integer({ min: 1, max: 3 }) }), one('0 -1 7.5 x'));
const units = ['EX', 'PX', 'EXAT', 'PXAT'];
const expiry = fc.oneof(...units.map((unit) => call(`${unit} ${unit.toLowerCase()}`, lifetime(unit))));

const plain = fc.oneof(
  {
    weight: 4,
    arbitrary: call(
      'SET set',
      key,
      value,
      some(mostly(fc.oneof(expiry, call('NX nx XX GET KEEPTTL')), call('PERSIST PX')), 3),
    ),
  },
  { weight: 2, arbitrary: call('SETNX GETSET', key, value) },
  call('SETEX', key, lifetime('EX'), value),
  call('PSETEX', key, lifetime('PX'), value),
  call('GETEX', key, some(mostly(expiry, call('PERSIST PERSIST NX')), 2)),
  { weight: 4, arbitrary: call('GET get GETDEL PERSIST INCR DECR HGETALL HLEN', key) },
  { weight: 2, arbitrary: call('MGET DEL UNLINK EXISTS', key, some(key, 2)) },
  ...['EXPIRE', 'PEXPIRE', 'EXPIREAT', 'PEXPIREAT'].map((name, at) =>
    call(name, key, lifetime(units[at]!), some(mostly(one('NX XX GT gt LT lt'), one('KEEPTTL')), 2)),
  ),
  call('MSET MSETNX MSETNX', key, value, some(mostly(call(key, value), key), 1)),
  call('INCRBY DECRBY', key, by),
  { weight: 2, arbitrary: call('HSET HSETNX HMSET', hash, field, value, mostly(fc.constant([]), some(field, 2))) },
  { weight: 2, arbitrary: call('HGET HEXISTS HDEL HMGET', hash, field, mostly(fc.constant([]), some(field, 1))) },
  call('HINCRBY', hash, field, by),
  call('PING PUBLISH UNWATCH GET SET EXPIRE HSET DEL EVAL', some(key, 2)),
);

const reentrant = `
  if redis.call('exists', KEYS[1]) == 0 or redis.call('hexists', KEYS[1], ARGV[1]) == 1 then
    redis.call('hincrby', KEYS[1], ARGV[1], 1)
    return redis.call('pexpire', KEYS[1], ARGV[2])
  end`;
const release = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
const relay = fc.constantFrom(
  'return redis.call(unpack(ARGV))',
  'local reply = redis.pcall(unpack(ARGV)) return {type(reply), reply}',
);
const command = fc.oneof(
  { weight: 12, arbitrary: plain },
  { weight: 2, arbitrary: call('TTL PTTL', key) },
  { weight: 2, arbitrary: call('EVAL', relay, '0', plain) },
  call('EVAL eval', fc.constantFrom(reentrant, release), mostly(one('1'), one('-1 9 x')), key, value, lifetime('PX')),
);

const client = fc.constantFrom('A', 'B');
const say = (calls: fc.Arbitrary<readonly Call[]>, isTransaction: boolean): fc.Arbitrary<RawStep> =>
  fc.record({ act: fc.constant('say'), client, calls, isTransaction: fc.constant(isTransaction) });

export const rawScripts = fc.array(
  fc.oneof(
    { weight: 60, arbitrary: say(fc.tuple(command), false) },
    { weight: 12, arbitrary: say(fc.tuple(call('WATCH', key, some(key, 1))), false) },
    { weight: 16, arbitrary: say(fc.array(command, { maxLength: 3 }), true) },
    fc.record({ act: fc.constant('outlast'), client, key }) as fc.Arbitrary<RawStep>,
  ),
  { minLength: 1, maxLength: 40, size: 'max' },
);
