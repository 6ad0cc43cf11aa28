import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { storeLessonRead } from '#lib/node/server/lessons/reading.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { GET } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const get = async (query = '') => (await GET(new Request(`http://localhost/api/study?${query}`))).json();

test('a visitor gets the essentials and does not become a guest', async () => {
  expect(await get()).toMatchObject({ kind: 'cards', hasEssentials: true, cards: { length: 8 } });
  expect(await site.db.user.count()).toBe(0);
});

test('a learner gets their own cards, and a message for a query that cannot be used', async () => {
  const viewerId = await site.newUser();
  const other = await site.newUser();
  await storeLessonRead(viewerId, 'fencing', Date.now());
  await storeLessonRead(other, 'leases', Date.now());
  await startSession(viewerId);
  const { cards } = await get();
  expect(cards.length).toBeGreaterThan(0);
  for (const { card } of cards) expect(card.lesson).toBe('fencing');
  expect(await get('q=a&q=%')).toMatchObject({ cards, trouble: 'The link contains a setting twice.' });
});
