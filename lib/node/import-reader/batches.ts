// Writes the notes of a file in batches, each note once.
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import { plainQuestion } from '#lib/cards/gaps.ts';
import { type Losses, leaveOut } from '#lib/cards/import.ts';
import { cardGaps } from '#lib/cards/own-card.ts';
import { maxFileCards } from '#lib/node/anki/read/collection.ts';
import { type FileNote, textCounter } from '#lib/node/anki/read/file-note.ts';
import type { DataPart } from '#lib/node/data-file/parts.ts';
import { Refusal, tooManyCards } from '#lib/node/reading/refusal.ts';
import { type ImportJob, pathIn } from './job.ts';

const rowsPerBatch = 500;
/** Its text, its state, and the events that set its memory and put it aside. */
const rowsPerCard = 4;
/** A long text takes as long to store as several rows. */
const charactersPerRow = 2000;
/** Templates and gaps repeat text, so a small file can make very much of it. */
const maxCharacters = 40_000_000;

/** Each note with the number of rows that it takes. */
function* admitted(notes: Iterable<FileNote>, losses: Losses): Generator<readonly [FileNote, number]> {
  const guids = new Set<string>();
  const count = textCounter();
  let cards = 0;
  let characters = 0;
  for (const read of notes) {
    // Two rows may get one guid although a later column differs.
    const at = count(read.guid, createHash('sha256').update(`${read.front}\0${read.back}`).digest('base64'));
    const note = at === 0 ? read : { ...read, guid: `${read.guid}~${at + 1}` };
    if (guids.has(note.guid)) {
      leaveOut(losses.skipped, 'Twice in the file', plainQuestion({ question: note.front, own: { gap: 0 } }));
      continue;
    }
    guids.add(note.guid);
    const gaps = cardGaps(note.front).length;
    cards += gaps;
    const length = gaps * (note.front.length + note.back.length + note.tags.join().length);
    characters += length;
    if (cards > maxFileCards) throw new Refusal(tooManyCards);
    if (characters > maxCharacters) throw new Refusal('These cards have too much text. Export a smaller deck.');
    const reviews = Object.values(note.schedules).reduce((sum, { grades }) => sum + grades.length, 0);
    yield [note, gaps * rowsPerCard + reviews + Math.floor(length / charactersPerRow)];
  }
}

/** Returns the number of batches. */
export function writeBatches(job: ImportJob, notes: Iterable<FileNote>, losses: Losses): number {
  const batch: FileNote[] = [];
  let batches = 0;
  let rows = 0;
  const write = (): void => {
    writeFileSync(pathIn(job, `batch-${batches}`), JSON.stringify(batch.splice(0)));
    batches = batches + 1;
    rows = 0;
  };
  for (const [note, size] of admitted(notes, losses)) {
    batch.push(note);
    rows += size;
    if (rows >= rowsPerBatch) write();
  }
  if (batch.length > 0) write();
  return batches;
}

/** The same for a data file, whose dates JSON would not keep. */
export function writeParts(job: ImportJob, parts: Iterable<DataPart>): number {
  let batches = 0;
  for (const part of parts) {
    writeFileSync(pathIn(job, `batch-${batches}`), serialize(part));
    batches += 1;
  }
  return batches;
}
