// Tonight's cards fit into their minutes, and those that help most on the morning of the interview come first.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { graded, newMemory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { chooseCards } from './card-choice.ts';
import type { PlanCard } from './types.ts';

const dayMs = 86_400_000;
const hourMs = 3_600_000;
const now = Date.UTC(2026, 8, 1, 20);
const day = dayAt(now, 'UTC');
const interviewIn = (days: number) => day.start + days * dayMs + 5 * hourMs;

const pressed = (card: PlanCard, grade: 1 | 2 | 3 | 4, at = now): PlanCard => ({
  id: card.id,
  memory: graded(card.id, card.memory ?? newMemory(at), grade, at),
});
const fresh = (count: number, name = 'new') =>
  Array.from({ length: count }, (_, index): PlanCard => ({ id: `${name}-${index}`, memory: null }));

const press = fc.record({ grade: fc.constantFrom(1, 2, 3, 4), daysAgo: fc.integer({ min: 1, max: 20 }) });
const decks = fc.array(fc.array(press, { maxLength: 3 }), { minLength: 1, maxLength: 60 }).map((list) =>
  list.map((presses, index) =>
    [...presses]
      .sort((one, two) => two.daysAgo - one.daysAgo)
      .reduce<PlanCard>((card, { grade, daysAgo }) => pressed(card, grade, now - daysAgo * dayMs), {
        id: `card-${index}`,
        memory: null,
      }),
  ),
);
const minutes = fc.integer({ min: 1, max: 12 });

describe('chooseCards', () => {
  test('keeps to the minutes, up to half of the last card, and chooses each card once', () => {
    fc.assert(
      fc.property(decks, minutes, fc.option(fc.integer({ min: 1, max: 60 })), (cards, limit, days) => {
        const interview = days === null ? null : interviewIn(days);
        const choice = chooseCards({ cards, now, day, minutes: limit, interview });
        expect(choice.minutes).toBeLessThanOrEqual(limit + 0.5);
        expect(new Set(choice.cards).size).toBe(choice.cards.length);
        const known = new Set(cards.map(({ id }) => id));
        expect(choice.cards.every((id) => known.has(id))).toBe(true);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  test('begins with new cards before it repeats those that were known yesterday', () => {
    const yesterday = fresh(10, 'known').map((card) => pressed(card, 3, now - dayMs));
    const { cards } = chooseCards({
      cards: [...yesterday, ...fresh(10)],
      now,
      day,
      minutes: 5,
      interview: interviewIn(14),
    });
    expect(cards.length).toBeGreaterThan(3);
    expect(cards.every((id) => id.startsWith('new'))).toBe(true);
  });

  test('leaves a card that the learner has just known for another evening', () => {
    const cards = fresh(5).map((card) => pressed(card, 4));
    expect(chooseCards({ cards, now, day, minutes: 10, interview: interviewIn(14) }).cards).toEqual([]);
  });

  test('without a date chooses due cards, weakest first, and at most 20 new ones', () => {
    const due = [3, 9, 6].map((daysAgo) => pressed({ id: `due-${daysAgo}`, memory: null }, 3, now - daysAgo * dayMs));
    const later = pressed({ id: 'later', memory: null }, 4, now - dayMs);
    const { cards } = chooseCards({ cards: [...fresh(40), ...due, later], now, day, minutes: 60, interview: null });
    expect(cards.slice(0, 3)).toEqual(['due-9', 'due-6', 'due-3']);
    expect(cards.slice(3)).toEqual(fresh(20).map(({ id }) => id));
  });
});

describe('a card that the learner knows already', () => {
  /** The number of cards that the learner is expected to know on the morning, if they follow tonight's choice. */
  const recalled = (cards: readonly PlanCard[], limit: number, interview: number) => {
    const chosen = new Set(chooseCards({ cards, now, day, minutes: limit, interview }).cards);
    const at = (card: PlanCard) => (card.memory ? retrievability(card.memory, interview) : 0);
    return cards.reduce((sum, card) => {
      if (!chosen.has(card.id)) return sum + at(card);
      const right = card.memory ? retrievability(card.memory, now) : 0.75;
      return sum + right * at(pressed(card, 3)) + (1 - right) * at(pressed(card, 1));
    }, 0);
  };

  test('never lowers the expected recall after the last evening', () => {
    fc.assert(
      fc.property(decks, fc.nat(), minutes, (cards, pick, limit) => {
        const better = cards.map((card, index) => (index === pick % cards.length ? pressed(card, 3) : card));
        const interview = interviewIn(1);
        expect(recalled(better, limit, interview)).toBeGreaterThanOrEqual(recalled(cards, limit, interview) - 1e-9);
      }),
      { seed: 2, numRuns: 150 },
    );
  });

  /** The same, if the learner follows each evening until the interview and every answer is right. */
  const recalledAfter = (deck: readonly PlanCard[], days: number, limit: number) => {
    let cards = deck;
    for (let evening = 0; evening < days; evening += 1) {
      const at = now + evening * dayMs;
      const question = { cards, now: at, day: dayAt(at, 'UTC'), minutes: limit, interview: interviewIn(days) };
      const chosen = new Set(chooseCards(question).cards);
      cards = cards.map((card) => (chosen.has(card.id) ? pressed(card, 3, at) : card));
    }
    return cards.reduce((sum, { memory }) => sum + (memory ? retrievability(memory, interviewIn(days)) : 0), 0);
  };

  test('costs less than half a card when a whole week is planned differently because of it', () => {
    fc.assert(
      fc.property(decks, fc.nat(), minutes, (cards, pick, limit) => {
        const better = cards.map((card, index) => (index === pick % cards.length ? pressed(card, 3) : card));
        expect(recalledAfter(better, 7, limit)).toBeGreaterThan(recalledAfter(cards, 7, limit) - 0.5);
      }),
      { seed: 3, numRuns: 15 },
    );
  });
});
