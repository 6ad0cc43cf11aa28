// A mistake is open from a miss or an Again until its card is right on a later day. That depends on the learner's time
// zone, which a log does not know, so it is worked out when cards are read and is never stored.
import type { Day } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { isOwnId } from '../card.ts';
import { type CardEvent, effectiveEvents, isAside, isImported } from './fold.ts';
import { blankNumberOf, type QueuedCard } from './queue.ts';
import type { GradeNumber, Memory } from './schedule.ts';

/** 0 for today. Other days count as 24 hours, so before a change of the clocks they begin at 3 or 5 instead of 4. */
export const dayNumberOf = (at: number, { start, end }: Day): number =>
  at < end ? Math.min(0, Math.floor((at - start) / dayMs)) : 1 + Math.floor((at - end) / dayMs);

export const isLaterDay = (at: number, than: number, today: Day): boolean =>
  dayNumberOf(at, today) > dayNumberOf(than, today);

/** One that is not in a log yet. */
type NewGrade = { readonly kind: 'grade'; readonly grade: GradeNumber; readonly at: number; readonly id?: undefined };

/**
 * `missedAt` after an event. Again is one more miss: knowing the answer a minute after reading it proves nothing. But
 * mistakes pass the day's limits, so it opens none on an own card or in an imported history, which can be large.
 */
export function missedAfter(
  cardId: string,
  missedAt: number | undefined,
  event: CardEvent | NewGrade,
  today: Day,
): number | undefined {
  if (event.kind !== 'grade') return event.kind === 'miss' ? event.at : missedAt;
  const { id = '', grade, at } = event;
  if (missedAt === undefined) return grade === 1 && !isOwnId(cardId) && !isImported(id) ? at : undefined;
  if (grade === 1) return Math.max(missedAt, at);
  return isLaterDay(at, missedAt, today) ? undefined : missedAt;
}

/** When a card with this log was last missed, if that mistake is open. */
export function missedAtOf(cardId: string, events: readonly CardEvent[], today: Day): number | undefined {
  let missedAt: number | undefined;
  for (const event of effectiveEvents(events)) missedAt = missedAfter(cardId, missedAt, event, today);
  return missedAt === undefined || isAside(events) ? undefined : missedAt;
}

type Missable = {
  readonly memory: Memory | null;
  readonly aside?: boolean | undefined;
  readonly missedAt?: number | undefined;
};

/** An open mistake is due by the day after its miss, whatever the scheduler says. */
export function dueAsMistake(memory: Memory, missedAt: number | undefined, today: Day): Memory {
  if (missedAt === undefined) return memory;
  return { ...memory, due: Math.min(memory.due, missedAt < today.start ? today.start : today.end) };
}

/** The card with its open mistake, if it has one, and with the date that follows from it. */
export function withMistake<E extends Missable>(entry: E, missedAt: number | undefined, today: Day): E & Missable {
  if (missedAt === undefined) return entry;
  return { ...entry, missedAt, memory: entry.memory && dueAsMistake(entry.memory, missedAt, today) };
}

/** An open mistake that was not asked yet today, or was missed again since. */
export function isWaitingMistake({ memory, aside, missedAt }: Missable, today: Day): boolean {
  if (missedAt === undefined || aside) return false;
  // A miss makes the card due at once, and any grade moves that date on. This also orders two in one millisecond.
  return missedAt < today.start || !memory || memory.due <= missedAt;
}

/** A mistake that waits and was made today. The learner has just read its answer, so asking it now proves little. */
export function isFreshMistake(entry: Missable, today: Day): boolean {
  return isWaitingMistake(entry, today) && (entry.missedAt ?? 0) >= today.start;
}

/** The marks by which a round orders a mistake: one of an earlier day comes first, and one of today comes last. */
export function placeAsMistake(entry: Missable, today: Day): Pick<QueuedCard, 'front' | 'last'> {
  if (!isWaitingMistake(entry, today)) return {};
  return isFreshMistake(entry, today) ? { last: true } : { front: true };
}

/**
 * The mistakes that wait, those that were asked longest ago first, so that each gets its turn on short evenings. The
 * blanks of one template keep its order, since each quotes the right words of those before it.
 */
export function waitingMistakes<E extends Missable & Pick<QueuedCard, 'card'>>(
  deck: readonly E[],
  today: Day,
): readonly E[] {
  const askedAt = ({ memory, missedAt = 0 }: E): number => Math.max(missedAt, memory?.lastReview ?? 0);
  return deck
    .filter((entry) => isWaitingMistake(entry, today))
    .sort((one, two) => askedAt(one) - askedAt(two) || blankNumberOf(one) - blankNumberOf(two));
}
