// A server takes the lock from its holder: it evicts the key, or an operator breaks the lock by hand.
import { describe, expect, test } from 'vitest';
import { compile, start } from '../experiment/system.ts';
import { outcomesIn, refusalOf, scenarioFor, storyOf, verdictOf } from '../questions.fixture.ts';
import { moves } from '../run/step.ts';

const BREAK = 'break the lock by hand';

describe('an eviction', () => {
  test.each(['redis', 'redis-replica', 'semaphore --clients 3'])('lets one client too many into %s', (lock) => {
    expect(verdictOf(`--lock ${lock} --fault evict:1`)).toMatch(/^violated: .*: a server evicted the lock/);
  });

  test('leaves the counter, so that fencing still works', () => {
    const flags = '--lock redis --fault evict:1 --option retry=2-2 --property no-lost-update';
    expect(verdictOf(flags)).toMatch(/^violated/);
    expect(verdictOf(`${flags} --fence reads-and-writes`)).toBe('holds');
  });

  test('hits one server of Redlock', () => {
    const { removals } = storyOf('--lock redlock --clients 1 --fault evict:1', [[4, 'redis2 evicts the lock']]);
    expect(removals).toMatchObject([{ who: 'redis2', how: 'evict' }]);
  });
});

describe('breaking a lock by hand', () => {
  test.each(['redis', 'zookeeper', 'etcd', 'hazelcast', 'sql', 'dynamodb', 'kubernetes-lease'])(
    'gives %s two believers if the holder is alive',
    { tags: 'slow' },
    (lock) => {
      expect(verdictOf(`--lock ${lock} --fault break:1`)).toMatch(/^violated: .*: the lock was broken by hand/);
    },
  );

  test('is safe in Consul while the lock-delay gives the holder time to hear of it', () => {
    expect(verdictOf('--lock consul --fault break:1')).toBe('holds');
    expect(verdictOf('--lock consul --fault break:1 --option lockDelay=0')).toMatch(/^violated/);
  });

  test('loses no update in PostgreSQL, which rolls the transaction back', () => {
    expect(verdictOf('--lock sql --fault break:1 --property no-lost-update')).toBe('holds');
  });

  test('frees a lock without expiry whose holder has crashed', () => {
    const story = storyOf('--lock redis --ttl forever --fault crash:1 --fault break:1', [
      [3, 'crash A'],
      [40, BREAK],
    ]);
    expect(outcomesIn(story)).toEqual({ B: 'done' });
    expect(story.leases.map(({ ended }) => ended)).toEqual(['removed', 'released']);
    expect(story.beliefs.at(-1)?.from).toBeGreaterThan(story.removals[0]?.at ?? Number.NaN);
  });

  test('hits all servers of Redlock at once', () => {
    const { removals } = storyOf('--lock redlock --clients 1 --fault break:1', [[4, BREAK]]);
    expect(removals.map(({ who }) => who)).toEqual(compile(scenarioFor('--lock redlock')).servers);
  });
});

test('neither is offered while no client has the lock', () => {
  const system = compile(scenarioFor('--lock redis --fault evict:1 --fault break:1'));
  expect(moves(system, start(system)).map(({ label }) => label)).toEqual(['A: acquire', 'B: acquire']);
});

test.each([
  ['--lock etcd --fault evict:1', 'has nothing that'],
  ['--lock chubby --fault break:1', 'has nothing that'],
  ['--lock redis --fault break:1@A', 'only a server can lose a lock'],
])('%s is refused', (flags, words) => {
  expect(refusalOf(flags)).toContain(words);
});
