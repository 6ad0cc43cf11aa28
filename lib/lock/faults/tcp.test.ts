// On a connection, TCP sends a lost packet again, so neither a loss nor a partition leaves a lock behind.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { backends } from '../backends/registry.ts';
import { outcomesIn, storyOf, verdictOf } from '../questions.fixture.ts';

const connected = Object.values(backends).filter(({ connections }) => connections);

describe.each([
  '--lock sql',
  '--lock sql --option timeout=forever',
  '--lock sql --option rowLock=advisory-session --option whenLocked=nowait',
  '--lock sql --option rowLock=advisory-transaction --option onTimeout=give-up',
  '--lock sql --option rowLock=lease-row --ttl forever',
  '--lock redis-replica --ttl forever',
])('%s', (lock) => {
  test.each(['loss:1', 'partition:1=5', 'partition:1=250', 'partition-in:1', 'partition-out:1'])(
    'is not stranded by %s',
    (fault) => {
      expect(verdictOf(`${lock} --fault ${fault} --property nobody-stuck --timing corners`)).toBe('holds');
    },
  );
});

test.each(connected.map(({ id }) => id))(
  'a client of %s finishes after a short partition without asking again',
  (id) => {
    const flags = `--lock ${id} --clients 1 --fault partition:1=5 --option timeout=20 --property no-lost-update`;
    const story = storyOf(flags, [[0, 'cut off A for 5 ms']]);
    expect(outcomesIn(story)).toEqual({ A: 'done' });
    expect(story.messages.filter(({ lostAt }) => lostAt !== null)).toEqual([]);
    expect(story.messages[0]?.deliveredAt).toBe(6);
  },
);

test('a heal lets the waiting messages through', () => {
  const flags = '--lock sql --clients 1 --fault partition:1=500 --fault heal:1 --option timeout=forever';
  const story = storyOf(flags, [
    [0, 'cut off A for 500 ms'],
    [0, 'heal the network'],
  ]);
  expect(story.messages[0]?.deliveredAt).toBe(1);
  expect(verdictOf('--lock sql --fault partition:1=200 --fault heal:1 --property nobody-stuck --timing corners')).toBe(
    'holds',
  );
});

test.each([
  '--lock redis --ttl forever --option onTimeout=give-up --property nobody-stuck',
  '--lock redlock --ttl forever --property nobody-stuck',
  '--lock zookeeper --patience 5 --property nobody-stuck',
  '--lock dynamodb --hold 80 --property one-believer',
])('an outage that ends before the timeout loses no message: %s', (flags) => {
  const asked = `${flags} --fault partition:1=2 --timing corners`;
  expect(verdictOf(`${asked} --option timeout=10`)).toBe('holds');
  expect(verdictOf(`${asked} --option timeout=3`)).toMatch(/^violated/);
});
