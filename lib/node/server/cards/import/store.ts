// Reads and writes the rows of one batch of an import.
import 'server-only';
import { aboutCard } from '#lib/cards/note.ts';
import { cardGaps } from '#lib/cards/own-card.ts';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import type { Owner, Transaction } from '#lib/node/store/database.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findLessonsRead } from '#lib/node/store/lessons-read.ts';
import { findNotes, saveNotes } from '#lib/node/store/notes.ts';
import { findTexts, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { findLogs } from '#lib/node/store/review-log.ts';
import { deleteCards } from '../card-deletion.ts';
import { storeEvents } from '../card-log.ts';
import { ownCardId, secondGuidOf } from '../cards.ts';
import { possibleGuids } from './match.ts';
import { courseIdOf, type ImportPlan, type StoredCards } from './plan.ts';

export async function storedFor(owner: Owner, notes: readonly FileNote[]): Promise<StoredCards> {
  const texts = await findTexts(owner, notes.flatMap(possibleGuids));
  const inFile = notes.flatMap(
    (note) => courseIdOf(note) ?? cardGaps(note.front).map((gap) => ownCardId(note.guid, gap)),
  );
  const ids = [...new Set([...inFile, ...texts.map(({ id }) => id)])];
  const seconds = texts.length > 0 ? await findTexts(owner, [...new Set([...texts, ...notes].map(secondGuidOf))]) : [];
  return {
    texts,
    logs: await findLogs(owner, ids),
    notes: await findNotes(owner, ids.map(aboutCard)),
    taken: new Set([...notes, ...seconds].map(({ guid }) => guid)),
    lessonsRead: new Set((await findLessonsRead(owner)).keys()),
    weights: await findWeights(owner),
  };
}

export async function storePlan(tx: Transaction, { removed, texts, logs, notes }: ImportPlan): Promise<void> {
  await deleteCards(tx, removed);
  await saveOwnRows(tx, texts);
  await storeEvents(tx, logs);
  await saveNotes(tx, notes);
}
