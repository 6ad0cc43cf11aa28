// Reviews. Every change to a card's memory appends one log row and updates the state, in one transaction. Two guards, both taught in the
// course: the row's id comes from the client, so repeating a request changes nothing (idempotency key), and the version that the client saw
// must be the newest (fencing token, checked by the resource).
import 'server-only';
import { allCards, cardById, cardsFor } from '#lib/node/content/cards.ts';
import { lessonAsking } from '#lib/node/content/lessons.ts';
import type { Card } from '#lib/study/card.ts';
import type { Day } from '#lib/study/day.ts';
import { isBeyond } from '#lib/study/depth.ts';
import { type CardEvent, eventToUndo, fold, isAside } from '#lib/study/fold.ts';
import { isDue, newCardsPerDay } from '#lib/study/queue.ts';
import type { GradeNumber, Memory } from '#lib/study/schedule.ts';
import { type Database, database, type Transaction } from './db.ts';
import { depthOf } from './depth.ts';
import { elapsedDaysSince } from './rule-change.ts';

type CardNow = { readonly version: number; readonly memory: Memory | null; readonly aside?: true };
type WriteResult =
  | ({ readonly kind: 'saved' } & CardNow)
  /** Another tab or device saved first; this is the state it left. */
  | ({ readonly kind: 'stale' } & CardNow)
  | { readonly kind: 'no-such-card' }
  | { readonly kind: 'nothing-to-undo' };

type Row = NonNullable<Awaited<ReturnType<Transaction['cardState']['findFirst']>>>;

export function memoryOf(row: Omit<Row, 'userId' | 'cardId' | 'version' | 'aside'>): Memory {
  return {
    due: row.due.getTime(),
    stability: row.stability,
    difficulty: row.difficulty,
    scheduledDays: row.scheduledDays,
    learningSteps: row.learningSteps,
    reps: row.reps,
    lapses: row.lapses,
    state: row.state,
    lastReview: row.lastReview?.getTime() ?? null,
  };
}

export function columnsOf(memory: Memory) {
  return {
    ...memory,
    due: new Date(memory.due),
    lastReview: memory.lastReview === null ? null : new Date(memory.lastReview),
  };
}

type LogRow = { id: string; kind: string; grade: number | null; undoes: string | null; at: Date };

export function eventOf(row: LogRow): CardEvent {
  const base = { id: row.id, at: row.at.getTime() };
  if (row.kind === 'grade') return { ...base, kind: 'grade', grade: row.grade as GradeNumber };
  if (row.kind === 'undo') return { ...base, kind: 'undo', undoes: row.undoes ?? '' };
  return { ...base, kind: row.kind as 'bring' | 'aside' | 'back' };
}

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

export type DueCard = {
  readonly card: Card;
  readonly memory: Memory | null;
  readonly version: number;
  /** See `remaining` in the queue. */
  readonly front?: boolean;
};
export type Deck = {
  readonly cards: readonly DueCard[];
  /** When the next card after these is due, always on a later day; null when there is none. */
  readonly nextDue: number | null;
  /** Includes cards that are set aside. */
  readonly inDeck: number;
};

export async function firstGradesSince(db: Database, userId: string, since: Date): Promise<number> {
  const graded = await db.reviewLog.findMany({
    where: { userId, kind: 'grade', at: { gte: since } },
    select: { cardId: true },
    distinct: ['cardId'],
  });
  const ids = graded.map((row) => row.cardId);
  const before = await db.reviewLog.findMany({
    where: { userId, kind: 'grade', at: { lt: since }, cardId: { in: ids } },
    select: { cardId: true },
    distinct: ['cardId'],
  });
  return ids.length - before.length;
}

/** For each lesson, when the learner was last certain about one of its demos and wrong. */
async function wrongAndCertain(db: Database, userId: string): Promise<ReadonlyMap<string, number>> {
  const rows = await db.prediction.findMany({
    where: { userId, sureness: 3, correct: false },
    orderBy: { at: 'asc' },
    select: { demoId: true, question: true, at: true },
  });
  return new Map(
    rows.flatMap(({ demoId, question, at }) => {
      const lesson = lessonAsking(demoId, question);
      return lesson ? [[lesson.slug, at.getTime()] as const] : [];
    }),
  );
}

/**
 * Today's cards: first those of lessons where the learner was certain and wrong, until they are graded; then due cards; then new cards of
 * lessons they have read, in the order of the course.
 */
export async function deckOf(userId: string, today: Day): Promise<Deck> {
  const db = await database();
  const [states, read, seenToday, wrong, depth] = await Promise.all([
    db.cardState.findMany({ where: { userId }, orderBy: { due: 'asc' } }),
    db.lessonRead.findMany({ where: { userId }, select: { slug: true } }),
    firstGradesSince(db, userId, new Date(today.start)),
    wrongAndCertain(db, userId),
    depthOf(userId),
  ]);
  const known = new Map(cardsFor(states.map(({ cardId }) => cardId)).map((card) => [card.id, card]));
  // A card that the course no longer has keeps its log but is not asked.
  const kept = states.filter((row) => known.has(row.cardId));
  const mine = kept.flatMap((row) => {
    const card = known.get(row.cardId);
    if (!card || row.aside) return [];
    const memory = memoryOf(row);
    const front =
      !card.practice &&
      (memory.lastReview ?? Number.NEGATIVE_INFINITY) < (wrong.get(card.lesson) ?? Number.NEGATIVE_INFINITY);
    return [{ card, memory, version: row.version, ...(front ? { front } : {}) }];
  });
  const ready = mine.filter(({ memory }) => isDue(memory, today));
  const due = [...ready.filter(({ front }) => front), ...ready.filter(({ front }) => !front)];
  const started = new Set(kept.map((row) => row.cardId));
  const readSlugs = new Set(read.map((row) => row.slug));
  const unstarted = allCards().filter((card) => readSlugs.has(card.lesson) && !started.has(card.id));
  // The lesson folds away the passages that deeper cards ask about. The learner can still study them from the deck.
  const fresh = unstarted.filter((card) => !isBeyond(card.depth, depth));
  const room = Math.max(0, newCardsPerDay - seenToday);
  const offered = fresh.slice(0, room).map((card) => ({ card, memory: null, version: 0 }));
  const dueIds = new Set(due.map(({ card }) => card.id));
  const later = mine.filter(({ card }) => !dueIds.has(card.id)).map(({ memory }) => memory.due);
  const tomorrow = fresh.length > room ? [today.end] : [];
  const waiting = [...later, ...tomorrow];
  return {
    cards: [...due, ...offered],
    nextDue: waiting.length > 0 ? Math.max(Math.min(...waiting), today.end) : null,
    inDeck: kept.length + unstarted.length,
  };
}

/** The number of waiting cards, for the navigation. */
export async function dueCount(userId: string, today: Day): Promise<number> {
  return (await deckOf(userId, today)).cards.length;
}
