// Which card comes next in a review. A card is due on a day, at any time of it. Learning steps are minutes long, so a
// card graded Again waits in the same session; when no other card is left it comes a little early.
import { State } from 'ts-fsrs';
import { type Day, dateAt, type LocalDay } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { isQuestionId } from '../card.ts';
import type { Memory } from './schedule.ts';

export type QueuedCard = {
  readonly id: string;
  readonly card?: { readonly id: string; readonly asks?: { readonly blankNumber?: number } };
  readonly memory: Memory;
  readonly version: number;
  /** A mistake that waits: it comes before the other cards of its kind, until it is graded. */
  readonly front?: boolean | undefined;
  /** A mistake of today: it comes after the other cards, until it is graded. */
  readonly last?: boolean | undefined;
  /** Set aside by the learner: never asked. */
  readonly aside?: boolean | undefined;
  /** Chosen for study before it is due: asked once, after all due cards. */
  readonly ahead?: boolean | undefined;
};

/** A blank of the template quotes the right words of those with a lower number. */
export const blankNumberOf = ({ card }: Pick<QueuedCard, 'card'>): number => card?.asks?.blankNumber ?? 0;

/** New cards on one day, so that reading many lessons does not add too many cards at once. */
export const newCardsPerDay = 20;
const isReview = ({ state }: Memory) => state === State.Review;
export const isLearning = ({ state }: Memory): boolean => state === State.Learning || state === State.Relearning;

export const isNew = ({ memory }: { readonly memory: Memory | null }): boolean => memory === null || memory.reps === 0;

const isFromEarlierDay = ({ lastReview }: Memory, today: Day): boolean =>
  lastReview !== null && lastReview < today.start;

/** Whether a card is asked on this day. New and learning cards always are. */
export function isDue(memory: Memory, today: Day): boolean {
  if (!isReview(memory)) return true;
  const { due, lastReview } = memory;
  // When the clocks go back a day has 25 hours, and a card reviewed in its first hour would be due again on the same
  // day.
  const isDone = lastReview !== null && lastReview >= today.start && due >= lastReview + dayMs;
  return due < today.end && !isDone;
}

export function dueDate(memory: Memory, today: LocalDay): string {
  return isDue(memory, today) ? today.date : dateAt(Math.max(memory.due, today.end), today.zone);
}

function questionsFirst<C extends QueuedCard>(cards: readonly C[], isFirst: (card: C) => boolean): readonly C[] {
  const questions = cards.filter(isFirst).sort((one, two) => blankNumberOf(one) - blankNumberOf(two));
  return [...questions, ...cards.filter((card) => !isFirst(card))];
}

function byUrgency<C extends QueuedCard>(cards: readonly C[], now: number, today: Day): readonly C[] {
  const asked = cards.filter((card) => !card.aside);
  const due = asked.filter((card) => isDue(card.memory, today));
  const others = due.filter((card) => !card.front && !card.last);
  const last = due.filter((card) => card.last);
  const learning = others.filter((card) => isLearning(card.memory)).sort((one, two) => one.memory.due - two.memory.due);
  const ripe = learning.filter((card) => card.memory.due <= now);
  const overnight = ripe.filter((card) => isFromEarlierDay(card.memory, today));
  return [
    ...due.filter((card) => card.front),
    // The weakest first. By its time, a card that was known only when it repeated would come last.
    ...overnight.sort((one, two) => one.memory.stability - two.memory.stability),
    ...ripe.filter((card) => !isFromEarlierDay(card.memory, today)),
    ...others.filter((card) => isReview(card.memory)),
    ...others.filter((card) => card.memory.state === State.New),
    ...asked.filter((card) => card.ahead && !isDue(card.memory, today)),
    ...questionsFirst(last, ({ id }) => isQuestionId(id)),
    ...learning.filter((card) => card.memory.due > now),
  ];
}

/**
 * The cards still to be asked in this session, in order. Any recall card may give away the answer to a question, so
 * the questions come first. A question that repeats or was missed today has shown its own answer, and keeps its place.
 * The cards that a plan has chosen stand between the earlier mistakes and today's, in the plan's order.
 */
export function remaining<C extends QueuedCard>(
  cards: readonly C[],
  now: number,
  today: Day,
  planned: readonly string[] = [],
): readonly C[] {
  const isFirst = ({ id, front, last, memory }: C): boolean =>
    isQuestionId(id) && !last && (front === true || (memory.lastReview ?? 0) < today.start);
  const places = new Map(planned.map((id, at) => [id, at]));
  const placeOf = ({ id, front, last }: C): number =>
    front ? -1 : last ? planned.length : (places.get(id) ?? planned.length);
  const ordered = byUrgency(cards, now, today).toSorted((one, two) => placeOf(one) - placeOf(two));
  return questionsFirst(ordered, isFirst);
}
