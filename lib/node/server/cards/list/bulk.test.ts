// Pausing a tag takes its cards out of everything, and resuming it gives back exactly what was there.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { matching, standingOf } from '#lib/cards/deck/choice.ts';
import { findAllStates } from '#lib/node/store/card-states.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findLogs } from '#lib/node/store/review-log.ts';
import { mergeGuest } from '../../account/merge-guest.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { fileOf, importHere } from '../../merge/merge.fixture.ts';
import { loadDeck, loadToday } from '../../plan/due-cards.ts';
import { storeSettings } from '../../plan/plan.ts';
import { foldState } from '../card-log.ts';
import { deckCards, wholeDeck } from '../deck.ts';
import { appendEvent } from '../reviews.ts';
import { setAllPaused } from './bulk.ts';
import { addDeck, now, today } from './large-deck.fixture.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const french = { tag: 'french' };
const set = (userId: string, kind: 'pause' | 'resume', at = now): Promise<number> =>
  setAllPaused(userId, french, kind, today, at);
const asked = async (userId: string): Promise<readonly string[]> =>
  (await loadDeck(userId, today)).cards.map(({ card }) => card.id);
const standings = async (userId: string): Promise<readonly string[]> =>
  (await deckCards(userId, today)).map((item) => standingOf(item, today));

async function learnerWith(cards: number): Promise<{ userId: string; tagged: readonly string[] }> {
  const userId = await site.newUser();
  await addDeck(userId, cards);
  return { userId, tagged: matching(await deckCards(userId, today), french, today).map(({ card }) => card.id) };
}

async function expectStatesToBeFolds(userId: string): Promise<void> {
  const states = await findAllStates(userId);
  const weights = await findWeights(userId);
  const logs = [...(await findLogs(userId, [...states.keys()]))];
  expect(states).toEqual(new Map(logs.map(([id, log]) => [id, foldState(id, log, weights)])));
}

test.each([
  { cards: 500, hasPlan: false },
  { cards: 100, hasPlan: false },
  { cards: 500, hasPlan: true },
  { cards: 16, hasPlan: true },
])('a paused tag is not asked, and comes back as it was: %o', async ({ cards, hasPlan }) => {
  const { userId, tagged } = await learnerWith(cards);
  const settings = { interview: '2026-04-01', minutes: 25, level: 'senior', zone: 'UTC', kept: [] } as const;
  if (hasPlan) await storeSettings(userId, settings, now);
  const before = [await asked(userId), await standings(userId)] as const;
  expect(before[0].filter((id) => tagged.includes(id))).not.toEqual([]);
  expect(await set(userId, 'pause')).toBe(tagged.length);
  const others = await asked(userId);
  expect(others).not.toEqual([]);
  expect(others.filter((id) => tagged.includes(id))).toEqual([]);
  const offline = await wholeDeck(userId, today, (await loadToday(userId, today)).learner);
  expect(offline.filter(({ card }) => card.own)).toHaveLength(cards - tagged.length);
  await expectStatesToBeFolds(userId);
  // The clock of another process may be behind.
  expect(await set(userId, 'resume', now - 5000)).toBe(tagged.length);
  expect([await asked(userId), await standings(userId)]).toEqual(before);
  await expectStatesToBeFolds(userId);
});

test('a grade or a setting aside that waited offline counts, and does not end the pause', async () => {
  const { userId, tagged } = await learnerWith(10);
  const [graded, aside] = tagged as [string, string];
  await set(userId, 'pause');
  const late = { seenVersion: 0, waited: true, at: now - 1000 };
  await appendEvent(userId, { ...late, id: randomUUID(), cardId: graded, kind: 'grade', grade: 4 }, now);
  await appendEvent(userId, { ...late, id: randomUUID(), cardId: aside, kind: 'aside' }, now);
  expect(await set(userId, 'resume')).toBe(tagged.length);
  const states = await findAllStates(userId);
  expect(states.get(graded)).toMatchObject({ aside: false, memory: { lastReview: now - 1000 } });
  expect(states.get(aside)).toMatchObject({ aside: true });
});

test('a pause moves with a guest who signs in, and with a data file', async () => {
  const { userId: guest, tagged } = await learnerWith(30);
  const before = [await asked(guest), await standings(guest)];
  await set(guest, 'pause');
  const account = await site.newUser();
  const elsewhere = await site.newUser();
  await importHere(elsewhere, await fileOf(guest));
  await mergeGuest(guest, account);
  for (const userId of [account, elsewhere]) {
    expect(await set(userId, 'resume')).toBe(tagged.length);
    expect([await asked(userId), await standings(userId)]).toEqual(before);
  }
});

test('a plan has fewer long cards than short ones, and at least one', async () => {
  const askedWith = async (back: string, minutes: number): Promise<number> => {
    const { userId } = await learnerWith(40);
    await site.db.ownCard.updateMany({ where: { userId }, data: { back } });
    await storeSettings(userId, { interview: '2026-04-01', minutes, level: 'senior', zone: 'UTC', kept: [] }, now);
    return (await asked(userId)).length;
  };
  const long = 'A long answer. '.repeat(1000);
  expect(await askedWith('Short.', 25)).toBeGreaterThan(5);
  expect([await askedWith(long, 25), await askedWith(long, 10)]).toEqual([1, 1]);
});
