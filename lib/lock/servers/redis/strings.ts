// The commands for keys that hold a string. `SET … IFEQ` and DELEX are those of Redis 8.4.
import { isUnit, msUntil, persist, type Unit, writeFor } from './expiry.ts';
import { hasExpiry, type KeyspaceStep, NO_EXPIRY, read, remove, write } from './keyspace.ts';
import {
  integerOf,
  OK,
  type RedisValue,
  Refusal,
  SYNTAX,
  sumOf,
  Unsupported,
  WRONG_TYPE,
  wrongArity,
} from './replies.ts';

export function get(step: KeyspaceStep, key: string): string | null {
  const value = read(step, key)?.value ?? null;
  if (value !== null && typeof value !== 'string') throw new Refusal(WRONG_TYPE);
  return value;
}

export function mget(step: KeyspaceStep, keys: readonly string[]): (string | null)[] {
  return keys.map((key) => read(step, key)?.value).map((value) => (typeof value === 'string' ? value : null));
}

/** SET, and the commands that are short for one of its forms. */
export function set(
  step: KeyspaceStep,
  key: string,
  value: string,
  words: readonly string[],
  command = 'set',
): RedisValue {
  const { condition, expected, lifetime, amount, returnsOld } = optionsOf(words, 'SET');
  const ms = isUnit(lifetime) ? msUntil(step.time, command, lifetime, amount) : null;
  const old = read(step, key);
  const before = returnsOld || condition === 'IFEQ' ? get(step, key) : null;
  const isRefused = condition === 'IFEQ' ? before !== expected : condition === (old ? 'NX' : 'XX');
  if (isRefused) return returnsOld ? before : null;
  // If the key has no expiry and the clients read the date, then the lock's deadline is in its value. A client that
  // overwrites such a lock has found it expired.
  const takesOver = returnsOld || (step.time.date !== null && old !== undefined && !hasExpiry(old));
  if (ms === null) write(step, key, value, lifetime === 'KEEPTTL' ? undefined : NO_EXPIRY, takesOver);
  else writeFor(step, key, value, ms, takesOver);
  return returnsOld ? before : OK;
}

/** Says whether it has set the keys. MSETNX sets none if one exists. */
export function mset(step: KeyspaceStep, command: 'mset' | 'msetnx', pairs: readonly string[]): boolean {
  if (pairs.length % 2 === 1) throw new Refusal(wrongArity(command));
  if (command === 'msetnx' && pairs.some((key, at) => at % 2 === 0 && read(step, key))) return false;
  for (let at = 0; at < pairs.length; at += 2) set(step, pairs[at]!, pairs[at + 1]!, []);
  return true;
}

export function getex(step: KeyspaceStep, key: string, words: readonly string[]): RedisValue {
  const { lifetime, amount } = optionsOf(words, 'GETEX');
  const value = get(step, key);
  if (value === null) return null;
  if (isUnit(lifetime)) writeFor(step, key, value, msUntil(step.time, 'getex', lifetime, amount));
  else if (lifetime === 'PERSIST') persist(step, key);
  return value;
}

export function getdel(step: KeyspaceStep, key: string): RedisValue {
  const value = get(step, key);
  remove(step, key);
  return value;
}

export function del(step: KeyspaceStep, keys: readonly string[]): number {
  return keys.filter((key) => remove(step, key)).length;
}

export function delex(step: KeyspaceStep, key: string, words: readonly string[]): number {
  if (words.length === 0) return del(step, [key]);
  if (words.length !== 2 || words[0]!.toUpperCase() !== 'IFEQ') {
    throw new Unsupported('This Redis supports DELEX only with IFEQ and a value.');
  }
  const value = read(step, key)?.value;
  if (typeof value === 'object') throw new Refusal('ERR Key should be of string type if conditions are specified');
  return value === words[1] ? del(step, [key]) : 0;
}

/** The expiry does not change. */
export function increment(step: KeyspaceStep, key: string, by: bigint): number {
  const sum = sumOf(integerOf(get(step, key) ?? '0'), by);
  write(step, key, String(sum));
  return Number(sum);
}

type Options = {
  condition: '' | 'NX' | 'XX' | 'IFEQ';
  expected: string;
  lifetime: '' | Unit | 'KEEPTTL' | 'PERSIST';
  amount: string;
  returnsOld: boolean;
};

/** An option may be repeated, but there can be only one kind of condition and one kind of lifetime. */
function optionsOf(words: readonly string[], command: 'SET' | 'GETEX'): Options {
  const options: Options = { condition: '', expected: '', lifetime: '', amount: '', returnsOld: false };
  const isSet = command === 'SET';
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    const { condition, lifetime } = options;
    if (isSet && /^IF(NE|DEQ|DNE)$/.test(word)) throw new Unsupported(`This Redis does not support SET with ${word}.`);
    if (isSet && word === 'GET') options.returnsOld = true;
    else if (isSet && (word === 'NX' || word === 'XX' || word === 'IFEQ')) options.condition = word;
    else if (isUnit(word) || word === (isSet ? 'KEEPTTL' : 'PERSIST')) options.lifetime = word as Options['lifetime'];
    else throw new Refusal(SYNTAX);
    if ((condition && condition !== options.condition) || (lifetime && lifetime !== options.lifetime)) {
      throw new Refusal(SYNTAX);
    }
    if (word !== 'IFEQ' && !isUnit(word)) continue;
    at += 1;
    if (at === words.length) throw new Refusal(SYNTAX);
    options[word === 'IFEQ' ? 'expected' : 'amount'] = words[at]!;
  }
  return options;
}
