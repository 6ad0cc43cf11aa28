// A minimum holding time keeps a short job from running again on a host that starts a little later.
import { expect, test } from 'vitest';
import { refusalOf, sentBy, storyOf, verdictOf } from '../questions.fixture.ts';

const JOB = '--task charge --patience 0 --property no-double-effect';

test.each(['redis', 'zookeeper', 'sql'])('with %s it keeps out a host that starts within that time', (lock) => {
  expect(verdictOf(`--lock ${lock} ${JOB} --stagger 15`)).toMatch(/^violated/);
  expect(verdictOf(`--lock ${lock} ${JOB} --stagger 15 --min-hold 20`)).toBe('holds');
  expect(verdictOf(`--lock ${lock} ${JOB} --stagger 29 --min-hold 20`)).toMatch(/^violated/);
});

test('a Redis client shortens its lease and does not wait', () => {
  const story = storyOf(`--lock redis ${JOB} --clients 1 --min-hold 20`);
  expect(sentBy('A', story)).toEqual(['SET lock A1 NX PX 30', 'SET lock A1 IFEQ A1 PX 13']);
  expect(story.endsAt).toBeLessThan(20);
  expect(story.leases).toMatchObject([{ from: 1, until: 23 }]);
});

test('with other locks the client waits before it releases', () => {
  const story = storyOf(`--lock zookeeper ${JOB} --clients 1 --min-hold 20`);
  expect(story.beliefs).toMatchObject([{ from: 6, until: 13 }]);
  expect(story.leases).toMatchObject([{ until: 27, ended: 'released' }]);
});

test('it changes nothing if the work takes longer', () => {
  expect(sentBy('A', storyOf('--lock redis --clients 1 --min-hold 3')).at(-1)).toBe('DELEX lock IFEQ A1');
});

test('it may outlast the lease only if the client renews', () => {
  expect(refusalOf('--lock redis --min-hold 31')).toContain('must not be longer than the ttl');
  expect(refusalOf('--lock redis --min-hold 31 --renew third')).toBeNull();
});
