// A learner's deck as an Anki package, with schedule, history, notes and media.
import 'server-only';
import { aboutCard } from '#lib/cards/note.ts';
import type { LocalDay } from '#lib/day.ts';
import { courseGuidPrefix } from '#lib/node/anki/round-trip.ts';
import { type ExportedCard, writeCollection } from '#lib/node/anki/write/collection.ts';
import { packageOf } from '#lib/node/anki/write/package.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { writtenOut } from '#lib/node/course/misses/miss-text.ts';
import { lastRevised } from '#lib/node/course/revised.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { makeMutex } from '#lib/node/mutex.ts';
import { findStates, unstarted } from '#lib/node/store/card-states.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { eachMediaFile } from '#lib/node/store/media.ts';
import { cardOfRow } from '#lib/node/store/own-cards.ts';
import { eachSlice, type UserRow } from '#lib/node/store/whole-user/rows.ts';
import { eachLog } from '../cards/card-log.ts';
import { courseDeck } from '../plan/candidates.ts';

/** When the chapters replaced the main lessons, which gave many cards another lesson tag. */
const regroupedAt = Date.parse('2026-12-29');

/** A course card counts as changed when its lesson is revised, so that corrections reach Anki. */
function revisedAt(slug: string): number {
  const lesson = lessonBySlug(slug);
  return Math.max(regroupedAt, (lesson && lastRevised(lesson)?.getTime()) ?? 0);
}

const rowsPerSlice = 100;

type DeckEntry = Omit<ExportedCard, 'note'>;

/** Oldest first. */
async function ownEntries(userId: string): Promise<readonly DeckEntry[]> {
  const entries: (DeckEntry & { readonly createdAt: number })[] = [];
  for await (const rows of givingWay(eachSlice(userId, 'OwnCard', rowsPerSlice))) {
    const states = await findStates(
      userId,
      rows.map(({ id }) => id),
    );
    for (const row of rows) {
      const times = { createdAt: +row.createdAt, changedAt: +row.changedAt };
      entries.push({ card: cardOfRow(row), guid: row.guid, ...times, ...(states.get(row.id) ?? unstarted) });
    }
  }
  return entries.sort((one, other) => one.createdAt - other.createdAt);
}

async function courseEntries(userId: string): Promise<readonly DeckEntry[]> {
  return (await courseDeck(userId, [])).map(({ card, memory, aside }) => ({
    card: writtenOut(card),
    memory,
    aside,
    guid: courseGuidPrefix + card.id,
    changedAt: revisedAt(card.lesson),
  }));
}

async function exportedCards(userId: string): Promise<readonly ExportedCard[]> {
  const notes = new Map<string, UserRow<'Note'>>();
  for await (const rows of givingWay(eachSlice(userId, 'Note', rowsPerSlice))) {
    for (const row of rows) notes.set(row.about, row);
  }
  return [...(await ownEntries(userId)), ...(await courseEntries(userId))].map((entry) => {
    const note = notes.get(aboutCard(entry.card.id));
    return { ...entry, note: note?.text, changedAt: Math.max(entry.changedAt, note?.changedAt.getTime() ?? 0) };
  });
}

/** The largest deck takes hundreds of megabytes to build, so only one is built at a time. */
const inTurn = makeMutex();

export async function deckPackage(userId: string, today: LocalDay): Promise<AsyncIterable<Uint8Array>> {
  const collection = await inTurn(async () =>
    writeCollection(await exportedCards(userId), eachLog(userId), await findWeights(userId), today),
  );
  return packageOf(collection, eachMediaFile(userId));
}
