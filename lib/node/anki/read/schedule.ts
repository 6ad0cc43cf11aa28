// Converts Anki's schedule of a card to ours. Any number in the file may be absurd, so each is checked or clamped.
import { FSRS6_DECAY, FSRS6_DEFAULT_WEIGHTS } from 'ts-fsrs/models/fsrs-6';
import { type GradeNumber, type Memory, newMemory, retentionGoal } from '#lib/cards/schedule/schedule.ts';
import { dayMs } from '#lib/time.ts';
import { withExactTimes } from '../round-trip.ts';
import type { AnkiRow } from './database.ts';
import { type FileGrade, type FileSchedule, longAgo } from './file-note.ts';
import type { CollectionSettings } from './settings.ts';

const integers = <Name extends string>(...names: Name[]): Record<Name, 'integer'> =>
  Object.fromEntries(names.map((name) => [name, 'integer'])) as Record<Name, 'integer'>;

export const cardColumns = {
  ...integers('id', 'nid', 'did', 'ord', 'mod', 'type', 'queue', 'due', 'ivl', 'factor', 'reps', 'lapses', 'left'),
  ...integers('odue', 'odid'),
  data: 'text',
} as const;
export const reviewColumns = integers('id', 'cid', 'ease', 'factor', 'type');
export type CardRow = AnkiRow<typeof cardColumns>;
export type ReviewRow = AnkiRow<typeof reviewColumns>;

const maxDays = 36_500;
const cardType = { new: 0, learning: 1, review: 2, relearning: 3 } as const;
const reviewType = { learning: 0, relearning: 2, filtered: 3 } as const;
const suspendedQueue = -1;

const clamp = (value: number, min: number, max: number): number => Math.min(Math.max(value, min), max);

/** Allows for a clock that is a minute fast. */
export const isPast = (at: number, now: number): boolean => at >= longAgo && at <= now + 60_000;

export const changeTime = (seconds: number, now: number): number =>
  isPast(seconds * 1000, now) ? Math.min(seconds * 1000, now) : longAgo;

/** Rescheduling by hand has no button, and a preview in a filtered deck has no factor. Neither is a grade. */
function gradesIn(
  { id, ease, factor, type }: ReviewRow,
  { isFirstScheduler }: CollectionSettings,
): readonly FileGrade[] {
  if (ease < 1 || ease > 4 || type > reviewType.filtered || (type === reviewType.filtered && factor === 0)) return [];
  const lacksHard = isFirstScheduler && (type === reviewType.learning || type === reviewType.relearning);
  return [[id, (lacksHard && ease > 1 ? Math.min(ease + 1, 4) : ease) as GradeNumber]];
}

/**
 * Stability, difficulty, the forgetting curve, the time of the last review and custom data, as far as Anki stored them.
 */
function fsrsData(json: string): Partial<Record<'s' | 'd' | 'decay' | 'lrt', number> & { cd: unknown }> {
  try {
    const values = Object.entries(JSON.parse(json || '{}'));
    return Object.fromEntries(
      values.filter(([key, value]) => key === 'cd' || (typeof value === 'number' && value > 0)),
    );
  } catch {
    return {};
  }
}

/** The difficulty at which FSRS would grow the interval by this ease, from its formula for stability after Good. */
function difficultyFor(ease: number, stability: number): number {
  const [scale = 0, damping = 0, gain = 0] = FSRS6_DEFAULT_WEIGHTS.slice(8);
  return 11 - (ease - 1) / (Math.exp(scale) * stability ** -damping * Math.expm1((1 - retentionGoal) * gain));
}

/** A filtered deck keeps the real value in `odue`. */
const realDue = (card: CardRow): number => (card.odid !== 0 && card.odue !== 0 ? card.odue : card.due);

/** The place of a new card in Anki's queue; 0 for any other. */
export const newPositionOf = (card: CardRow): number => (card.type === cardType.new ? realDue(card) : 0);

/** The date is in seconds for a step within a day, else in days since the collection began. */
function dueOf(card: CardRow, { createdAt }: CollectionSettings): { readonly start: number; readonly middle: number } {
  const due = realDue(card);
  if (due > 1e9) return { start: due * 1000, middle: due * 1000 };
  return { start: createdAt + due * dayMs, middle: createdAt + (due + 0.5) * dayMs };
}

function memoryOf(card: CardRow, lastGrade: number | undefined, settings: CollectionSettings, now: number): Memory {
  const { s, d, cd, decay = FSRS6_DECAY, lrt = 0 } = fsrsData(card.data);
  const { start, middle } = dueOf(card, settings);
  const interval = clamp(card.ivl, 0, maxDays);
  const scheduledDays = card.type === cardType.review ? Math.max(1, interval) : 0;
  const estimate = Math.min(middle - scheduledDays * dayMs, card.mod * 1000);
  const stated = lrt * 1000 > (lastGrade ?? 0) ? lrt * 1000 : 0;
  const lastReview = [stated, lastGrade ?? 0, estimate].find((at) => isPast(at, now)) ?? longAgo;
  const read = { due: start, lastReview };
  const exact = withExactTimes(read, cd);
  // The middle of Anki's day is on the same date here, even if the two days start a few hours apart.
  const due = exact === read ? middle : exact.due;
  const stability = clamp(s ?? Math.max(1, interval), 0.001, maxDays);
  return {
    due: due >= longAgo && due <= now + (maxDays + 7) * dayMs ? due : lastReview,
    stability,
    difficulty: clamp(d ?? difficultyFor((card.factor || 2500) / 1000, stability), 1, 10),
    scheduledDays,
    learningSteps: card.type === cardType.learning && card.left % 1000 === 1 ? 1 : 0,
    reps: clamp(card.reps, 1, 100_000),
    lapses: clamp(card.lapses, 0, 100_000),
    state: card.type,
    lastReview: exact.lastReview,
    ...(Math.abs(decay - FSRS6_DECAY) < 0.001 ? {} : { decay: clamp(decay, 0.1, 0.8) }),
  };
}

/** `reviews` are in the past, oldest first. */
export function scheduleOf(
  card: CardRow,
  reviews: readonly ReviewRow[],
  settings: CollectionSettings,
  now: number,
): FileSchedule {
  const grades = reviews.flatMap((review) => gradesIn(review, settings));
  const isStudied = card.type > cardType.new && card.type <= cardType.relearning;
  const memory = isStudied ? memoryOf(card, grades.at(-1)?.[0], settings, now) : null;
  const since = Math.max(reviews.at(-1)?.id ?? longAgo, memory?.lastReview ?? longAgo);
  return {
    grades,
    // A new card that has grades was reset.
    memory: memory ?? (grades.length > 0 ? newMemory(since) : null),
    since,
    suspended: card.queue === suspendedQueue,
    changedAt: changeTime(card.mod, now),
  };
}
