// The time is an argument, so the tests need not wait.
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { deleteOldTries } from '#lib/node/store/site/throttles.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { makeThrottle } from './throttle.ts';

const quarter = 15 * 60_000;
const start = Date.UTC(2026, 0, 1);
const key = 'ada@example.org';
const { take, refund, clear } = makeThrottle(quarter);

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

// Ten tries, one a second.
beforeEach(async () => {
  await site.db.throttle.deleteMany();
  for (let at = 0; at < 10; at += 1) expect(await take(key, 10, start + at * 1_000)).toBe(true);
});

test('one more try is allowed when the oldest one is a quarter of an hour old', async () => {
  const tries = [quarter - 1, quarter, quarter].map((later) => take(key, 10, start + later));
  expect(await Promise.all(tries)).toEqual([false, true, false]);
});

test('tries for one key do not block another', async () => {
  expect(await take('other', 10, start + 10_000)).toBe(true);
});

test('a refund gives one try back, and clearing gives all', async () => {
  await refund(key);
  expect([await take(key, 10, start), await take(key, 10, start)]).toEqual([true, false]);
  await clear(key);
  expect(await take(key, 1, start)).toBe(true);
});

test('tries that a wrong clock dated in the future do not block', async () => {
  expect(await take(key, 10, start - 2 * quarter)).toBe(true);
});

test('the key itself is not stored, and its row goes when the last try no longer counts', async () => {
  await deleteOldTries(start + quarter);
  const rows = await site.db.throttle.findMany();
  expect(rows).toHaveLength(1);
  expect(JSON.stringify(rows)).not.toContain('ada@');
  await deleteOldTries(start + quarter + 10_000);
  expect(await site.db.throttle.count()).toBe(0);
});
