// Reads the states of a learner's cards, and what happened to them today. Never reads older rows of the log.
import 'server-only';
import { ownPrefix } from '#lib/cards/card.ts';
import type { Entry } from '#lib/cards/schedule/priority.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';
import { inMs, type Read, storedTime } from '../reader.ts';

export type State = { readonly memory: Memory | null; readonly version: number; readonly aside: boolean };
type StoredState = State & { readonly memory: Memory };
type States = ReadonlyMap<string, StoredState>;
export const unstarted: State = { memory: null, version: 0, aside: false };

type Row = [
  string,
  number | null,
  number | null,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
];

const select = `SELECT cardId, ${inMs('lastReview')}, decay, version, aside, ${inMs('due')}, stability, difficulty,
  scheduledDays, learningSteps, reps, lapses, state FROM CardState WHERE userId = :userId`;

function stateOf(row: Row): [string, StoredState] {
  const [
    id,
    lastReview,
    decay,
    version,
    aside,
    due,
    stability,
    difficulty,
    scheduledDays,
    learningSteps,
    reps,
    lapses,
    state,
  ] = row;
  const memory = { due, stability, difficulty, scheduledDays, learningSteps, reps, lapses, state, lastReview };
  return [id, { memory: decay === null ? memory : { ...memory, decay }, version, aside: aside === 1 }];
}

// Two ranges of the key, so that thousands of own cards between them are never visited.
const ofCourse = `${select} AND cardId < '${ownPrefix}' UNION ALL ${select} AND cardId > '${ownPrefix}~'`;
const ofIds = `${select} AND cardId IN (SELECT value FROM json_each(:ids))`;

export const courseStates = (read: Read, userId: string): States =>
  new Map(read<Row>(ofCourse, { userId }).map(stateOf));

export const statesOf = (read: Read, userId: string, ids: readonly string[]): States =>
  new Map(read<Row>(ofIds, { userId, ids: JSON.stringify(ids) }).map(stateOf));

/** SQL for the rows of the log from `:since` on that were not undone. */
export const standingSince = `FROM ReviewLog INDEXED BY ReviewLog_userId_at_idx WHERE userId = :userId AND at >= :since AND id NOT IN
  (SELECT undoes FROM ReviewLog WHERE userId = :userId AND at >= :since AND undoes IS NOT NULL)`;

/** SQL for a row of the log that was not imported. */
export const doneHere = `id NOT GLOB 'import-*'`;

type Activity = readonly [id: string, grades: number, firstGrade: number | null, lastBring: number | null];

const activity = `SELECT cardId, sum(kind = 'grade'), ${inMs(`min(at) FILTER (WHERE kind = 'grade')`)},
  ${inMs(`max(at) FILTER (WHERE kind = 'bring')`)} ${standingSince} AND at <= :until
  AND kind IN ('grade', 'bring') AND ${doneHere} GROUP BY cardId`;

/** The cards that the learner graded or brought today. */
export function activityOf(read: Read, userId: string, today: Day): ReadonlyMap<string, Activity> {
  const [since, until] = [storedTime(today.start), storedTime(today.end)];
  return new Map(read<Activity>(activity, { userId, since, until }).map((row) => [row[0], row]));
}

/** Adds what happened to the card today. */
export function withActivity<E extends Entry>(entry: E, done: ReadonlyMap<string, Activity>, today: Day): E & Entry {
  const { card, memory } = entry;
  const lastReview = memory?.lastReview ?? 0;
  if (lastReview < today.start && !done.has(card.id)) return entry;
  const [, grades = 0, begunAt, broughtAt] = done.get(card.id) ?? [];
  return {
    ...entry,
    ...(begunAt && grades >= (memory?.reps ?? 0) ? { begunAt } : {}),
    ...(broughtAt ? { broughtAt } : {}),
    ...(grades === 0 && lastReview >= today.start ? { importedReview: lastReview } : {}),
  };
}
