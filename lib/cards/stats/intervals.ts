// The interval after each step of a card's history, as the review keeps it. The scheduler's own date can differ: its
// learning steps are minutes long, and it knows nothing of open mistakes.
import type { Day } from '#lib/day.ts';
import type { HistoryStep } from '../schedule/fold.ts';
import { missedAfter } from '../schedule/mistake.ts';
import { isLearning } from '../schedule/queue.ts';
import { durationText } from '../schedule/schedule.ts';

/** A failed card repeats in its round, but a plan asks it on the next day. */
const afterFailure = 'within 1 day';

function intervalOf({ event, after }: HistoryStep, isMistake: boolean): string {
  if (event.kind === 'miss') return afterFailure;
  if (event.kind === 'set' && after.lastReview !== null) return durationText(after.due - after.lastReview);
  if (event.kind !== 'grade') return '–';
  if (isLearning(after) && after.learningSteps === 0) return afterFailure;
  return isLearning(after) || isMistake ? '1 day' : durationText(after.due - event.at);
}

export function intervalsOf(cardId: string, history: readonly HistoryStep[], today: Day): readonly string[] {
  let missedAt: number | undefined;
  return history.map((step) => {
    missedAt = missedAfter(cardId, missedAt, step.event, today);
    return intervalOf(step, missedAt !== undefined);
  });
}
