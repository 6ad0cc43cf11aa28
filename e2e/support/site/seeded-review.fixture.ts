// Gives a new learner exactly the cards that a test needs, and reads what the server has stored of them.

import path from 'node:path';
import type { Page } from '@playwright/test';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import { State } from 'ts-fsrs';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import { ownCardId } from '#lib/node/server/cards/cards.ts';
import { PrismaClient } from '#lib/node/store/generated/client.ts';
import { dayMs } from '#lib/time.ts';
import { hydrated } from '../scripts.ts';
import { data } from '../settings.ts';
import { markRead, viewerOf } from './given-work.ts';

/** A card of the course, or an own card with this `text` and `id` as its guid. */
type Seed = { readonly id: string; readonly lapses?: number; readonly text?: { front: string; back: string } };

export async function withDatabase<T>(
  work: (db: PrismaClient) => Promise<T>,
  file = path.join(data, 'site.db'),
): Promise<T> {
  const db = new PrismaClient({ adapter: new PrismaBetterSqlite3({ url: `file:${file}` }) });
  return work(db).finally(() => db.$disconnect());
}

/** The rows of a card that came from Anki with its schedule, but without its reviews. */
async function addCard(db: PrismaClient, userId: string, seed: Seed, due: number): Promise<void> {
  const { id: guid, lapses = 0, text } = seed;
  const id = text ? ownCardId(guid, 0) : guid;
  const at = new Date(due - 5 * dayMs);
  const learnt = {
    stability: 5,
    difficulty: 5,
    scheduledDays: 5,
    learningSteps: 0,
    reps: 20,
    lapses,
    state: State.Review,
  };
  const memory: Memory = { ...learnt, due, lastReview: at.getTime() };
  const key = { userId, cardId: id, version: 1 };
  if (text) await db.ownCard.create({ data: { userId, id, guid, gap: 0, ...text, createdAt: at, changedAt: at } });
  await db.reviewLog.create({
    data: { ...key, id: `import-${crypto.randomUUID()}`, kind: 'set', memory: JSON.stringify(memory), at },
  });
  await db.cardState.create({ data: { ...key, ...learnt, due: new Date(due), lastReview: at } });
}

/** Opens a review in which these cards are due: core cards first, otherwise in this order. Returns the learner's id. */
export async function openReviewOf(page: Page, seeds: readonly Seed[]): Promise<string> {
  await markRead(page, ['leases']);
  const userId = await viewerOf(page);
  await withDatabase(async (db) => {
    await db.lessonRead.deleteMany({ where: { userId } });
    for (const [at, seed] of seeds.entries()) await addCard(db, userId, seed, Date.now() - dayMs + at * 1_000);
  });
  await page.goto('/review');
  await hydrated(page.getByRole('heading', { level: 1 }));
  return userId;
}

export function storedCards(
  userId: string,
): Promise<readonly { readonly scheduledDays: number; readonly reps: number }[]> {
  return withDatabase((db) =>
    db.cardState.findMany({ where: { userId }, omit: { version: true }, orderBy: { cardId: 'asc' } }),
  );
}
