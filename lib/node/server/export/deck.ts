// A learner's deck as an Anki package, with schedule, history, notes and media.
import 'server-only';
import { aboutCard } from '#lib/cards/note.ts';
import type { LocalDay } from '#lib/day.ts';
import { courseGuidPrefix } from '#lib/node/anki/round-trip.ts';
import { collectionOf, type ExportedCard, type Logs } from '#lib/node/anki/write/collection.ts';
import { packageOf } from '#lib/node/anki/write/package.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { logsOf } from '../cards/card-log.ts';
import { deckCards } from '../cards/deck.ts';
import { rulesOf } from '../cards/rule-change.ts';
import { cardRanges } from '../cards/stats/log.ts';
import { type Database, database } from '../db.ts';
import { makeMutex, withMutex } from '../mutex.ts';
import { eachMediaFile } from './media.ts';

/** A course card counts as changed when its lesson is revised, so that corrections reach Anki. */
const revisedAt = (lesson: string): number => Date.parse(lessonBySlug(lesson)?.revised.at(-1)?.at ?? '2026-01-01');

async function exportedCards(db: Database, userId: string, today: LocalDay): Promise<readonly ExportedCard[]> {
  const [deck, ownRows, noteRows] = await Promise.all([
    deckCards(userId, today),
    db.ownCard.findMany({ where: { userId }, select: { id: true, guid: true, changedAt: true } }),
    db.note.findMany({ where: { userId } }),
  ]);
  const ownCards = new Map(ownRows.map((row) => [row.id, row]));
  const notes = new Map(noteRows.map((row) => [row.about, row]));
  return deck.map(({ card, memory, aside }) => {
    const [own, note] = [ownCards.get(card.id), notes.get(aboutCard(card.id))];
    const changedAt = Math.max(own?.changedAt.getTime() ?? revisedAt(card.lesson), note?.changedAt.getTime() ?? 0);
    const guid = own?.guid ?? courseGuidPrefix + card.id;
    return { card, guid, note: note?.text, changedAt, memory, aside };
  });
}

async function* eachLog(db: Database, userId: string): Logs {
  for await (const range of cardRanges(db, userId, 1000)) yield* await logsOf(db, userId, range);
}

/** The largest deck takes hundreds of megabytes to build, so only one is built at a time. */
const takeTurn = makeMutex();

export async function deckPackage(userId: string, today: LocalDay): Promise<AsyncIterable<Uint8Array>> {
  const db = await database();
  const collection = await withMutex(takeTurn, async () =>
    collectionOf(await exportedCards(db, userId, today), eachLog(db, userId), rulesOf(db.direct.read, userId), today),
  );
  return packageOf(collection, eachMediaFile(db, userId));
}
