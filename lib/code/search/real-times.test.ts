// Locks with the times and the processes that they have at work: no false “holds”, and no false alarm.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { answersFor } from '../answers.fixture.ts';
import { lock, release, renew, take } from '../locks.fixture.ts';
import { realTtl } from './program.ts';
import { answerOf, programOf, verdictsOf } from './search.fixture.ts';
import { questionOf } from './setup.ts';

const check = (_, source, claims) => expect(verdictsOf(programOf(source, realTtl), claims)).toBe(claims);
const owned = (owner) => ({ before: take.replace('id', owner), after: release.replace('id)', `${owner})`) });
const renewedAfter = (ms, call = renew) =>
  lock({
    before: `${take} const timer = setInterval(() => ${call}.catch(() => {}), ${ms});`,
    after: `clearInterval(timer); ${release}`,
  });

/** It clears a lock whose deadline has passed, and then asks again. */
const clearing = (clear) =>
  lock({
    ...owned('mine'),
    before: `const mine = Date.now() + 9000 + ':' + id;
    if (!(await redis.setnx(key, mine))) {
      const old = await redis.get(key);
      if (!old || parseInt(old) > Date.now()) return false;
      ${clear}
      if (!(await redis.setnx(key, mine))) return false;
    }`,
  });

describe('no false “holds”', () => {
  test('WATCH on a connection that requests share, which ctx.redis is not', () => {
    const before = `await redis.watch(key);
      if ((await redis.get(key)) || !(await redis.multi().set(key, id, 'PX', 9000).exec())) return false;`;
    const shared = `import Redis from 'ioredis'; const redis = new Redis();
      export async function withLock(key, fn) {
        const id = crypto.randomUUID(); ${before}
        try { return await fn(); } finally { ${release} }
      }`;
    const kindOf = (source) => answersFor(source, [{ guarantee: 'one-believer', trouble: 'none' }]).answers[0].kind;
    expect([shared, lock({ before })].map(kindOf)).toEqual(['violated', 'holds']);
  });

  test('two waiters that both clear a dead holder’s lock', () => {
    const program = programOf(clearing('await redis.del(key);'), realTtl);
    expect(answerOf(program, questionOf('crash', ['one-believer']), 400_000).kind).toBe('violated');
  });

  test('a loop that runs out after more tries than a search follows is a flaw', () => {
    const before = `for (let i = 0; i < 400 && !(await redis.set(key, id, 'PX', ttl, 'NX')); i++) await ctx.sleep(20);`;
    expect(programOf(lock({ before }), realTtl).lostPatience()).toMatchObject({ after: 8001 });
  });

  test.each([
    ['a host name as the owner', lock(owned('require("os").hostname()')), 'only-owner-releases-pause'],
    [
      'an owner that is made once for the process',
      lock({ head: 'const me = crypto.randomUUID();\n', ...owned('me') }),
      'one-believer+none only-owner-releases-pause only-owner-releases-longWork',
    ],
    [
      'an owner that the next request overwrites',
      lock({ head: 'let me;\n', ...owned('me'), before: `me = crypto.randomUUID(); ${owned('me').before}` }),
      'one-believer+none nobody-stuck-none',
    ],
    [
      'an error that counts as a grant',
      lock({ before: `try { ${take} } catch {}` }),
      'one-believer+none one-believer-loss',
    ],
    [
      'a DEL after an error',
      lock({ before: `try { ${take} } catch { await redis.del(key); return false; }` }),
      'only-owner-releases+pause only-owner-releases-loss',
    ],
    [
      'an expiry in a second command',
      lock({ before: 'if (!(await redis.setnx(key, id))) return false; await redis.pexpire(key, ttl);' }),
      'nobody-stuck+none nobody-stuck-loss',
    ],
    [
      'a loop that runs out and goes on without the lock',
      lock({
        before: `for (let i = 0; i < 20 && !(await redis.set(key, id, 'PX', ttl, 'NX')); i++) await ctx.sleep(500);`,
      }),
      'one-believer-none',
    ],
    ['a release of another key', lock({ after: 'await redis.del("lock:" + key);' }), 'nobody-stuck-none'],
    ['a release with another value', lock({ after: release.replace('id)', 'id + 1)') }), 'nobody-stuck-none'],
    [
      'seconds given as milliseconds',
      lock({ head: 'const LOCK_SECONDS = 300;\n', before: take.replace('ttl', 'LOCK_SECONDS') }),
      'one-believer-none',
    ],
    [
      'milliseconds given as seconds',
      lock({ head: 'const LOCK_MS = 60000;', before: take.replace("'PX', ttl", "'EX', LOCK_MS") }),
      'nobody-stuck-crash',
    ],
    ['a renewal at the end of the lease', renewedAfter('ttl'), 'one-believer-longWork'],
    ['a renewal that Redis refuses', renewedAfter(9000, 'redis.pexpire(key, "soon")'), 'one-believer-longWork'],
    [
      'a waiter that goes ahead behind the limit of a lease',
      lock({ before: `if (!(await redis.set(key, id, 'PX', ttl, 'NX'))) await ctx.sleep(15_000);` }),
      'one-believer+none one-believer-pause',
    ],
  ])('%s', check);
});

describe('no false alarm', () => {
  const takeOver = `if (!(await redis.eval("local at = tonumber(redis.call('get', KEYS[1]) or 0) if at + 8000 > tonumber(ARGV[1]) then return 0 end redis.call('set', KEYS[1], ARGV[1]) return 1", 1, key, now))) return false;`;
  test.each([
    [
      'the usual lock',
      lock(),
      'one-believer+loss nobody-stuck+loss one-believer~pause no-lost-update~delay one-believer~longWork',
    ],
    [
      'a sleep before the SET',
      lock({ before: `await ctx.sleep(5); ${take}` }),
      'one-believer~pause one-believer~longWork',
    ],
    ['a timer that only warns', renewedAfter(9000, 'redis.get(key)'), 'one-believer~longWork'],
    ['a renewal just in time', renewedAfter('ttl - 100'), 'one-believer+longWork one-believer~pause'],
    ['a renewal every 100 ms', renewedAfter(100), 'one-believer+longWork'],
    [
      'the time of the grant in the value',
      lock({ ...owned('now'), before: `const now = Date.now(); ${takeOver}` }),
      'nobody-stuck+crash one-believer~pause one-believer~longWork',
    ],
    [
      'a loop without a timer',
      lock({ before: `while (!(await redis.set(key, id, 'PX', ttl, 'NX')));` }),
      'nobody-stuck+crash',
    ],
    [
      'a client that loses a race of GETSETs',
      lock({
        before: `const end = Date.now() + ttl;
        if (!(await redis.setnx(key, end))) {
          const seen = await redis.get(key);
          if (!seen || seen >= Date.now() || (await redis.getset(key, end)) !== seen) return false;
        }`,
        after: 'if (Date.now() < end) await redis.del(key);',
      }),
      'only-owner-releases+loss only-owner-releases-pause',
    ],
    [
      'a waiter that clears just the lock that it has seen end',
      clearing(release.replace('id)', 'old)')),
      'only-owner-releases+crash only-owner-releases+pause',
    ],
    ['a lock that is left to expire', lock({ after: '' }), 'nobody-stuck+none'],
    [
      'a release by a shorter expiry',
      lock({ after: 'await redis.pexpire(key, 900);' }),
      'nobody-stuck+none one-believer~longWork',
    ],
    ['a lease of a day', lock({ before: take.replace("'PX', ttl", "'EX', 86400") }), 'nobody-stuck+crash'],
    [
      'one owner for a process whose requests take turns',
      `const me = crypto.randomUUID();\nlet last = Promise.resolve();\n${lock(owned('me')).replace('export async function withLock', 'async function inner')}
      export const withLock = (ctx, work) => (last = last.catch(() => {}).then(() => inner(ctx, work)));`,
      'one-believer+none only-owner-releases+longWork nobody-stuck+none',
    ],
  ])('%s', check);

  test('a lease of a minute that is renewed after 55 s outlasts long work', () => {
    const program = programOf(renewedAfter(55_000).replaceAll(/ttl(?=\)|, 'NX)/g, '60000'));
    expect(program.leases).toEqual([60_000]);
    expect(answerOf(program, { guarantees: ['one-believer'], faults: [], hold: 130_000 }).kind).toBe('holds');
  });
});

test.each([
  [
    'waits until a deadline',
    { before: `const end = Date.now() + 900; if (Date.now() > end) return false; ${take}` },
    true,
  ],
  [
    'has the time in a random owner',
    { ...owned('me'), before: `const me = Date.now() + crypto.randomUUID(); ${owned('me').before}` },
    true,
  ],
  ['has only the time as its owner', { ...owned('me'), before: `const me = Date.now(); ${owned('me').before}` }, false],
  [
    'compares its time with the holder’s',
    {
      before: `const at = await redis.get(key); if (at && Date.now() - at > ttl) await redis.del(key); ${owned('Date.now() + Math.random()').before}`,
      after: 'await redis.del(key);',
    },
    false,
  ],
])('code that %s gets the clock that it needs', (_, parts, isStopwatch) => {
  expect(programOf(lock(parts), realTtl).isStopwatch).toBe(isStopwatch);
});
