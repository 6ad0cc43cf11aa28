// The cards that are due for a learner today.
import 'server-only';
import { allCards, cardsFor } from '#lib/node/content/cards.ts';
import { lessonAsking } from '#lib/node/content/lessons.ts';
import type { Card } from '#lib/study/card.ts';
import type { Day } from '#lib/study/day.ts';
import { isBeyond } from '#lib/study/depth.ts';
import { isDue, newCardsPerDay } from '#lib/study/queue.ts';
import type { Memory } from '#lib/study/schedule.ts';
import { memoryOf } from './card-rows.ts';
import { type Database, database } from './db.ts';
import { depthOf } from './depth.ts';
import { ownCardsOf } from './own-cards.ts';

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
  const [own, states, read, seenToday, wrong, depth] = await Promise.all([
    ownCardsOf(db, userId),
    db.cardState.findMany({ where: { userId }, orderBy: { due: 'asc' } }),
    db.lessonRead.findMany({ where: { userId }, select: { slug: true } }),
    firstGradesSince(db, userId, new Date(today.start)),
    wrongAndCertain(db, userId),
    depthOf(userId),
  ]);
  const known = new Map([...own, ...cardsFor(states.map(({ cardId }) => cardId))].map((card) => [card.id, card]));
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
  const unstarted = [...allCards(), ...own].filter(
    (card) => (card.own || readSlugs.has(card.lesson)) && !started.has(card.id),
  );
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
