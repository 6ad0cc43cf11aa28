// The counts of the database are those of the whole deck, after any saves.
import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type CardChoice, type DeckCard, matching, traitsOf } from '#lib/cards/deck/choice.ts';
import { addToTally, emptyTally } from '#lib/cards/deck/tally.ts';
import { transact } from '#lib/node/store/database.ts';
import { findTexts, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { cardsPerSlice } from '#lib/node/store/summaries/own-groups.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { deleteOwnCards } from '../card-deletion.ts';
import { ownCardId } from '../cards.ts';
import { deckCards } from '../deck.ts';
import { appendEvent, type NewEvent } from '../reviews.ts';
import { storeText } from '../texts.ts';
import { setAllPaused } from './bulk.ts';
import { loadDeckPage } from './deck-page.ts';
import { addDeck, now, today } from './large-deck.fixture.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function learnerWith(cards: number): Promise<string> {
  const userId = await site.newUser();
  await addDeck(userId, cards);
  return userId;
}

async function expectTruePages(userId: string): Promise<void> {
  const deck = await deckCards(userId, today);
  const groupOf = (item: DeckCard) => ({ ...traitsOf(item, today), count: 1 });
  for (const choice of [{}, { state: 'forgotten' }, { words: 'lease' }] satisfies CardChoice[] as CardChoice[]) {
    const tally = emptyTally();
    addToTally(tally, deck.map(groupOf), matching(deck, { words: choice.words }, today).map(groupOf), choice);
    const { page, ...loaded } = await loadDeckPage(userId, choice, 1, today);
    const cards = matching(deck, choice, today).toReversed().slice(0, page.end);
    expect(loaded).toEqual({ tally, cards });
  }
}

let clock = now;
const event = (more: object) => (userId: string, text: number) =>
  appendEvent(
    userId,
    { id: randomUUID(), cardId: ownCardId(`${text}`, 0), seenVersion: 'any', ...more } as NewEvent,
    ++clock,
  );
const write = (userId: string, guid: string, front: string) =>
  storeText(userId, { guid, front, back: 'A lease.', tags: [guid], lesson: null, changedAt: null }, ++clock);

const saves = {
  again: event({ kind: 'grade', grade: 1 }),
  easy: event({ kind: 'grade', grade: 4 }),
  undo: event({ kind: 'undo' }),
  aside: event({ kind: 'aside' }),
  edit: (userId, text) => write(userId, `${text}`, `Edited at ${clock}`),
  add: (userId) => write(userId, randomUUID(), `{{c1::Two}} {{c2::cards}} at ${clock}`),
  delete: (userId, text) => deleteOwnCards(userId, [[ownCardId(`${text}`, 0)]]),
  backdate: (userId, text) =>
    transact(userId, async (tx) => {
      const rows = await findTexts(tx, [`${text}`]);
      await saveOwnRows(
        tx,
        rows.map((row) => ({ ...row, createdAt: new Date(text) })),
      );
    }),
  pause: (userId, text) => setAllPaused(userId, { tag: 'verbs' }, text % 2 ? 'pause' : 'resume', today, ++clock),
} satisfies Record<string, (userId: string, text: number) => Promise<unknown>>;

// Texts without gaps: the oldest, those around the first slice's end, and one of the newest.
const texts = [2, 3, 485, 499, 500, 506, 520];

test('the pages are right after any saves', { tags: 'slow' }, async () => {
  const userId = await learnerWith(cardsPerSlice + 30);
  await expectTruePages(userId);
  const save = fc.tuple(fc.constantFrom(...Object.values(saves)), fc.constantFrom(...texts));
  const stayRight = fc.property(fc.array(save, { minLength: 1, maxLength: 3 }), async (steps) => {
    for (const [step, text] of steps) await step(userId, text);
    await expectTruePages(userId);
  });
  await fc.assert(stayRight, { numRuns: 8, endOnFailure: true });
});

test('a card is forgotten from its Again until that is undone', async () => {
  const userId = await learnerWith(10);
  await expectTruePages(userId);
  for (const step of [saves.again, saves.easy, saves.undo, saves.undo]) {
    await step(userId, 2);
    await expectTruePages(userId);
  }
});

test('an undo that names the grade of another card takes nothing back', async () => {
  const userId = await learnerWith(10);
  const id = randomUUID();
  await event({ kind: 'grade', grade: 1, id })(userId, 2);
  await event({ kind: 'undo', undoes: id })(userId, 3);
  const { cards } = await loadDeckPage(userId, { state: 'forgotten' }, 1, today);
  expect(cards.map(({ card }) => card.id)).toContain(ownCardId('2', 0));
});
