// Stores a simulated learner's reviews, and the states that follow from them, in two statements.
import { randomUUID } from 'node:crypto';
import { fold } from '#lib/cards/schedule/fold.ts';
import type { Series } from '#lib/cards/stats/series.ts';
import { allCards } from '#lib/node/course/cards.ts';
import type { PrismaClient } from './generated/client.ts';

/** The cards that get the reviews, in this order. */
export const cardIds: readonly string[] = allCards()
  .map(({ id }) => id)
  .sort();

export async function storeReviews(db: PrismaClient, userId: string, log: readonly Series[]): Promise<void> {
  const cards = log.map(({ reviews }, at) => {
    const key = { userId, cardId: cardIds[at]! };
    const events = reviews.map((review, seen) => ({ ...review, id: randomUUID(), kind: 'grade' as const, seen }));
    const { due, lastReview, ...memory } = fold(key.cardId, events, null)!;
    return {
      rows: events.map((event) => ({ ...key, ...event, version: event.seen + 1, at: new Date(event.at) })),
      state: { ...key, ...memory, version: events.length, due: new Date(due), lastReview: new Date(lastReview!) },
    };
  });
  await db.reviewLog.createMany({ data: cards.flatMap(({ rows }) => rows) });
  await db.cardState.createMany({ data: cards.map(({ state }) => state) });
}
