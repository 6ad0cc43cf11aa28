// Decides which day it is for the viewer: by the browser's zone, then by the plan's. It never throws.
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { zoneCookie, zoneScript } from '#lib/browser/storage/head-scripts.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { startSession } from './session.ts';
import { learnerDay, learnerZone } from './zone.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

/** Encoded as the browser would store it. */
function keepCookie(written: string): void {
  const [pair = ''] = written.split(';');
  const [name = '', value = ''] = pair.split('=');
  site.cookies.set(name, value);
}

async function planner(zone: string): Promise<void> {
  const userId = await site.newUser();
  const plan = { userId, interview: null, minutes: 25, level: 'senior', zone, changedAt: new Date() };
  await site.db.plan.create({ data: plan });
  await startSession(userId);
}

test('the server reads the cookie that the script in the head writes', async () => {
  const page = { cookie: '' };
  new Function('document', zoneScript)(page);
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  expect(page.cookie).toBe(zoneCookie(timeZone));
  expect(page.cookie).toMatch(/;samesite=lax$/);
  keepCookie(zoneCookie('Asia/Tokyo'));
  expect(await learnerZone()).toBe('Asia/Tokyo');
});

test('the day depends on the zone: it begins earlier in Tokyo than in Berlin', async () => {
  const now = Date.parse('2026-12-17T20:00:00Z');
  keepCookie(zoneCookie('Asia/Tokyo'));
  expect((await learnerDay(now)).date).toBe('2026-12-18');
  keepCookie(zoneCookie('Europe/Berlin'));
  expect((await learnerDay(now)).date).toBe('2026-12-17');
});

test('without a cookie the zone of the plan counts, and without a plan UTC', async () => {
  expect(await learnerZone()).toBe('UTC');
  await planner('America/Los_Angeles');
  expect(await learnerZone()).toBe('America/Los_Angeles');
  keepCookie(zoneCookie('Europe/Berlin'));
  expect(await learnerZone()).toBe('Europe/Berlin');
});

test.each(['', 'Mars/Base', '__proto__', '../../etc/passwd', 'undefined', '%00', 'x'.repeat(4_000)])(
  'the zone “%s” is ignored',
  async (name) => {
    keepCookie(zoneCookie(name));
    expect(await learnerZone()).toBe('UTC');
    await planner('Europe/Berlin');
    expect(await learnerZone()).toBe('Europe/Berlin');
    await planner(name);
    expect(await learnerZone()).toBe('UTC');
  },
);
