// Clients that need two locks: the deadlock of opposite orders, and the ways out of it.
import { describe, expect, test } from 'vitest';
import { outcomesIn, refusalOf, sentBy, storyOf, verdictOf } from '../questions.fixture.ts';

const DEADLOCK = /^violated: Deadlock: A has “\/?lock” and B has “\/?other”/;

test.each([
  '--lock mutex',
  '--lock redis --renew third',
  '--lock redis --ttl forever',
  '--lock semaphore --option holders=1 --renew third',
  '--lock zookeeper',
  '--lock etcd',
  '--lock consul',
  '--lock hazelcast',
  '--lock chubby',
  '--lock sql --option deadlockTimeout=forever',
])('%s deadlocks in opposite order, and not in the same order', (lock) => {
  expect(verdictOf(`${lock} --two-locks opposite-order --property nobody-stuck`)).toMatch(DEADLOCK);
  expect(verdictOf(`${lock} --two-locks same-order --property nobody-stuck`)).toBe('holds');
});

test('a client takes both locks in one session, and releases them in reverse order', () => {
  expect(sentBy('A', storyOf('--lock zookeeper --two-locks same-order --clients 1 --renew none'))).toEqual([
    'connect A1 30',
    'create /lock/A1- -e -s',
    'getChildren /lock',
    'create /other/A2- -e -s',
    'getChildren /other',
    'delete /other/A2-0000000000',
    'delete /lock/A1-0000000000',
  ]);
});

test('a client that gives up on its second lock releases the first', () => {
  const flags = '--lock redis --two-locks opposite-order --renew third --patience 10';
  const story = storyOf(flags);
  expect(outcomesIn(story)).toEqual({ A: 'held', B: 'held' });
  expect(story.leases.map(({ ended }) => ended)).toEqual(['released', 'released']);
  expect(verdictOf(`${flags} --property nobody-stuck`)).toBe('holds');
});

describe('leases that are not renewed', () => {
  const flags = '--lock redis --two-locks opposite-order';

  test('end the deadlock', () => {
    expect(verdictOf(`${flags} --property nobody-stuck`)).toBe('holds');
  });

  test('leave each client with a first lock that has expired, which a look at the clock shows', () => {
    expect(verdictOf(flags)).toMatch(/^violated: .* lease ended and A has not noticed/);
    expect(verdictOf(`${flags} --property no-lost-update --recheck no`)).toMatch(/^violated/);
    expect(verdictOf(`${flags} --property no-lost-update`)).toBe('holds');
  });
});

test.each(['for-update', 'advisory-transaction', 'advisory-session'])(
  'PostgreSQL ends a deadlock of %s locks by aborting one client',
  (rowLock) => {
    const flags = `--lock sql --two-locks opposite-order --option rowLock=${rowLock}`;
    expect(outcomesIn(storyOf(flags))).toEqual({ A: 'deadlock', B: 'done' });
    expect(verdictOf(`${flags} --property nobody-stuck`)).toBe('holds');
    expect(verdictOf(`${flags} --property no-lost-update`)).toBe('holds');
  },
);

test('PostgreSQL aborts no client that only waits for long', () => {
  expect(outcomesIn(storyOf('--lock sql --two-locks same-order --hold 50'))).toEqual({ A: 'done', B: 'done' });
});

test.each([
  ['spanner', 'takes one lock'],
  ['visibility-timeout', 'cannot take two'],
  ['idempotency-key', 'cannot take two'],
])('two locks are refused for %s', (lock, words) => {
  expect(refusalOf(`--lock ${lock} --two-locks same-order --property no-lost-update`)).toContain(words);
});
