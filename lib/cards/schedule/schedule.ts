// When a card comes back: FSRS-6 (ts-fsrs). Pure: the time is an argument and the fuzz is seeded by card id and
// repetition, so that the browser and the server give a grade the same interval.
import { State } from 'ts-fsrs';
import { FSRS6_DECAY, FSRS6_DEFAULT_WEIGHTS, forgettingCurve } from 'ts-fsrs/models/fsrs-6';
import { perObject } from '#lib/memo.ts';
import { dayMs, type EpochMs } from '#lib/time.ts';
import { type CardScheduler, makeScheduler } from './scheduler.ts';

/** 1 Again, 2 Hard, 3 Good, 4 Easy. */
export type GradeNumber = 1 | 2 | 3 | 4;

/** What we know about a learner's memory of one card. Times are milliseconds since 1970, so that it survives JSON. */
export type Memory = {
  readonly due: EpochMs;
  readonly stability: number;
  readonly difficulty: number;
  readonly scheduledDays: number;
  readonly learningSteps: number;
  readonly reps: number;
  readonly lapses: number;
  /** A `State` of ts-fsrs: 0 new, 1 learning, 2 review, 3 relearning. */
  readonly state: number;
  /** The time of the last grade. */
  readonly lastReview: EpochMs | null;
  /** The time of the last miss, until the next grade. */
  readonly lapsedAt?: EpochMs;
  /** The shape of the forgetting curve, if personal weights were used. */
  readonly decay?: number;
};

/** A learner's personal parameters of FSRS-6; null for the standard ones. */
export type Weights = readonly number[] | null;

/** A card is due when the chance to recall it has fallen to this. */
export const retentionGoal = 0.9;

const schedulerWith = perObject((weights: readonly number[]) => makeScheduler(weights, retentionGoal));
const schedulerOf = (weights: Weights): CardScheduler => schedulerWith(weights ?? FSRS6_DEFAULT_WEIGHTS);

const minute = 60_000;
const hour = 60 * minute;
const minNight = 6 * hour;

/** Clocks differ. A time before the last review would be a negative interval, which the library refuses. */
const notBefore = (memory: Memory, now: EpochMs) => Math.max(now, memory.lastReview ?? now);

/** The days between two reviews, rounded, in any zone. The next morning is a day later, however short the night. */
export function elapsedDays(lastReview: EpochMs, now: EpochMs): number {
  const passed = now - lastReview;
  return Math.max(Math.round(passed / dayMs), passed >= minNight ? 1 : 0);
}

const statuses = ['new', 'learning', 'review', 'learning'] as const;

/** The library counts midnights in UTC, and refuses times up to 1970. So each grade is given at this far-off time. */
const libraryNow = Date.UTC(5000, 0);

function toLibrary(cardId: string, memory: Memory, at: EpochMs): Parameters<CardScheduler['review']>[0]['card'] {
  const { stability, difficulty, scheduledDays, reps, lapses, lastReview } = memory;
  const state = memory.state as State;
  return {
    ...{ stability, difficulty, scheduledDays, reps, lapses, state },
    // It refuses an empty id.
    cardId: cardId || 0,
    dueAt: new Date(libraryNow),
    lastReviewAt: lastReview === null ? null : new Date(libraryNow - elapsedDays(lastReview, at) * dayMs),
    learningStep: memory.learningSteps,
    scheduleStatus: statuses[state],
  };
}

function fromLibrary(card: ReturnType<CardScheduler['review']>['card'], at: EpochMs): Memory {
  return {
    due: at + card.dueAt.getTime() - libraryNow,
    stability: card.stability,
    difficulty: card.difficulty,
    scheduledDays: card.scheduledDays,
    learningSteps: card.learningStep,
    reps: card.reps,
    lapses: card.lapses,
    state: card.state,
    lastReview: at,
  };
}

/** A card that was never graded, due at once. */
export const newMemory = (now: EpochMs): Memory => ({
  due: now,
  stability: 0,
  difficulty: 0,
  scheduledDays: 0,
  learningSteps: 0,
  reps: 0,
  lapses: 0,
  state: State.New,
  lastReview: null,
});

/** Of a card that was only ever paused, or whose miss was taken back. It counts as a card without events. */
export const untouchedMemory: Memory = newMemory(0);

export const isUntouched = (memory: Memory | null): boolean => !memory || (memory.due === 0 && memory.reps === 0);

/** The memory after one grade. */
type Rule = (cardId: string, memory: Memory, grade: GradeNumber, now: EpochMs, weights?: Weights) => Memory;

const gradedByElapsedDays: Rule = (cardId, memory, grade, now, weights = null) => {
  const at = notBefore(memory, now);
  const scheduler = schedulerOf(weights);
  const { card } = scheduler.review({ card: toLibrary(cardId, memory, at), now: new Date(libraryNow), grade });
  return weights ? { ...fromLibrary(card, at), decay: scheduler.model.config.weights[20]! } : fromLibrary(card, at);
};

/** Knowing a learnt card again on the same day proves nothing, so its interval does not grow. */
const gradedOncePerDay: Rule = (cardId, memory, grade, now, weights) => {
  const at = notBefore(memory, now);
  const isSameDay = memory.lastReview !== null && elapsedDays(memory.lastReview, at) === 0;
  if (memory.state === State.Review && isSameDay && grade > 1) {
    return { ...memory, reps: memory.reps + 1, lastReview: at, due: at + Math.max(1, memory.scheduledDays) * dayMs };
  }
  return gradedByElapsedDays(cardId, memory, grade, at, weights);
};

type Strength = Pick<Memory, 'stability' | 'difficulty'>;

const weakestOf = (...all: readonly Strength[]): Strength => ({
  stability: Math.min(...all.map(({ stability }) => stability)),
  difficulty: Math.max(...all.map(({ difficulty }) => difficulty)),
});

/** FSRS lets a stable card off lightly on the day of its last review. Here that costs as much as on the next day. */
function afterAgain(before: Strength, days: number, weights: Weights): Strength {
  const after = (elapsed: number): Strength =>
    schedulerOf(weights).model.step({ memoryState: before, elapsedDays: elapsed, rating: 1 });
  return weakestOf(after(days), after(Math.max(1, days)));
}

/** Whether a miss is the card's first since its last grade, or its first of a day. A new card can fall only once. */
export function isLapse({ lastReview, lapsedAt }: Memory, at: EpochMs): boolean {
  if (lapsedAt === undefined) return true;
  return lastReview !== null && elapsedDays(lastReview, at) > elapsedDays(lastReview, lapsedAt);
}

/**
 * The memory after a miss: due at once, and as weak as after Again. It is no review, so the card keeps its learning
 * step, its `lastReview` and the `reps` that seed the fuzz. A new card stays new, and falls at its first grade.
 */
export function lapsed(memory: Memory, now: EpochMs, weights: Weights = null): Memory {
  const last = memory.lapsedAt ?? memory.lastReview ?? now;
  const at = Math.max(now, last);
  const marked = { ...memory, due: Math.min(memory.due, now), scheduledDays: 0, lapsedAt: at };
  if (memory.state === State.New || !isLapse(memory, at)) return marked;
  const lapses = memory.lapses + Number(memory.state === State.Review && memory.lapsedAt === undefined);
  return { ...marked, ...weakestOf(memory, afterAgain(memory, elapsedDays(last, at), weights)), lapses };
}

/** A missed card as FSRS and Anki would have it after Again. */
export function asFailed({ lapsedAt, ...memory }: Memory, weights: Weights = null): Memory {
  if (lapsedAt === undefined) return memory;
  const failed = { ...memory, lastReview: lapsedAt };
  if (memory.state === State.New) return { ...failed, ...afterAgain(memory, 0, weights), state: State.Learning };
  return memory.state === State.Review ? { ...failed, state: State.Relearning } : failed;
}

/**
 * After a miss, a grade counts the days since that miss, and gains nothing on the same day. It also gets no more than
 * it would by the days since the last grade: FSRS alone rates Again and a late Good above a first Good.
 */
export const graded: Rule = (cardId, memory, grade, now, weights = null) => {
  if (memory.lapsedAt === undefined) return gradedOncePerDay(cardId, memory, grade, now, weights);
  const { lapsedAt, ...unmarked } = memory;
  const usual = gradedOncePerDay(cardId, unmarked, grade, now, weights);
  const failed = asFailed(memory, weights);
  const days = elapsedDays(lapsedAt, notBefore(failed, now));
  const relearnt = gradedByElapsedDays(cardId, failed, grade, now, weights);
  const limit = grade === 1 ? afterAgain(failed, days, weights) : days === 0 ? failed : relearnt;
  const scheduledDays = Math.min(usual.scheduledDays, days === 0 ? 1 : Math.max(1, relearnt.scheduledDays));
  const due = usual.due - (usual.scheduledDays - scheduledDays) * dayMs;
  return { ...usual, ...weakestOf(usual, relearnt, limit), scheduledDays, due, lapses: memory.lapses };
};

/** The chance, from 0 to 1, that the learner still knows the card; 0 if it was never graded, or missed since. */
export function retrievability(memory: Memory, now: EpochMs): number {
  if (memory.state === State.New || memory.lastReview === null || memory.lapsedAt !== undefined) return 0;
  const days = (notBefore(memory, now) - memory.lastReview) / dayMs;
  return forgettingCurve(memory.decay ?? FSRS6_DECAY, days, memory.stability);
}

/** A length of time as a person says it: `now`, `10 min`, `3 h`, `12 days`, `4 months`, `1.5 years`. */
export function durationText(lengthMs: number): string {
  if (lengthMs < minute / 2) return 'now';
  const minutes = Math.round(lengthMs / minute);
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.round(lengthMs / hour);
  if (hours < 24) return `${hours} h`;
  const days = Math.round(lengthMs / dayMs);
  if (days === 1) return '1 day';
  if (days < 60) return `${days} days`;
  if (days < 365) return `${Math.round(days / 30.4)} months`;
  const years = (days / 365).toFixed(1).replace(/\.0$/, '');
  return years === '1' ? '1 year' : `${years} years`;
}
