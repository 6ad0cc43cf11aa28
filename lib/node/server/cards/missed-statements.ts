// What a learner has missed, as statements for the cheat sheet: the open mistakes, and the most-missed cards.
import 'server-only';
import { type Card, isOwnId } from '#lib/cards/card.ts';
import { dayNumberOf } from '#lib/cards/schedule/mistake.ts';
import type { Day } from '#lib/day.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { statementOfMissed } from '#lib/node/course/misses/statement.ts';
import { findStates } from '#lib/node/store/card-states.ts';
import { findOwnCards } from '#lib/node/store/own-cards.ts';
import { listFailures } from '#lib/node/store/review-log.ts';
import type { MissedStatement } from '#lib/practice/sheet/sheet-mistakes.ts';
import { dayMs } from '#lib/time.ts';
import { loadOpenMistakes } from './mistakes.ts';

const maxDaysBack = 30;
/** They may be known by now, so they leave room for the open mistakes. */
const maxMostMissed = 4;

/** On how many days each card was missed. A card that is failed twice in one evening counts once. */
export async function countMissedDays(userId: string, today: Day): Promise<ReadonlyMap<string, number>> {
  const days = new Map<string, Set<number>>();
  for (const [id, at] of await listFailures(userId, today.start - maxDaysBack * dayMs))
    days.set(id, (days.get(id) ?? new Set<number>()).add(dayNumberOf(at, today)));
  return new Map([...days].map(([id, numbers]) => [id, numbers.size]));
}

/** Those that were missed on several days and are not set aside. An imported deck must not crowd out the course. */
async function loadMostMissed(userId: string, days: ReadonlyMap<string, number>): Promise<readonly Card[]> {
  const often = [...days.keys()].filter((id) => days.get(id)! > 1);
  const states = await findStates(userId, often);
  const ids = often
    .filter((id) => !states.get(id)?.aside)
    .sort((one, two) => Number(isOwnId(one)) - Number(isOwnId(two)) || days.get(two)! - days.get(one)!)
    .slice(0, maxMostMissed);
  const own = await findOwnCards(userId, ids.filter(isOwnId));
  return ids.flatMap((id) => own.find((card) => card.id === id) ?? courseCardById(id) ?? []);
}

/** Today's mistakes come first, then the most-missed cards, and then the other open mistakes, newest first. */
export async function loadMissedStatements(userId: string, today: Day): Promise<readonly MissedStatement[]> {
  const [mistakes, days] = await Promise.all([loadOpenMistakes(userId, today), countMissedDays(userId, today)]);
  const daysOf = ({ id }: Card): number => days.get(id) ?? 1;
  const open = new Map(mistakes.map(({ card }) => [card.id, card]));
  const ofToday = mistakes.filter(({ missedAt }) => missedAt >= today.start).map(({ card }) => card);
  const cards = [
    ...ofToday.sort((one, two) => daysOf(two) - daysOf(one)),
    ...(await loadMostMissed(userId, days)),
    ...open.values(),
  ];
  return [...new Map(cards.map((card) => [card.id, card])).values()].map((card) => ({
    text: statementOfMissed(card),
    days: daysOf(card),
    isOpen: open.has(card.id),
    isOfToday: ofToday.some(({ id }) => id === card.id),
  }));
}
