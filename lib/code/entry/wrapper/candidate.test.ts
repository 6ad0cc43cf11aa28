// @module-tag slow
import { describe, expect, test } from 'vitest';
import { around, behaviourOf, client, drop, fresh, refusalOf, take } from '../locks.fixture.ts';

describe('release gets what acquire has returned', () => {
  const random = 'crypto.randomUUID()';
  const pairOf = (value: string, result: string, parameters: string, token: string): string => `${client}
    export async function acquire(key) { const token = ${value}; return (${take}) && ${result}; }
    export async function release(key, ${parameters}) { const token = ${token}; ${drop}; }`;

  test.each([
    ['expectedOwnerText', random, 'token', 'expectedOwnerText'],
    ['expiry', 'Date.now() + 9000', 'token', 'expiry'],
    ['lockTime', 'Date.now()', '{ since: token }', 'lockTime'],
    ['lease', random, 'token', 'lease'],
    ['proof', random, "{ region: 'eu', zone: 'west', mark: token }", 'proof'],
    ['count', "await redis.incr('n')", 'token', 'count'],
  ])('as %s', (parameter, value, result, token) => {
    const { isRight, wrapper } = behaviourOf(pairOf(value, result, parameter, token));
    expect(isRight).toBe(true);
    expect(wrapper).not.toContain('ctx.ttl');
  });

  test('once, if it also takes a length of time', () => {
    expect(behaviourOf(pairOf(random, 'token', 'owner, timeoutMs', 'owner')).wrapper).toContain('lock, ctx.ttl)');
  });
});

const locked = `async function (...all) { const fn = () => inner.apply(this, all); ${around} }`;

test.each([
  [
    'changes its descriptor',
    `(key: string) => (a: object, b: string, c: any) => { const inner = c.value; c.value = ${locked}; }`,
  ],
  ['returns a descriptor', `(key) => (a, b, c) => { const inner = c.value; return { ...c, value: ${locked} }; }`],
  ['takes no arguments', `(a, key, c) => { const inner = c.value; c.value = ${locked}; }`],
  ['is of the standard kind', `(key) => (inner, context) => ${locked}`],
])('a decorator that %s is applied to the work', (_, decorator) => {
  const source = `${client} export const Exclusive = ${decorator};`;
  expect(behaviourOf(source)).toMatchObject({ entry: '@Exclusive', isRight: true });
});

describe('no wrapper is offered', () => {
  const grows = 'const all = []; for (;;) all.push(new Uint8Array(1e6));';
  const sourceOf = (step: string): string => `${client}
    export async function withLock(key, fn) { await redis.ping(); ${step} ${around} }
    export async function acquire(key) { ${fresh} return (${take}) && token; }
    export async function release(key, token) { ${drop}; }`;

  test.each([
    ['memory that grows', grows, /32 MB/],
    ['memory whose error is caught', `try { ${grows} } catch {}`, /32 MB/],
    ['memory in a call that nothing awaits', `(async () => { await null; ${grows} })();`, /32 MB/],
    ['endless calls', 'const again = () => again() + 1; again();', /calls itself/],
    [
      'endless calls whose error is caught',
      'const again = () => again() + 1; try { again(); } catch {}',
      /calls itself/,
    ],
    ['a loop that nothing awaits', '(async () => { await null; for (;;); })().catch(() => {});', /never ends/],
    ['too many timers', 'try { for (let i = 0; i < 99; i += 1) setTimeout(() => {}, 9); } catch {}', /more than 50/],
    ['too many random bytes', "try { require('crypto').randomBytes(1e7); } catch {}", /16 kB/],
  ])('for %s, which ends the check', (_, step, words) => {
    expect(refusalOf(sourceOf(step))).toMatchObject({ message: expect.stringMatching(words), wrapper: null });
  });

  test.each([
    ['an import that skips the lock', 'if (scope.holds(key)) return fn();'],
    ['a command that Redis lacks here', 'await redis.blpop(key, 1);'],
  ])('for %s', (_, step) => {
    const source = `${client} import { scope } from 'request-scope';
      export async function withLock(key, fn) { ${step} ${around} }`;
    expect(refusalOf(source).wrapper).toBeNull();
  });
});
