// The plan for an evening that was not begun. It is made from the cards as they were before today's grades, so it is
// the same after each grade: a learner who goes straight to the review finishes its cards, and gets no others instead.
import 'server-only';
import { secondsToGrade } from '#lib/cards/schedule/effort.ts';
import { fold } from '#lib/cards/schedule/fold.ts';
import { isWaitingMistake, missedAtOf, withMistake } from '#lib/cards/schedule/mistake.ts';
import { isFinished } from '#lib/cards/schedule/review.ts';
import { isGradedToday } from '#lib/cards/schedule/share.ts';
import type { Day, LocalDay } from '#lib/day.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import type { StoredSettings } from '#lib/node/store/plans.ts';
import { findLogsWithMisses } from '#lib/node/store/review-log.ts';
import { wholeMinutes } from '#lib/plan/minutes.ts';
import type { Plan, Step } from '#lib/plan/types.ts';
import { sharedRead } from '../request/shared-read.ts';
import { type CandidateCard, loadCandidates } from './candidates.ts';
import { type LoadedPlan, loadPlan } from './plan.ts';

async function beforeGrades(
  userId: string,
  entries: readonly CandidateCard[],
  today: Day,
): Promise<readonly CandidateCard[]> {
  const graded = entries.filter((entry) => isGradedToday(entry, today)).map(({ card }) => card.id);
  if (graded.length === 0) return entries;
  const weights = await findWeights(userId);
  const logs = await findLogsWithMisses(userId, graded);
  return entries.map((entry) => {
    const earlier = logs.get(entry.card.id)?.filter(({ kind, at }) => kind !== 'grade' || at < today.start);
    if (!earlier) return entry;
    const missedAt = missedAtOf(entry.card.id, earlier, today);
    return withMistake({ ...entry, memory: fold(entry.card.id, earlier, weights) }, missedAt, today);
  });
}

/** Planned for seven in the evening, so that the hour of a visit changes nothing. */
const afterDayStartMs = 15 * 3_600_000;

async function loadDayPlan(userId: string, today: LocalDay, settings: StoredSettings | null): Promise<LoadedPlan> {
  const candidates = await loadCandidates(userId, today, settings);
  const deck = { ...candidates, entries: await beforeGrades(userId, candidates.entries, today) };
  return loadPlan(userId, today.start + afterDayStartMs, today, { deck });
}

export const readDayPlan = sharedRead(loadDayPlan);

export const dayPlan = async (userId: string, today: LocalDay, settings: StoredSettings | null): Promise<Plan> =>
  (await readDayPlan(userId, today, settings)).plan;

/** The steps without the cards that were finished today, and not missed since. */
export function stepsLeft(steps: readonly Step[], entries: readonly CandidateCard[], today: Day): readonly Step[] {
  const finished = new Set(
    entries
      .filter((entry) => isFinished(entry, today.start) && !isWaitingMistake(entry, today))
      .map(({ card }) => card.id),
  );
  const byId = new Map(entries.map(({ card }) => [card.id, card]));
  const lengthOf = (ids: readonly string[]): number =>
    ids.reduce((sum, id) => sum + secondsToGrade(byId.get(id) ?? { id }, false), 0);
  return steps.flatMap((step): readonly Step[] => {
    if (step.kind !== 'cards' || step.isMisses) return [step];
    const cards = step.cards.filter((id) => !finished.has(id));
    const minutes = wholeMinutes((step.minutes * lengthOf(cards)) / lengthOf(step.cards));
    return cards.length > 0 ? [{ ...step, cards, minutes }] : [];
  });
}
