// The database finds the same cards as the rules do in a whole deck, which is how the browser finds them offline.
// @module-tag slow

import { afterAll, beforeAll, expect, test } from 'vitest';
import { type CardChoice, type DeckCard, matching, states, traitsOf } from '#lib/cards/deck/choice.ts';
import { cardsPerPage } from '#lib/cards/deck/listing.ts';
import { addToTally, emptyTally } from '#lib/cards/deck/tally.ts';
import { chosenStudy, selectedStudy } from '#lib/cards/review/pick-study.ts';
import { transact } from '#lib/node/store/database.ts';
import { cardsPerSlice } from '#lib/node/store/summaries/own-groups.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { storeLessonRead } from '../../lessons/reading.ts';
import { deckCards } from '../deck.ts';
import { bringMissedCards } from '../reviews.ts';
import { setAllPaused } from './bulk.ts';
import { loadDeckPage } from './deck-page.ts';
import { addDeck, now, today } from './large-deck.fixture.ts';
import { loadSelection } from './selection.ts';

let site: Site;
let userId: string;
let deck: readonly DeckCard[];
beforeAll(async () => {
  site = await openSite();
  userId = await site.newUser();
  await addDeck(userId, cardsPerSlice + 230);
  await addDeck(await site.newUser(), 20);
  await storeLessonRead(userId, 'fencing', now);
  await setAllPaused(userId, { tag: 'verbs', kind: 'cloze' }, 'pause', today, now);
  const learnt = matching(await deckCards(userId, today), { state: 'later' }, today).slice(0, 3);
  const missed = ['fencing-seal', ...learnt.map(({ card }) => card.id)];
  await transact(userId, (tx) => bringMissedCards(tx, missed, 'quiz', now));
  deck = await deckCards(userId, today);
});
afterAll(() => site.close());

const noneDue = { cards: [], nextDue: null, sharedOver: 0, inDeck: 1 };

test.each<CardChoice>([
  {},
  ...states.map((state) => ({ state })),
  { of: 'course' },
  { lesson: 'fencing' },
  { tag: 'french', kind: 'cloze' },
  { tag: 'say"french"', of: 'own' },
  { words: 'J’ECOUTE verbs' },
  { words: 'lease', state: 'new' },
  { words: '% a_b' },
])('%o gives the same counts, pages and session', async (choice) => {
  const found = matching(deck, choice, today);
  expect(found).not.toEqual([]);
  const groupOf = (item: DeckCard) => ({ ...traitsOf(item, today), count: 1 });
  const tally = emptyTally();
  addToTally(tally, deck.map(groupOf), matching(deck, { words: choice.words }, today).map(groupOf), choice);
  const listed = [...found.filter(({ card }) => card.own).reverse(), ...found.filter(({ card }) => !card.own)];
  // The fifth page of the whole deck has cards of two slices.
  for (const wanted of [5, 999]) {
    const { page, ...loaded } = await loadDeckPage(userId, choice, wanted, today);
    expect(page.number).toBe(Math.min(wanted, Math.ceil(found.length / cardsPerPage)));
    expect(loaded).toEqual({ tally, cards: listed.slice(page.start, page.end) });
  }
  expect(selectedStudy(noneDue, await loadSelection(userId, choice, today), choice, today, '')).toEqual(
    chosenStudy(noneDue, deck, choice, today, ''),
  );
});
