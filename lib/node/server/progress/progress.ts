// The lessons a learner has read, the cards they have kept, and totals.
import 'server-only';
import type { LocalDay } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { courseStates } from '../cards/card-states.ts';
import { database } from '../db.ts';
import { storeReading } from '../lessons/reading.ts';
import { deckOf } from '../plan/due-cards.ts';
import { newestAnswers } from '../quiz/quiz-answers.ts';
import { reader } from '../reader.ts';

type ReadResult = { readonly kind: 'saved' } | { readonly kind: 'no-such-lesson' };

export async function storeLessonRead(userId: string, slug: string, now: number): Promise<ReadResult> {
  if (!lessonBySlug(slug)) return { kind: 'no-such-lesson' };
  await storeReading(await database(), userId, slug, new Date(now));
  return { kind: 'saved' };
}

export async function readSlugs(userId: string): Promise<readonly string[]> {
  const db = await database();
  const rows = await db.lessonRead.findMany({ where: { userId }, orderBy: { at: 'asc' }, select: { slug: true } });
  return rows.map((row) => row.slug);
}

/**
 * Ids of the course's cards that this learner has kept and not set aside. For the named lessons that they have read, that includes every card not
 * set aside, as the lesson page shows.
 */
export async function keptCards(userId: string, slug?: string): Promise<readonly string[]> {
  const db = await database();
  const [states, read] = await Promise.all([
    courseStates(await reader(), userId),
    slug === undefined ? null : db.lessonRead.findUnique({ where: { userId_slug: { userId, slug } } }),
  ]);
  const ofRead = read ? (lessonBySlug(read.slug)?.cards ?? []) : [];
  const kept = new Set([...states.keys(), ...ofRead.map((card) => card.id)]);
  return [...kept].filter((id) => !states.get(id)?.aside);
}

/** Whether a learner has done more than keep a card, or first came some time ago. They no longer need the introduction on the home page. */
export async function isReturning(userId: string, firstVisitMs: number, now: number): Promise<boolean> {
  const db = await database();
  const own = { where: { userId }, select: { userId: true } } as const;
  const done = await Promise.all([
    db.lessonRead.findFirst(own),
    db.quizAnswer.findFirst(own),
    db.attempt.findFirst(own),
    db.prediction.findFirst(own),
    db.reviewLog.findFirst({ where: { userId, kind: 'grade' }, select: { userId: true } }),
    db.reviewLog.findFirst({ where: { userId, at: { lt: new Date(now - firstVisitMs) } }, select: { userId: true } }),
  ]);
  return done.some((row) => row !== null);
}

/** The totals of an account. */
export type Counts = {
  readonly inDeck: number;
  readonly due: number;
  readonly read: number;
  /** Quiz questions with an answer, each counted once. */
  readonly answered: number;
  readonly attempts: number;
};

export async function countsOf(userId: string, today: LocalDay): Promise<Counts> {
  const db = await database();
  const [deck, read, answers, attempts] = await Promise.all([
    deckOf(userId, today),
    db.lessonRead.count({ where: { userId } }),
    newestAnswers(userId),
    db.attempt.count({ where: { userId } }),
  ]);
  return { inDeck: deck.inDeck, due: deck.cards.length, read, answered: answers.length, attempts };
}
