// Reviews. Every change to a card's memory appends one log row and updates the state, in one transaction. Two guards, both taught in the
// course: the row's id comes from the client, so repeating a request changes nothing (idempotency key), and the version that the client saw
// must be the newest (fencing token, checked by the resource).
import 'server-only';
import { cardById } from '#lib/node/content/cards.ts';
import { eventToUndo, fold, isAside } from '#lib/study/fold.ts';
import type { GradeNumber, Memory } from '#lib/study/schedule.ts';
import { columnsOf, eventOf, memoryOf } from './card-rows.ts';
import { database, type Transaction } from './db.ts';
import { elapsedDaysSince } from './rule-change.ts';

type CardNow = { readonly version: number; readonly memory: Memory | null; readonly aside?: true };
type WriteResult =
  | ({ readonly kind: 'saved' } & CardNow)
  /** Another tab or device saved first; this is the state it left. */
  | ({ readonly kind: 'stale' } & CardNow)
  | { readonly kind: 'no-such-card' }
  | { readonly kind: 'nothing-to-undo' };

const ifAside = (aside: boolean) => (aside ? ({ aside } as const) : {});

async function stateNow(db: Transaction, userId: string, cardId: string): Promise<CardNow> {
  const row = await db.cardState.findUnique({ where: { userId_cardId: { userId, cardId } } });
  if (!row) return { version: 0, memory: null };
  return { version: row.version, memory: memoryOf(row), ...ifAside(row.aside) };
}

/** An event that a client may append. The server adds the time. */
export type NewEvent = { readonly id: string; readonly cardId: string; readonly seenVersion: number | 'any' } & (
  | { readonly kind: 'grade'; readonly grade: GradeNumber }
  | { readonly kind: 'undo' | 'bring' | 'aside' | 'back' }
);

async function append(
  db: Transaction,
  userId: string,
  wanted: NewEvent,
  now: number,
  since: number,
): Promise<WriteResult> {
  const { id, cardId } = wanted;
  const current = await stateNow(db, userId, cardId);
  const repeated = await db.reviewLog.findUnique({ where: { id }, select: { userId: true, cardId: true } });
  if (repeated) {
    const own = repeated.userId === userId && repeated.cardId === cardId;
    return { kind: own ? 'saved' : 'stale', ...current };
  }
  if (wanted.seenVersion !== 'any' && wanted.seenVersion !== current.version) return { kind: 'stale', ...current };
  const rows = await db.reviewLog.findMany({ where: { userId, cardId }, orderBy: { version: 'asc' } });
  const history = rows.map(eventOf);
  // The times in a log never decrease, even if the machine's clock goes back.
  const at = Math.max(now, history.at(-1)?.at ?? 0);
  const undoes = wanted.kind === 'undo' ? eventToUndo(history) : null;
  if (wanted.kind === 'undo' && undoes === null) return { kind: 'nothing-to-undo' };
  const grade = wanted.kind === 'grade' ? wanted.grade : null;
  const row = { id, kind: wanted.kind, grade, undoes, at: new Date(at) };
  const events = [...history, eventOf(row)];
  const [memory, aside] = [fold(cardId, events, since), isAside(events)];
  if (!memory) throw new Error('a log with an event in it has a state');
  const version = current.version + 1;
  await db.reviewLog.create({ data: { ...row, userId, cardId, version } });
  await db.cardState.upsert({
    where: { userId_cardId: { userId, cardId } },
    create: { userId, cardId, version, ...columnsOf(memory), aside },
    update: { version, ...columnsOf(memory), aside },
  });
  return { kind: 'saved', version, memory, ...ifAside(aside) };
}

/** The id or version is taken (P2002), or another process wrote to the file after we read it (P1008: SQLite is busy). */
const isOvertaken = (error: unknown) => ['P2002', 'P1008'].includes((error as { code?: string }).code ?? '');

/** Appends one event. Safe to repeat with the same id; `stale` when the card has changed since the client saw it. */
export async function appendEvent(userId: string, wanted: NewEvent, now: number): Promise<WriteResult> {
  if (!cardById(wanted.cardId)) return { kind: 'no-such-card' };
  const db = await database();
  const since = await elapsedDaysSince();
  for (let left = 3; ; left -= 1) {
    try {
      return await db.$transaction((transaction) => append(transaction, userId, wanted, now, since));
    } catch (error) {
      // Check again against the new state.
      if (left === 0 || !isOvertaken(error)) throw error;
    }
  }
}
