// Which cards a choice selects, and in which order they are studied. The decks are random, so every standing occurs.
import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { describe, expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { type Card, cardKinds, depths } from '../card.ts';
import { remaining } from '../schedule/queue.ts';
import { newMemory } from '../schedule/schedule.ts';
import {
  type CardChoice,
  chosenCards,
  type DeckCard,
  matching,
  maxChosen,
  standingOf,
  standings,
  standingWords,
  states,
} from './choice.ts';

const now = Date.UTC(2026, 0, 1, 12);
const today = dayAt(now, 'UTC');

const cardOf = (id: string, more: Partial<Card> = {}): Card => ({
  id,
  kind: 'question',
  question: 'Who checks a fencing token?',
  answer: 'The `store` itself.',
  cites: ['kleppmann'],
  depth: 'mid',
  tags: ['fencing'],
  lesson: 'fencing',
  heading: null,
  ...more,
});

type Look = { state: number; dueIn: number; aside?: boolean; paused?: boolean; forgotten?: boolean; met?: boolean };
const deckCard = (
  card: Card,
  { state, dueIn, aside = false, paused, forgotten = false, met = true }: Look,
): DeckCard => ({
  card,
  memory: met ? { ...newMemory(now), state, due: now + dueIn } : null,
  version: met ? 1 : 0,
  aside,
  paused: aside && paused,
  forgotten,
});

const deck: fc.Arbitrary<readonly DeckCard[]> = fc
  .array(
    fc.record({
      lesson: fc.constantFrom('fencing', 'redis', 'sql'),
      kind: fc.constantFrom(...cardKinds),
      depth: fc.constantFrom(...depths),
      tags: fc.subarray(['fencing', 'ttl', 'redis']),
      state: fc.constantFrom(State.New, State.Learning, State.Review, State.Relearning),
      dueIn: fc.integer({ min: -10 * dayMs, max: 10 * dayMs }),
      aside: fc.boolean(),
      paused: fc.boolean(),
      forgotten: fc.boolean(),
      met: fc.boolean(),
    }),
    { maxLength: 120 },
  )
  .map((list) =>
    list.map(({ lesson, kind, depth, tags, ...look }, at) =>
      deckCard(cardOf(`card-${at}`, { lesson, kind, depth, tags }), look),
    ),
  );

const choice: fc.Arbitrary<CardChoice> = fc.record(
  {
    lesson: fc.constantFrom('fencing', 'redis', 'nowhere'),
    kind: fc.constantFrom(...cardKinds),
    depth: fc.constantFrom(...depths),
    tag: fc.constantFrom('fencing', 'ttl'),
    state: fc.constantFrom(...states),
    words: fc.constantFrom('token', 'store fencing', 'zebra'),
  },
  { requiredKeys: [] },
);
const matches = (one: DeckCard, limits: CardChoice): boolean => matching([one], limits, today).length > 0;
const ids = (list: readonly DeckCard[]) => list.map(({ card }) => card.id);

describe('the standing of a card', () => {
  test.each([
    [{ state: State.New, dueIn: 0, met: false }, 'New'],
    [{ state: State.New, dueIn: -dayMs }, 'New'],
    [{ state: State.Learning, dueIn: 600_000 }, 'Due today'],
    [{ state: State.Relearning, dueIn: 600_000 }, 'Due today'],
    [{ state: State.Learning, dueIn: -dayMs }, 'Due today'],
    [{ state: State.Review, dueIn: 0 }, 'Due today'],
    [{ state: State.Review, dueIn: dayMs / 2 }, 'Due today'],
    [{ state: State.Review, dueIn: dayMs }, 'Due tomorrow'],
    [{ state: State.Review, dueIn: 3 * dayMs }, 'Due on Sunday'],
    [{ state: State.Review, dueIn: 12 * dayMs }, 'Due on 13 January'],
    [{ state: State.Review, dueIn: -dayMs, aside: true }, 'Set aside'],
    [{ state: State.New, dueIn: 0, met: false, aside: true }, 'Set aside'],
    [{ state: State.Review, dueIn: 0, aside: true, paused: true }, 'Paused'],
  ])('%o is “%s”', (look, words) => {
    expect(standingWords(deckCard(cardOf('a'), look), today)).toBe(words);
  });

  test('is one of the standings, and the filter for each shows exactly its cards', async () => {
    await fc.assert(
      fc.property(deck, (list) => {
        const parts = standings.map((state) => list.filter((one) => matches(one, { state })));
        expect(parts.flat().length).toBe(list.length);
        expect(parts).toEqual(standings.map((state) => list.filter((one) => standingOf(one, today) === state)));
      }),
    );
  });

  test('“due soon” means due now or within three days, and never new or set aside', async () => {
    await fc.assert(
      fc.property(deck, (list) => {
        const soon = list.filter((one) => matches(one, { state: 'soon' }));
        for (const one of soon) {
          expect(one.memory?.due).toBeLessThan(today.end + 3 * dayMs);
          expect(['due', 'learning', 'later']).toContain(standingOf(one, today));
        }
        expect(ids(soon)).toEqual(
          expect.arrayContaining([...ids(list.filter((one) => standingOf(one, today) === 'due'))]),
        );
      }),
    );
  });
});

describe('a choice', () => {
  test('without a filter selects every card, and each further filter can only remove cards', async () => {
    await fc.assert(
      fc.property(deck, choice, (list, limits) => {
        expect(list.every((one) => matches(one, {}))).toBe(true);
        let left = list;
        for (const [name, value] of Object.entries(limits)) {
          left = left.filter((one) => matches(one, { [name]: value }));
        }
        expect(ids(list.filter((one) => matches(one, limits)))).toEqual(ids(left));
      }),
    );
  });

  test.each([
    ['TOKEN', true],
    ['store token', true],
    ['the `store`', true],
    ['  fencing  ', true],
    ['store zebra', false],
  ])('by the words “%s” finds the card in question, answer and tags: %s', (words, found) => {
    expect(matches(deckCard(cardOf('a'), { state: State.Review, dueIn: 0 }), { words })).toBe(found);
  });
});

describe('a session of a choice', () => {
  test('asks only cards of the choice, none that are set aside, and at most fifty', async () => {
    await fc.assert(
      fc.property(deck, choice, (list, limits) => {
        const chosen = chosenCards(matching(list, limits, today), today);
        const fit = list.filter((one) => matches(one, limits) && !one.aside);
        expect(chosen.length).toBe(Math.min(fit.length, maxChosen));
        expect(ids(fit)).toEqual(expect.arrayContaining([...ids(chosen)]));
      }),
    );
  });

  test('puts due cards first, then new ones, then those not yet due, soonest first', async () => {
    await fc.assert(
      fc.property(deck, choice, (list, limits) => {
        const chosen = chosenCards(matching(list, limits, today), today);
        const rank = { learning: 0, due: 0, new: 1, later: 2, aside: 9, paused: 9 };
        const ranks = chosen.map((one) => rank[standingOf(one, today)]);
        expect([...ranks].sort((one, two) => one - two)).toEqual(ranks);
        expect(chosen.map((one) => one.ahead)).toEqual(ranks.map((one) => one === 2));
        const dues = chosen.filter((one) => one.ahead).map((one) => one.memory?.due ?? 0);
        expect([...dues].sort((one, two) => one - two)).toEqual(dues);
      }),
    );
  });

  test('is asked to its end by the queue', async () => {
    await fc.assert(
      fc.property(deck, choice, (list, limits) => {
        const queued = chosenCards(matching(list, limits, today), today).map(({ card, memory, version, ahead }) => ({
          id: card.id,
          version,
          ahead,
          // A new card is due as soon as it enters the deck.
          memory: memory && memory.state !== State.New ? memory : newMemory(now),
        }));
        expect(remaining(queued, now, today).length).toBe(queued.length);
      }),
    );
  });
});
