// A learner with a plan comes back to 227 due cards, and has read every lesson.
import { expect, test } from 'vitest';
import { graded, newMemory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { chance } from '#lib/chance.ts';
import { dayAt } from '#lib/day.ts';
import { minutesOf } from './minutes.ts';
import { planFrom } from './plan.ts';
import { cardsIn, type PlanCard } from './types.ts';

const timeOn = (day: number): number => Date.UTC(2026, 8, 1 + day, 20);
const questions = ['one', 'two', 'three'].map((id) => ({ id, minutes: 8, said: null }));

/** `luck` is from 0 to 1. A forgotten card is repeated until it is learnt. */
function reviewed(card: PlanCard, now: number, luck: number): PlanCard {
  const isKnown = !card.memory || luck < retrievability(card.memory, now);
  let memory = graded(card.id, card.memory ?? newMemory(now), isKnown ? 3 : 1, now);
  while (memory.state !== 2) memory = graded(card.id, memory, 3, now);
  return { ...card, memory };
}

const late = Array.from({ length: 227 }, (_, at) => {
  const card = { id: String(at), memory: null, importance: at % 2 ? 1 : 0.4 };
  return reviewed(card, timeOn(-11 - (at % 10)), 0);
});

test.each([
  { interview: null, evenings: 10 },
  { interview: '2026-09-22', evenings: 21 },
])('with the date $interview, each card is asked within $evenings evenings', ({ interview, evenings }) => {
  const [settings, draw] = [{ interview, minutes: 25, level: 'senior' } as const, chance(1)];
  let cards = late;
  for (let day = 0; day < evenings; day += 1) {
    const now = timeOn(day);
    const { tonight } = planFrom({
      settings,
      now,
      today: dayAt(now, 'UTC'),
      lessons: [],
      levels: [],
      questions,
      cards,
    });
    const asked = cardsIn(tonight);
    expect(minutesOf(tonight)).toBeLessThanOrEqual(26);
    if (day === 0) expect(asked.filter((id) => Number(id) % 2).length).toBeGreaterThan(asked.length * 0.9);
    cards = cards.map((card) => (asked.includes(card.id) ? reviewed(card, now, draw(100) / 100) : card));
  }
  expect(cards.filter((card) => late.includes(card)).length).toBe(0);
});
