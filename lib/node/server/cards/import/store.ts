// Reads and writes the rows of one batch of an import.
import 'server-only';
import { aboutCard } from '#lib/cards/note.ts';
import { cardGaps } from '#lib/cards/own-card.ts';
import { fold, queuePlaceOf } from '#lib/cards/schedule/fold.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import { type StoredState, saveStates } from '#lib/node/store/card-states.ts';
import type { Owner, Transaction } from '#lib/node/store/database.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findLessonsRead } from '#lib/node/store/lessons-read.ts';
import { findNotes, saveNotes } from '#lib/node/store/notes.ts';
import { findTexts, saveOwnRows } from '#lib/node/store/own-cards.ts';
import { addEvents, findLogs } from '#lib/node/store/review-log.ts';
import { deleteCards } from '../card-deletion.ts';
import type { LogChange } from '../card-log.ts';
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

function stateAfter({ cardId, log, added }: LogChange, weights: Weights): [string, StoredState] {
  const events = [...log, ...added];
  // Grades before a `set` do not change the result, and folding them would take most of the time.
  const since = added.find(({ kind }) => kind === 'set')?.at ?? 0;
  const memory = fold(
    cardId,
    events.filter(({ kind, at }) => kind !== 'grade' || at >= since),
    weights,
  )!;
  return [cardId, { version: events.length, ...queuePlaceOf(events), memory }];
}

export async function storePlan(
  tx: Transaction,
  { removed, texts, logs, notes }: ImportPlan,
  weights: Weights,
): Promise<void> {
  await deleteCards(tx, removed);
  await saveOwnRows(tx, texts);
  await saveStates(tx, new Map(logs.map((change) => stateAfter(change, weights))));
  await addEvents(
    tx,
    logs.map(({ cardId, log, added }) => ({ cardId, length: log.length, added })),
  );
  await saveNotes(tx, notes);
}
