// The learners whose review is measured. Each has read every lesson, and has 200 cards due.
import { type CardEvent, fold } from '#lib/cards/schedule/fold.ts';
import { addDays, dateAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { chance } from '#lib/seeded-random.ts';
import { dayMs } from '#lib/time.ts';
import { cardTables, type Tables } from '../../support/site/stored-learner.ts';

export const zone = 'Europe/Berlin';
const dueCards = 200;

/** A review a day with a few lapses, moved in time so that the card is up to ten days late, or not due. */
function logOf(cardId: string, place: number, length: number, now: number): readonly CardEvent[] {
  const draw = chance(place);
  const events = Array.from({ length }, (_, seen): CardEvent => {
    const isLapse = seen < length - 10 && draw(50) === 0;
    return { id: String(seen), seen, at: (seen + 1) * dayMs, kind: 'grade', grade: isLapse ? 1 : 3 };
  });
  const late = place < dueCards ? draw(10) : -2;
  const shift = now - late * dayMs - fold(cardId, events, null)!.due;
  return events.map((event) => ({ ...event, at: event.at + shift }));
}

export function learnersAt(now: number, reviews: number): Readonly<Record<string, Tables>> {
  const ids = allCards().map(({ id }) => id);
  const at = new Date(now);
  const date = dateAt(now, zone);
  const studied = {
    ...cardTables(ids.map((id, place) => [id, logOf(id, place, Math.ceil(reviews / ids.length), now)])),
    LessonRead: allLessons().map(({ slug }) => ({ slug, at })),
  };
  const Plan = [{ interview: addDays(date, 21), minutes: 25, level: 'senior', zone, changedAt: at }];
  const steps = JSON.stringify([{ kind: 'cards', cards: ids.slice(0, 45), minutes: 15 }]);
  return {
    'no plan': studied,
    'plan with a date': { ...studied, Plan },
    'evening begun': { ...studied, Plan, Evening: [{ date, steps, startedAt: at }] },
  };
}
