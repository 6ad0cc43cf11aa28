// A caller that stops waiting for a late grant, and what its library does with that grant.
import { expect, test } from 'vitest';
import { counterexampleOf, outcomesIn, scenarioFor, sentBy, storyOf, verdictOf } from '../questions.fixture.ts';
import { labelsOf } from '../run/run.ts';

const IMPATIENT = '--renew third --patience 0 --property nobody-stuck';
const LATE = `--lock redis ${IMPATIENT} --fault delay:1`;
const WATCHDOG = /^violated: .* gave up before its grant arrived, and its watchdog keeps renewing the lease/;

test('a grant that arrives after its caller has left is renewed and never released', () => {
  const renewal = ['timer B: renew', 'deliver B→redis: SET lock B1 IFEQ B1 PX 30', 'deliver redis→B: OK'];
  expect(verdictOf(LATE)).toMatch(WATCHDOG);
  expect(labelsOf(counterexampleOf(LATE)).filter((label) => /\bB\b/.test(label))).toEqual([
    'B: acquire',
    'delay B→redis: SET lock B1 NX PX 30 by 60 ms',
    'timer B: the caller stops waiting',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: OK token 2',
    ...Array.from({ length: 11 }, () => renewal)
      .flat()
      .slice(0, -1),
  ]);
});

test('the fix releases that grant and renews nothing', () => {
  const flags = `${LATE} --clients 1 --option lateGrant=release`;
  const story = storyOf(flags, [[0, 'delay A→redis: SET lock A1 NX PX 30 by 60 ms']]);
  expect(outcomesIn(story)).toEqual({ A: 'timeout' });
  expect(sentBy('A', story)).toEqual(['SET lock A1 NX PX 30', 'DELEX lock IFEQ A1']);
});

test.each([
  LATE,
  `${LATE} --rounds 2`,
  `${LATE} --two-locks same-order`,
  `--lock redis ${IMPATIENT} --fault pause:1=10`,
  '--lock redis --renew third --patience 40 --property nobody-stuck --fault delay:1',
  `--lock redis-replica ${IMPATIENT} --fault delay:1=10 --option waitFor=1`,
])('%s gets stuck, unless the grant is released or waited for', { tags: 'slow' }, (question) => {
  const flags = `${question} --timing corners`;
  expect(verdictOf(flags)).toMatch(WATCHDOG);
  expect(verdictOf(`${flags} --option lateGrant=release`)).toBe('holds');
  expect(verdictOf(`${flags} --option lateGrant=wait`)).toBe('holds');
});

test.each([
  ['every answer is on time', '--renew third --patience 5 --network 1-2'],
  ['the caller’s patience outlasts the delay', '--renew third --patience 40 --fault delay:1=10'],
  ['the library has timed out too', '--renew third --patience 0 --fault delay:1 --option timeout=6'],
  ['the lease has ended before its first renewal', '--renew third --patience 0 --fault pause:1'],
  ['there is no watchdog', '--patience 0 --fault delay:1'],
])('nobody is stuck if %s', (_when, flags) => {
  expect(verdictOf(`--lock redis ${flags} --option lateGrant=renew --property nobody-stuck`)).toBe('holds');
});

test('a caller without patience still gets a free lock', () => {
  expect(outcomesIn(storyOf(LATE))).toEqual({ A: 'done', B: 'held' });
});

test('a caller waits for as long as WAIT may take', () => {
  expect(verdictOf(`--lock redis-replica ${IMPATIENT} --option waitFor=1 --option lateGrant=renew`)).toBe('holds');
});

test('other guarantees are searched with a caller that waits', () => {
  expect(scenarioFor('--lock redis --renew third --patience 0 --fault delay:1').options?.lateGrant).toBeUndefined();
});
