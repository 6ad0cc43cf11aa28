// A card's memory and history as Anki's columns. Anki numbers the four states of a card as FSRS does.
import { State } from 'ts-fsrs';
import { FSRS6_DECAY } from 'ts-fsrs/models/fsrs-6';
import type { HistoryStep } from '#lib/cards/schedule/fold.ts';
import { dueDate } from '#lib/cards/schedule/queue.ts';
import { asFailed, type Memory, retentionGoal } from '#lib/cards/schedule/schedule.ts';
import { dateAt, daysBetween, type LocalDay } from '#lib/day.ts';
import { customData } from '../round-trip.ts';
import { seconds, startingEase, steps } from './settings.ts';
import type { CollectionRow } from './tables.ts';

export const queues = { suspended: -1, new: 0, learning: 1, review: 2, learningByDay: 3 } as const;

/**
 * An overdue card keeps its date. On the day when the clocks go back, the queue may say a day later than the calendar.
 */
function dueDay(memory: Memory, today: LocalDay): number {
  const isAhead = memory.state === State.Review && memory.due >= today.start;
  return daysBetween(today.date, isAhead ? dueDate(memory, today) : dateAt(memory.due, today.zone));
}

function placeInQueue(memory: Memory, today: LocalDay): CollectionRow<'cards'> {
  if (memory.state === State.Learning) {
    const left = Math.max(1, steps.learning.length - memory.learningSteps);
    return { queue: queues.learning, due: seconds(memory.due), left };
  }
  const byDay = { due: dueDay(memory, today), ivl: Math.max(1, memory.scheduledDays) };
  if (memory.state === State.Review) return { ...byDay, queue: queues.review };
  // Anki takes a day or a time for a forgotten card. Mnemosyne reads both as a day, and would never ask the card again.
  return { ...byDay, queue: queues.learningByDay, left: steps.relearning.length };
}

/** New cards are asked in the order of `position`. */
export function scheduleColumns(stored: Memory | null, position: number, today: LocalDay): CollectionRow<'cards'> {
  if (!stored || stored.state === State.New) return { type: State.New, queue: queues.new, due: position, data: '{}' };
  const memory = asFailed(stored);
  const { state, reps, lapses, stability, difficulty, decay = FSRS6_DECAY, lastReview } = memory;
  const lrt = lastReview === null ? undefined : seconds(lastReview);
  const data = JSON.stringify({ s: stability, d: difficulty, dr: retentionGoal, decay, lrt, cd: customData(memory) });
  return { ...placeInQueue(memory, today), type: state, mod: lrt ?? 0, factor: startingEase, reps, lapses, data };
}

/** Days if positive, seconds if negative. */
function intervalOf({ state, scheduledDays, due, lastReview }: Memory): number {
  return state === State.Review ? scheduledDays : -seconds(Math.max(0, due - (lastReview ?? due)));
}

export function reviewColumns(step: HistoryStep): CollectionRow<'revlog'> {
  const before = asFailed(step.before);
  const after = asFailed(step.after);
  return {
    ivl: intervalOf(after),
    lastIvl: intervalOf(before),
    // With FSRS, Anki stores a difficulty of 1 to 10 here as 100 to 1100.
    factor: Math.round(100 + ((after.difficulty - 1) / 9) * 1000),
    // 0 learning, 1 review, 2 relearning.
    type: Math.max(0, before.state - 1),
  };
}
