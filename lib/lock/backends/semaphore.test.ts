// What is particular to a semaphore: several holders at once, but never more than it has permits.
import { expect, test } from 'vitest';
import { storyOf, verdictOf } from '../questions.fixture.ts';

const THREE = '--lock semaphore --clients 3';

test.each([
  [1, [2, 19, 36]],
  [2, [2, 2, 19]],
  [3, [2, 2, 2]],
])('with %i permits, three clients get in at %j ms', (holders, times) => {
  expect(storyOf(`${THREE} --option holders=${holders}`).beliefs.map(({ from }) => from)).toEqual(times);
});

test.each(['one-believer', 'one-holder', 'nobody-stuck'])('%s holds for two permits', (property) => {
  expect(verdictOf(`${THREE} --property ${property}`)).toBe('holds');
});

test('a request that is repeated after a lost answer takes no second permit', () => {
  const flags = '--lock semaphore --option holders=1 --clients 1 --fault loss:1';
  expect(storyOf(flags, [[1, 'lose redis→A: OK']]).beliefs).toMatchObject([{ from: 6 }]);
});

test('a paused holder becomes one believer too many, although the server counts right', () => {
  const flags = `${THREE} --hold 20 --stagger 15 --fault pause:1@A`;
  expect(verdictOf(flags)).toBe('violated: A, B and C all believe they hold a permit, but there are only 2.');
  expect(verdictOf(`${flags} --property one-holder`)).toBe('holds');
});

test('renewals keep a permit through long work', () => {
  expect(verdictOf(`${THREE} --hold 50`)).toMatch(/^violated/);
  expect(verdictOf(`${THREE} --hold 50 --renew third`)).toBe('holds');
});

test('permits without expiry are used up by as many crashes', () => {
  const flags = '--lock semaphore --ttl forever --patience 0 --property nobody-stuck';
  expect(verdictOf(`${flags} --fault crash:1`)).toBe('holds');
  expect(verdictOf(`${flags} --fault crash:2`)).toMatch(/^violated/);
});

test('it protects no data', () => {
  expect(verdictOf('--lock semaphore --property no-lost-update')).toMatch(/^violated/);
});
