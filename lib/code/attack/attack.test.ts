import { describe, expect, test } from 'vitest';
import { layoutFaults } from '#lib/story/story.fixture.ts';
import { nodeInterpreter, outcomeOf } from '../interpreter.fixture.ts';
import { getThenDelete, lock, release, renew, take } from '../locks.fixture.ts';
import { attack } from './attack.ts';

const interpreter = await nodeInterpreter();
const goalsOf = (...texts) => texts.map((text) => ({ guarantee: text.split(' ')[0], trouble: text.split(' ')[1] }));
const attacked = (source, ...goals) => outcomeOf(interpreter, source, goalsOf(...goals));
const runOf = (source, goal) => attacked(source, goal).findings[0].run;
const withHeartbeat = (call) =>
  lock({
    before: `${take} const timer = setInterval(() => ${call}, ttl / 3);`,
    after: `clearInterval(timer); ${release}`,
  });
const told = ({ frames }) =>
  frames.map(({ words, cursors }) => `${cursors.map(({ line }) => line ?? '-').join(' ')} ${words}`);

describe('a run points at the code', { tags: 'slow' }, () => {
  test('for a pause', () => {
    expect(told(runOf(getThenDelete, 'only-owner-releases pause'))).toMatchInlineSnapshot(`
      [
        "3 - A runs SET and gets OK. A has the lock.",
        "5 - A starts its work.",
        "7 - A runs GET and gets “A”.",
        "7 - A pauses here, between GET and DEL, for 35 s.",
        "7 - A’s lease runs out.",
        "7 3 B runs SET and gets OK. B has the lock.",
        "7 5 B starts its work.",
        "7 5 A wakes up and goes on. It has not noticed the pause.",
        "8 5 A runs DEL and gets 1. That deletes B’s lock.",
        "8 5 A has deleted the lock that B holds.",
      ]
    `);
  });

  test('for a crash, whose next command never comes', () => {
    const source = lock({
      before: 'if (!(await redis.setnx(key, id))) return false;\n  await redis.pexpire(key, ttl);',
    });
    const { frames, words } = runOf(source, 'nobody-stuck crash');
    expect(frames.find(({ cursors }) => cursors[0].state === 'crashed')).toMatchObject({
      words: 'A crashes here, between SETNX and PEXPIRE.',
      cursors: [{ who: 'A', line: 3 }, { who: 'B' }],
    });
    expect(words).toBe('A is dead, and its lock never expires.');
  });

  test.each([
    [
      lock({ before: 'if (await redis.get(key)) return false; await redis.set(key, id);' }),
      'no-lost-update none',
      'write is lost',
    ],
    [getThenDelete, 'only-owner-releases delay', 'arrives late'],
    [lock(), 'one-believer delay', 'both are working'],
    [lock(), 'one-believer longWork', 'expires'],
    [lock({ work: 'await work(Date.now());' }), 'rising-tokens clockJump', 'clock jumps'],
    [lock({ work: 'await work(await redis.incr("n"));' }), 'rising-tokens pause', 'token 2'],
  ])('and its picture is clean and grows to the ending: %#', (source, goal, label) => {
    const { story, frames } = runOf(source, goal);
    const shares = frames.map(({ until }) => until);
    expect(layoutFaults(story)).toEqual([]);
    expect(story.labels.map(({ text }) => text).join()).toContain(label);
    expect([story.ending.isBroken, shares, shares.at(-1)]).toEqual([true, shares.toSorted((a, b) => a - b), 1]);
  });
});

test('the first goal that is violated is the answer, also if a later one breaks sooner', { tags: 'slow' }, () => {
  const { findings } = attacked(getThenDelete, 'one-believer none', 'only-owner-releases pause', 'one-believer pause');
  expect(findings.map(({ kind }) => kind)).toEqual(['holds', 'violated']);
});

test('“holds” states its bounds', { tags: 'slow' }, () => {
  expect(attacked(lock(), 'nobody-stuck crash').bounds).toMatchInlineSnapshot(`
    [
      "Searched 2 clients with messages of 1 ms to 2 ms, and 3 clients with messages of 1 ms (earliest and latest times only), and 2 requests in one process: 1 crash.",
      "The lease is 30 s. A client may start whenever another is active. Its work is a read, 5 s and a write.",
      "A client that calls again every 10 s to 20 s counts as stuck after 121 s.",
      "Not searched: more clients or faults, a client library that sends a failed command again, and a Redis that fails.",
    ]
  `);
});

test.each([
  ['never works', lock({ work: '' }), /never calls work/],
  ['never gets the lock', lock({ before: take.replace('NX', 'XX') }), /never calls work/],
  ['takes no lock', lock({ before: '', after: '' }), /without taking a lock/],
  ['never releases', lock({ after: '' }), /not released/],
  ['works twice', lock({ work: 'await work(); await work();' }), /done twice/],
  ['lets only one client work', lock({ before: `if (id !== 'A') return false; ${take}` }), /never gets to work/],
  ['claims to have worked', lock({ before: take.replace('false', 'true') }), /without having done the work/],
  ['releases only after success', lock({ work: `await work(); ${release}`, after: '' }), /If the work throws/],
  ['leaves a timer running', lock({ before: `${take} setInterval(() => ${renew}, 9000);` }), /goes on forever/],
  ['renews in seconds', withHeartbeat(renew.replace('pexpire', 'expire')), /far longer/],
  [
    'lets its counter expire',
    lock({ work: 'const token = await redis.incr("n"); await redis.expire("n", 600); await work(token);' }),
    /quiet time/,
  ],
  ['uses an unknown command', lock({ before: 'await redis.zadd(key, 1, id);' }), /ZADD/],
])('a program that %s does not pass', { tags: 'slow' }, (_, source, words) => {
  expect(attacked(source, 'only-owner-releases none')).toMatchObject({
    kind: 'rejected',
    words: expect.stringMatching(words),
  });
});

test.each([
  ['a renewal without an owner check', withHeartbeat('redis.pexpire(key, ttl)')],
  [
    'a renewal that checks first',
    withHeartbeat('redis.get(key).then((holder) => holder === id && redis.pexpire(key, ttl))'),
  ],
  [
    'a release that shortens the lease',
    lock({ after: 'if ((await redis.get(key)) === id) await redis.pexpire(key, 1);' }),
  ],
])('%s can change another client’s expiry', { tags: 'slow' }, (_, source) => {
  const { words, story } = runOf(source, 'only-owner-renews pause');
  expect([words, layoutFaults(story)]).toEqual(['A has changed the expiry of the lock that B holds.', []]);
});

test('a waiter may give an expiry to a lock that has none', { tags: 'slow' }, () => {
  const before = `if (!(await redis.setnx(key, id))) return redis.pexpire(key, ttl, 'NX').then(() => false);
  await redis.pexpire(key, ttl);`;
  expect(attacked(lock({ before }), 'only-owner-renews none').findings).toMatchObject([{ kind: 'holds' }]);
});

test('a run says that the code has not waited for its lock', () => {
  const { frames } = runOf(lock({ before: take.replace('await', '') }), 'one-believer none');
  expect(frames[0]).toMatchObject({
    words: 'A starts its work, before Redis has answered its SET.',
    cursors: [{ line: 3 }, {}],
  });
});

test('a goal about tokens is not met by having none', () => {
  expect(attacked(lock(), 'rising-tokens none')).toMatchObject({ kind: 'rejected', line: 5 });
});

test('an attack reports its progress, and can be left', { tags: 'slow' }, () => {
  const steps = attack(interpreter, { source: lock() });
  const first = steps.next().value;
  const second = steps.next().value;
  expect(second.states).toBeGreaterThan(first.states);
  expect(second.done).toBeGreaterThanOrEqual(first.done);
  expect(steps.return(null).done).toBe(true);
});
