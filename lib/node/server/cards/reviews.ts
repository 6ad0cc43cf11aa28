// Saves one review. Two guards, both taught in the course: the event's id comes from the client, so repeating a request changes nothing
// (idempotency key), and the version that the client saw must be the newest (fencing token). An event that waited for the network skips
// the second guard: the learner did that work, so it is merged at its own time.
import 'server-only';
import { applied, type CardEvent, eventToUndo, standing } from '#lib/cards/schedule/fold.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { database } from '../db.ts';
import { inMs, type Read, type Statements } from '../statements.ts';
import { type CardKey, type CardNow, logOf, storeEvents, storeStep } from './card-log.ts';
import { statesOf, unstarted } from './card-states.ts';
import { findCard } from './cards.ts';
import { rulesOf } from './rule-change.ts';

export type WriteResult =
  | ({ readonly kind: 'saved' } & CardNow)
  /** Another tab or device saved first; this is the state it left. */
  | ({ readonly kind: 'stale' } & CardNow)
  | { readonly kind: 'no-such-card' }
  | { readonly kind: 'nothing-to-undo' };

export type NewEvent = {
  readonly id: string;
  readonly cardId: string;
  readonly seenVersion: number | 'any';
  /** When the learner pressed, by the browser's estimate of the server's clock. Now, if left out. */
  readonly at?: number | undefined;
  /** It could not be sent at once. */
  readonly waited?: boolean | undefined;
} & (
  | { readonly kind: 'grade'; readonly grade: GradeNumber }
  /** Without `undoes`, it takes back the newest event that it can. */
  | { readonly kind: 'undo'; readonly undoes?: string | undefined }
  | { readonly kind: 'bring' | 'aside' | 'back' }
);

function stateNow(read: Read, { userId, cardId }: CardKey): CardNow {
  const { version, memory, aside } = statesOf(read, userId, [cardId]).get(cardId) ?? unstarted;
  return { version, memory, ...(aside ? { aside } : {}) };
}

/** An event that was sent at once and claims to be older than this comes from a wrong clock. */
const longestTripMs = 60_000;

/** Never in the future. An event that did not wait comes after all others, even if the machine's clock goes back. */
function timeOf({ at, waited }: NewEvent, newestAt: number, now: number): number {
  const given = Math.min(at ?? now, now);
  return waited ? given : Math.max(newestAt, given < now - longestTripMs ? now : given);
}

const seenBy = ({ seenVersion }: NewEvent, length: number): number => (seenVersion === 'any' ? length : seenVersion);

/** Null for an undo that has nothing to take back. */
function eventFor(wanted: NewEvent, log: readonly CardEvent[], now: number): CardEvent | null {
  const base = {
    id: wanted.id,
    at: timeOf(wanted, standing(log).at(-1)?.at ?? 0, now),
    seen: seenBy(wanted, log.length),
  };
  if (wanted.kind === 'grade') return { ...base, kind: 'grade', grade: wanted.grade };
  if (wanted.kind !== 'undo') return { ...base, kind: wanted.kind };
  const undoes = wanted.undoes ?? eventToUndo(log);
  return undoes === null ? null : { ...base, kind: 'undo', undoes };
}

/** `undone`: the undo of the event `:id` has arrived before it. */
type Summary = [length: number, newestAt: number | null, undone: number];
const summary = `SELECT count(*), ${inMs('max(at)')}, total(undoes = :id) FROM ReviewLog
  WHERE userId = :userId AND cardId = :cardId`;

function append(sql: Statements, userId: string, wanted: NewEvent, now: number): WriteResult {
  const { id, cardId, seenVersion } = wanted;
  if (!findCard(sql.read, userId, cardId)) return { kind: 'no-such-card' };
  const key = { userId, cardId };
  const state = stateNow(sql.read, key);
  const [repeated] = sql.read<[string, string]>('SELECT userId, cardId FROM ReviewLog WHERE id = :id', { id });
  if (repeated) return { kind: repeated[0] === userId && repeated[1] === cardId ? 'saved' : 'stale', ...state };
  // An undo that names its event means the same at any version.
  const isFenced = seenVersion !== 'any' && !wanted.waited && !(wanted.kind === 'undo' && wanted.undoes);
  const [length, newestAt, undone] = sql.read<Summary>(summary, { ...key, id })[0]!;
  if (isFenced && seenVersion !== length) return { kind: 'stale', ...state };
  const [at, rules] = [timeOf(wanted, newestAt ?? 0, now), rulesOf(sql.read, userId)];
  // A grade after all other events is one more step of the fold, so a long log need not be read.
  if (wanted.kind === 'grade' && state.memory && at > (newestAt ?? 0) && !undone) {
    const grade = { id, at, seen: seenBy(wanted, length), kind: wanted.kind, grade: wanted.grade };
    const after = { ...state, version: length + 1, memory: applied(cardId, state.memory, grade, rules) };
    return { kind: 'saved', ...storeStep(sql, key, [grade], after) };
  }
  const log = logOf(sql.read, key);
  const event = eventFor(wanted, log, now);
  return event ? { kind: 'saved', ...storeEvents(sql, key, log, [event], rules) } : { kind: 'nothing-to-undo' };
}

/** Appends one event. Safe to repeat with the same id; `stale` when the card has changed since the client saw it. */
export async function appendEvent(userId: string, wanted: NewEvent, now: number): Promise<WriteResult> {
  return (await database()).direct.write((sql) => append(sql, userId, wanted, now));
}
