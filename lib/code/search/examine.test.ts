// @module-tag slow
import { describe, expect, test } from 'vitest';
import { getThenDelete, lock, release, renew, take } from '../locks.fixture.ts';
import { examine } from './examine.ts';
import { answerOf, programOf, verdictsOf } from './search.fixture.ts';
import { questionOf, setupOf } from './setup.ts';
import { usualStages } from './stages.ts';

const blind = 'await redis.del(key);';
const heartbeat = (call) => `${take} const timer = setInterval(() => ${call}, ttl / 3);`;

test.each([
  [
    'the usual lock',
    lock(),
    'one-believer+none nobody-stuck+crash only-owner-releases+delay one-believer-pause no-lost-update-longWork',
  ],
  ['GET, then DEL', getThenDelete, 'only-owner-releases+crash only-owner-releases-pause only-owner-releases-delay'],
  [
    'WATCH after GET',
    lock({
      after: 'if ((await redis.get(key)) === id) { await redis.watch(key); await redis.multi().del(key).exec(); }',
    }),
    'only-owner-releases-pause',
  ],
  [
    'WATCH before GET',
    lock({ after: 'await redis.watch(key); if ((await redis.get(key)) === id) await redis.multi().del(key).exec();' }),
    'only-owner-releases+pause',
  ],
  [
    'a look at the clock, then DEL',
    lock({ before: `const end = ctx.now() + ttl - 5; ${take}`, after: `if (ctx.now() < end) ${blind}` }),
    'only-owner-releases+none only-owner-releases-pause',
  ],
  [
    'two commands without await between them',
    lock({
      before:
        'const [won] = await Promise.all([redis.setnx(key, id), redis.pexpire(key, ttl, "NX")]); if (!won) return false;',
    }),
    'one-believer+none nobody-stuck+crash',
  ],
  [
    'a counter as the lock',
    lock({ before: 'if ((await redis.incr(key)) > 1) return false; await redis.pexpire(key, ttl);', after: blind }),
    'one-believer+crash nobody-stuck-crash',
  ],
  [
    'seconds in place of milliseconds',
    lock({ before: take.replace('PX', 'EX') }),
    'one-believer+none nobody-stuck-crash',
  ],
  [
    'a lease that is rounded down to 0',
    lock({
      before: 'if (!(await redis.setnx(key, id))) return false; await redis.expire(key, Math.floor(ttl / 1000));',
    }),
    'one-believer-none',
  ],
  [
    'a timeout that leaves the work running',
    lock({ work: 'await Promise.race([work(), ctx.sleep(ttl - 10)]);' }),
    'one-believer+none one-believer-delay',
  ],
  [
    'a timeout that leaves the key behind',
    lock({ before: 'if (!(await Promise.race([redis.setnx(key, id), ctx.sleep(10)]))) return false;' }),
    'nobody-stuck+none nobody-stuck-delay',
  ],
  [
    'a loop that waits forever',
    lock({ before: 'while (!(await redis.setnx(key, id))) await ctx.sleep(2);' }),
    'one-believer+pause nobody-stuck-crash',
  ],
  [
    'renewal',
    lock({ before: heartbeat(renew), after: `clearInterval(timer); ${release}` }),
    'one-believer+longWork only-owner-releases+pause',
  ],
  [
    'a waiter that goes ahead after a second',
    lock({
      before: `for (let i = 0; i < 10 && !(await redis.set(key, id, 'PX', 30000, 'NX')); i++) await ctx.sleep(100);`,
    }),
    'one-believer-none',
  ],
  [
    'a lock that gives up if Redis takes a second',
    lock({
      before: `const start = Date.now(); ${take.replace('ttl', '30000')} if (Date.now() - start > 1000) return false;`,
      after: blind,
    }),
    'one-believer+none nobody-stuck+crash only-owner-releases-pause',
  ],
  ['one renewal', lock({ before: `${take} setTimeout(() => ${renew}, ttl - 5);` }), 'one-believer-longWork'],
  [
    'renewal without an owner check',
    lock({ before: heartbeat('redis.set(key, id, "PX", ttl, "XX")'), after: `clearInterval(timer); ${release}` }),
    'only-owner-releases-pause',
  ],
  [
    'a token after the grant',
    lock({ work: 'await work(await redis.incr("fence"));' }),
    'rising-tokens+none rising-tokens-pause no-lost-update+pause',
  ],
  ['the time as the token', lock({ work: 'await work(Date.now());' }), 'rising-tokens+none rising-tokens-clockJump'],
  ['one token for all', lock({ work: 'await work(1);' }), 'rising-tokens-none no-lost-update-pause'],
  [
    'a flag that a failed call leaves set',
    lock({ head: 'let isBusy = false;\n', before: `if (isBusy) return false; isBusy = true; ${take}` }),
    'nobody-stuck-none',
  ],
])('%s', (_, source, claims) => {
  expect(verdictsOf(programOf(source), claims).replaceAll('~', '-')).toBe(claims);
});

test('a pause of the wrong length misses what the usual lengths find', () => {
  const program = programOf(getThenDelete);
  const question = questionOf('pause', ['only-owner-releases']);
  const withPause = (lasts) => answerOf(program, { ...question, faults: [{ kind: 'pause', atMost: 1, lasts }] }).kind;
  expect([withPause(5), answerOf(program, question).kind]).toEqual(['holds', 'violated']);
});

test('the lengths of faults come from the code’s own times', () => {
  const lengths = (source) => {
    const { faults, msPerTick } = setupOf(programOf(source), questionOf('pause', ['one-believer']), {
      clients: 2,
      network: [1, 1],
    });
    return faults[0].lasts.map((ticks) => ticks * msPerTick).sort((a, b) => a - b);
  };
  expect(lengths(lock())).toEqual([5, 25, 35, 45, 65]);
  expect(lengths(lock({ work: 'await Promise.race([work(), ctx.sleep(20)]);' }))).toContain(15);
  expect(lengths(lock({ before: take.replace('ttl', '600_000') }))).toContain(700_000);
});

test('waiters that delete an old deadline need three clients to break', () => {
  const before = `if (!(await redis.setnx(key, ctx.now() + ttl))) {
    if (!(Number((await redis.get(key)) ?? Infinity) < ctx.now())) return false;
    await redis.del(key);
    if (!(await redis.setnx(key, ctx.now() + ttl))) return false;
  }`;
  const { kind, sizes, searched } = answerOf(
    programOf(lock({ before, after: blind })),
    questionOf('crash', ['one-believer']),
    1e6,
  );
  expect([kind, sizes[0].clients, Object.keys(searched.setup.starts)]).toEqual(['violated', 2, ['A', 'B', 'C']]);
});

test('a waiter that loses patience is found with timers that are on time', () => {
  const before = `for (let i = 0; !(await redis.set(key, id, 'PX', ttl, 'NX')); i++) await (i < 6 ? ctx.sleep(1) : redis.del(key));`;
  const { kind, searched } = answerOf(
    programOf(lock({ before })),
    questionOf('pause', ['only-owner-releases']),
    0,
    1e6,
  );
  expect([kind, searched.setup.minBackOff]).toEqual(['violated', 1]);
});

test('a heartbeat that is never stopped still has a verdict', () => {
  const program = programOf(lock({ before: heartbeat('redis.pexpire(key, ttl)') }));
  expect(answerOf(program, questionOf('none', ['one-believer'])).kind).toBe('holds');
});

test('a search that is cut short is unknown', () => {
  const steps = examine(programOf(lock()), [questionOf('pause', ['only-owner-releases'])], {
    stages: usualStages(0, 0),
    maxStates: 500,
    timing: 'every-ms',
  });
  expect([...steps].at(-1).answers).toMatchObject([{ kind: 'unknown', sizes: [] }]);
});

describe('a program of unknown origin', () => {
  test.each([
    ['uses ctx.ttl', take, 30],
    ['has a fixed lease', take.replace('ttl', '9000'), 9000],
    ['counts in seconds', take.replace("'PX', ttl", "'EX', Math.floor(ttl / 1000)"), 30_000],
    ['takes a second off', take.replace('ttl', 'ttl - 1000'), 30_000],
  ])('that %s gets a ttl that suits it', (_, before, ttl) => {
    expect(programOf(lock({ before })).runner.ttl).toBe(ttl);
  });

  test('may name its key itself', () => {
    const source = lock({ before: `await redis.incr('calls'); await redis.psetex(id, 99, 1); ${take}` }).replaceAll(
      /(?<=[(,] ?)key\b(?!, id, ttl })/g,
      '"locks:" + key',
    );
    expect(programOf(source).lockKey).toBe('locks:lock');
  });
});
