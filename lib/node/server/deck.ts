// A learner's whole deck: the cards of points they missed, then in the order of the course every card they have kept or graded, and every
// card of a lesson they have read. due-cards.ts says which cards are due today.
import 'server-only';
import { cardsFor } from '#lib/node/content/cards.ts';
import { type DeckCard, forgottenDays } from '#lib/study/choice.ts';
import type { Day } from '#lib/study/day.ts';
import { memoryOf } from './card-rows.ts';
import { type Database, database } from './db.ts';
import { ownCardsOf } from './own-cards.ts';

/** Cards graded Again since this time. Undone grades do not count. */
async function gradedAgainSince(db: Database, userId: string, since: number): Promise<ReadonlySet<string>> {
  const at = { gte: new Date(since) };
  const [again, undone] = await Promise.all([
    db.reviewLog.findMany({ where: { userId, grade: 1, at }, select: { id: true, cardId: true } }),
    db.reviewLog.findMany({ where: { userId, kind: 'undo', at }, select: { undoes: true } }),
  ]);
  const takenBack = new Set(undone.map(({ undoes }) => undoes));
  return new Set(again.flatMap(({ id, cardId }) => (takenBack.has(id) ? [] : [cardId])));
}

export async function deckCards(userId: string, today: Day): Promise<readonly DeckCard[]> {
  const db = await database();
  const [own, rows, read, again] = await Promise.all([
    ownCardsOf(db, userId),
    db.cardState.findMany({ where: { userId } }),
    db.lessonRead.findMany({ where: { userId }, select: { slug: true } }),
    gradedAgainSince(db, userId, today.end - forgottenDays * 86_400_000),
  ]);
  const states = new Map(rows.map((row) => [row.cardId, row]));
  const readSlugs = new Set(read.map(({ slug }) => slug));
  return [...own, ...cardsFor([...states.keys()])].flatMap((card): readonly DeckCard[] => {
    const row = states.get(card.id);
    const forgotten = again.has(card.id);
    if (row) return [{ card, memory: memoryOf(row), version: row.version, aside: row.aside, forgotten }];
    return card.own || readSlugs.has(card.lesson) ? [{ card, memory: null, version: 0, aside: false, forgotten }] : [];
  });
}
