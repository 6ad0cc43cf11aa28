// A learner's deck as an Anki package, with schedule, history, notes and media.
import 'server-only';
import { aboutCard } from '#lib/cards/note.ts';
import type { LocalDay } from '#lib/day.ts';
import { courseGuidPrefix } from '#lib/node/anki/round-trip.ts';
import { type ExportedCard, writeCollection } from '#lib/node/anki/write/collection.ts';
import { packageOf } from '#lib/node/anki/write/package.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { makeMutex } from '#lib/node/mutex.ts';
import { eachMediaFile } from '#lib/node/store/media.ts';
import { findNoteRows } from '#lib/node/store/notes.ts';
import { findRevisions } from '#lib/node/store/own-cards.ts';
import { findRules } from '#lib/node/store/rule-changes.ts';
import { eachLog } from '../cards/card-log.ts';
import { deckCards } from '../cards/deck.ts';

/** A course card counts as changed when its lesson is revised, so that corrections reach Anki. */
const revisedAt = (lesson: string): number => Date.parse(lessonBySlug(lesson)?.revised.at(-1)?.at ?? '2026-01-01');

async function exportedCards(userId: string, today: LocalDay): Promise<readonly ExportedCard[]> {
  const [deck, ownCards, notes] = await Promise.all([
    deckCards(userId, today),
    findRevisions(userId),
    findNoteRows(userId),
  ]);
  return deck.map(({ card, memory, aside }) => {
    const [own, note] = [ownCards.get(card.id), notes.get(aboutCard(card.id))];
    const changedAt = Math.max(own?.changedAt.getTime() ?? revisedAt(card.lesson), note?.changedAt.getTime() ?? 0);
    const guid = own?.guid ?? courseGuidPrefix + card.id;
    return { card, guid, note: note?.text, changedAt, memory, aside };
  });
}

/** The largest deck takes hundreds of megabytes to build, so only one is built at a time. */
const inTurn = makeMutex();

export async function deckPackage(userId: string, today: LocalDay): Promise<AsyncIterable<Uint8Array>> {
  const collection = await inTurn(async () =>
    writeCollection(await exportedCards(userId, today), eachLog(userId), await findRules(userId), today),
  );
  return packageOf(collection, eachMediaFile(userId));
}
