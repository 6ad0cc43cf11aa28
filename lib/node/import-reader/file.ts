// Reads an uploaded file of any format. The format is told by content, since mail programs and browsers rename files.
import { appendFileSync, closeSync, fstatSync, mkdirSync, openSync, readSync } from 'node:fs';
import { type Losses, maxMegabytes, megabyte, noKnownForm, refused } from '#lib/cards/import.ts';
import { readCollection } from '#lib/node/anki/read/collection.ts';
import { isSqlite, openCollection } from '#lib/node/anki/read/database.ts';
import type { FileReading } from '#lib/node/anki/read/file-note.ts';
import { mediaFinder } from '#lib/node/anki/read/media.ts';
import { fileTagOf } from '#lib/node/anki/read/tags.ts';
import { readText } from '#lib/node/anki/read/text/text.ts';
import { openZip, unpack, type Zip } from '#lib/node/anki/read/zip.ts';
import { readDataFile } from '#lib/node/data-file/read.ts';
import { uncounted } from '#lib/node/reading/cpu-budget.ts';
import type { ByteSource } from '#lib/node/reading/encoding.ts';
import { mediaSaver } from '#lib/node/reading/media.ts';
import { damaged, notCards, Refusal, spreadsheet } from '#lib/node/reading/refusal.ts';
import { writeBatches, writeParts } from './batches.ts';
import { type ImportJob, pathIn, type Read, type ReadResult } from './job.ts';

type Found = Pick<Read, 'batches' | 'isData' | 'format'>;

/** Newest first. Beside a newer one, `collection.anki2` only holds a card that says to update Anki. */
const collections = ['collection.anki21b', 'collection.anki21', 'collection.anki2'];

const otherFormats: readonly (readonly [start: RegExp, message: string])[] = [
  [/^%PDF-/, notCards('a PDF')],
  [/^(\xd0\xcf.\xe0|\{\\rtf)/, spreadsheet],
  [/^(\xff\xfe\0\0|\0\0\xfe\xff)/, 'This text is in UTF-32. Save it as UTF-8.'],
];

function sourceOf(descriptor: number): ByteSource {
  const { size } = fstatSync(descriptor);
  const read = (start: number, length: number): Buffer => {
    const bytes = Buffer.alloc(Math.min(length, size - start));
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, start));
  };
  return { size, read };
}

function unpackCollection(zip: Zip, file: string): void {
  const name = collections.find((known) => zip.entries.has(known));
  const isOffice = ['[Content_Types].xml', 'content.xml', 'Index/Document.iwa'].some((known) => zip.entries.has(known));
  if (!name) throw new Refusal(isOffice ? spreadsheet : 'This zip file is not an Anki package. Unzip it first.');
  if (
    name === 'collection.anki2' &&
    [...zip.entries.keys()].some((other) => /^collection\.anki(?!2$)\w+$/.test(other))
  ) {
    throw new Refusal('This format is too new. Export it again with “Support older Anki versions”.');
  }
  const tooLarge = new Refusal(`These cards unpack to more than ${maxMegabytes.collection} MB. Export a smaller deck.`);
  const parts = unpack(zip, name, maxMegabytes.collection * megabyte, tooLarge);
  if (!parts[0] || !isSqlite(parts[0])) throw new Refusal(damaged);
  for (const part of parts) uncounted(() => appendFileSync(file, part));
}

function readingOf(job: ImportJob, zip: Zip | null, losses: Losses): FileReading {
  const find = mediaFinder(zip, pathIn(job, 'media'), losses);
  return { find, losses, now: job.now, fileTag: fileTagOf(job.chosen.name) };
}

/** Without `zip`, the upload is the collection itself, as it lies in Anki's folder. */
function fromAnki(job: ImportJob, zip: Zip | null, losses: Losses): Found {
  const file = pathIn(job, zip ? 'collection' : 'upload');
  if (zip) unpackCollection(zip, file);
  const db = openCollection(file);
  try {
    const notes = readCollection(db, readingOf(job, zip, losses));
    return { batches: writeBatches(job, notes, losses), format: null };
  } finally {
    db.close();
  }
}

function fromSource(job: ImportJob, source: ByteSource, losses: Losses): Found {
  const start = source.read(0, 16);
  if (/^504b0(304|506)/.test(start.toString('hex'))) return fromAnki(job, openZip(source), losses);
  if (isSqlite(start)) return fromAnki(job, null, losses);
  const [, message] = otherFormats.find(([pattern]) => pattern.test(start.toString('latin1'))) ?? [];
  if (message) throw new Refusal(message);
  const parts = readDataFile(source, job.now, mediaSaver(pathIn(job, 'media')), losses);
  if (parts) return { batches: writeParts(job, parts), isData: true, format: null };
  if (source.size > maxMegabytes.text * megabyte) {
    throw new Refusal(`This is not an Anki package, and a text file can have at most ${maxMegabytes.text} MB.`);
  }
  const { notes, format } = readText(source.read(0, source.size), job.chosen, readingOf(job, null, losses));
  return { batches: writeBatches(job, notes, losses), format };
}

export function readFile(job: ImportJob): ReadResult {
  mkdirSync(pathIn(job, 'media'));
  const descriptor = openSync(pathIn(job, 'upload'), 'r');
  const losses: Losses = { skipped: [], omitted: [] };
  try {
    const found = fromSource(job, sourceOf(descriptor), losses);
    if (found.isData || found.batches > 0 || losses.skipped.length > 0) return { kind: 'read', ...found, ...losses };
    const { format } = found;
    return format ? { ...refused(noKnownForm), format } : refused('This file has no cards.');
  } catch (error) {
    // A full disk is not the file's fault. All other errors are how zlib, zstd, SQLite, JSON and protobuf reject bad
    // bytes.
    if ((error as NodeJS.ErrnoException).syscall) throw error;
    return refused(error instanceof Refusal ? error.message : damaged);
  } finally {
    closeSync(descriptor);
  }
}
