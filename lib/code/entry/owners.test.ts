// @module-tag slow
import { expect, test } from 'vitest';
import { firstVerdictOf } from '../verdicts.fixture.ts';
import { client, drop, take } from './locks.fixture.ts';

const pair = (parameter, owner, grant = take) => `${client}
export async function acquire(key, ${parameter}) { const token = ${owner}; return Boolean(${grant}); }
export async function release(key, ${parameter}) { const token = ${owner}; ${drop}; }`;
const around = (work) => `if (${take}) try { return await ${work}; } finally { ${drop}; }`;
const again = `"local v = redis.call('get', KEYS[1]) if v and v ~= ARGV[1] then return 0 end redis.call('set', KEYS[1], ARGV[1], 'PX', 9000) return 1"`;

test.each([
  ['a parameter', 'userId', pair('userId', 'userId')],
  ['a member', 'id', pair('user', 'user.id')],
  [
    'a constructor',
    'workerId',
    `${client} export class Mutex { constructor(workerId) { this.id = workerId; }
      async withLock(key, fn) { const token = this.id; ${around('fn()')} } }`,
  ],
  [
    'a decorator',
    'token',
    `${client} export function Locked(key, token) { return (target, name, descriptor) => { const method = descriptor.value;
      descriptor.value = async function () { ${around('method.call(this)')} }; }; }`,
  ],
])('the headline names an owner that comes from %s', (_, name, source) => {
  expect(firstVerdictOf(source).headline).toBe(`No bug found (if ${name} differs for each call)`);
});

test.each([
  ['a GET', `${take} || (await redis.get(key)) === token`],
  ['a script', `await redis.eval(${again}, 1, key, token)`],
])('a lock that lets the caller’s owner in again with %s is partly checked', (_, grant) => {
  expect(firstVerdictOf(pair('session', 'session', grant))).toMatchObject({
    kind: 'partly',
    headline: 'Partly checked: two calls with the same session both get the lock',
  });
});

test('an owner with a random default needs no condition', () => {
  const source = `${client} export async function withLock(key, fn, token = crypto.randomUUID()) { ${around('fn()')} }`;
  expect(firstVerdictOf(source).headline).toBe('No bug found');
});

const reenter = `${take} || (await redis.get(key)) === token`;
const orRandom = 'userId ?? crypto.randomUUID()';
const wrapping = (parameter, owner, grant = take) => `${client}
export async function withLock(key, fn, ${parameter}) { const token = ${owner};
  if (${grant}) try { return await fn(); } finally { ${drop}; } }`;

test.each([
  ['a parameter', wrapping('userId', orRandom, reenter)],
  ['an option', wrapping('{ userId } = {}', orRandom, reenter)],
  ['an option called session', wrapping('{ session } = {}', 'session || crypto.randomUUID()', reenter)],
  ['a parameter with a default', wrapping('userId = crypto.randomUUID()', 'userId', reenter)],
  [
    'a parameter of an acquire',
    `${client}
    export async function acquire(key, userId) { const token = ${orRandom}; return ${reenter} ? token : null; }
    export async function release(key, token) { ${drop}; }`,
  ],
])('a lock that lets an optional owner in again is partly checked: %s', (_, source) => {
  expect(firstVerdictOf(source).headline).toMatch(/^Partly checked: two calls with the same (userId|session) both get/);
});

test('the headline names an optional owner', () => {
  expect(firstVerdictOf(wrapping('userId', orRandom)).headline).toBe('No bug found (if userId differs for each call)');
});

test('an optional text beside a random part is no owner', () => {
  expect(firstVerdictOf(wrapping('userId', "(userId ?? '') + crypto.randomUUID()", reenter)).headline).toBe(
    'No bug found',
  );
});
