// The plan for an evening that was not begun. It is made from the cards as they were before today's grades, so it is the same after each
// grade: a learner who goes straight to the review finishes its cards, and gets no others instead.
import 'server-only';
import { fold } from '#lib/cards/schedule/fold.ts';
import { isFinished } from '#lib/cards/schedule/review.ts';
import { isGradedToday } from '#lib/cards/schedule/share.ts';
import type { Day, LocalDay } from '#lib/day.ts';
import { makeMemo } from '#lib/memo.ts';
import { wholeMinutes } from '#lib/plan/minutes.ts';
import type { OpenLevel, Plan, Step } from '#lib/plan/types.ts';
import { logOf } from '../cards/card-log.ts';
import { doneHere } from '../cards/card-states.ts';
import { rulesOf } from '../cards/rule-change.ts';
import { type Read, reader, storedTime } from '../reader.ts';
import { type Candidate, candidatesOf } from './candidates.ts';
import { planOf, type StoredSettings } from './plan.ts';

function beforeGrades(read: Read, userId: string, entries: readonly Candidate[], today: Day): readonly Candidate[] {
  const rules = rulesOf(read, userId);
  return entries.map((entry) => {
    if (!isGradedToday(entry, today)) return entry;
    const log = logOf(read, { userId, cardId: entry.card.id });
    const earlier = log.filter(({ kind, at }) => kind !== 'grade' || at < today.start);
    return { ...entry, memory: fold(entry.card.id, earlier, rules) };
  });
}

const from = (table: string, value: string, where = 'true'): string =>
  `(SELECT ${value} FROM ${table} WHERE userId = :userId AND ${where})`;

const gradesToday = from('ReviewLog', 'count(*)', `at >= :since AND kind IN ('grade', 'undo') AND ${doneHere}`);

/** Changes with everything that the planner reads, except today's grades. A card's version counts the rows of its log. */
const stamp = `SELECT ${[
  from('CardState', `json_array(total(version) - ${gradesToday}, total(aside))`),
  from('Attempt', `group_concat(ticked || ifnull(mistakes, ''))`),
  from('Evening', 'total(length(steps))'),
  from('Fit', 'at'),
  ...['LessonRead', 'LevelResult', 'OwnCard', 'Prediction'].map((table) => from(table, 'count(*)')),
].join()}`;

const plans = makeMemo<Promise<Plan>>(200);

/** Planned for seven in the evening, so that the hour of a visit changes nothing. */
const afterDayStartMs = 15 * 3_600_000;

export async function dayPlan(
  userId: string,
  today: LocalDay,
  settings: StoredSettings | null,
  levels: readonly OpenLevel[],
): Promise<Plan> {
  const read = await reader();
  const progress = read(stamp, { userId, since: storedTime(today.start) });
  return plans(JSON.stringify([userId, today, settings, levels.map(({ id }) => id), progress]), async () => {
    const candidates = await candidatesOf(userId, today, settings);
    const deck = { ...candidates, entries: beforeGrades(read, userId, candidates.entries, today) };
    return (await planOf(userId, today.start + afterDayStartMs, today, levels, { deck })).plan;
  });
}

/** The steps without the cards that were finished today. */
export function stepsLeft(steps: readonly Step[], entries: readonly Candidate[], today: Day): readonly Step[] {
  const finished = new Set(entries.filter((entry) => isFinished(entry, today.start, today)).map(({ card }) => card.id));
  return steps.flatMap((step): readonly Step[] => {
    if (step.kind !== 'cards') return [step];
    const cards = step.cards.filter((id) => !finished.has(id));
    const minutes = wholeMinutes((step.minutes * cards.length) / step.cards.length);
    return cards.length > 0 ? [{ ...step, cards, minutes }] : [];
  });
}
