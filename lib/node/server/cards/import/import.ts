// Imports a file of cards, or previews what that would do. Uploads wait on disk and are read one at a time, which
// bounds the memory. Each batch is a transaction of its own, so other learners get their turn, and importing again
// completes an import that was stopped.
import 'server-only';
import { mkdtemp, open, readFile, rm } from 'node:fs/promises';
import os from 'node:os';
import {
  emptyReport,
  fileTooLarge,
  type ImportReport,
  type ImportResult,
  maxMegabytes,
  megabyte,
  refused,
} from '#lib/cards/import.ts';
import { maxOwnCards } from '#lib/cards/own-card.ts';
import type { FileNote } from '#lib/node/anki/read/file-note.ts';
import { type Job, pathIn, type Read } from '#lib/node/anki/reader/job.ts';
import { readInProcess } from '#lib/node/anki/reader/process.ts';
import { makeMutex } from '#lib/node/mutex.ts';
import type { Owner } from '#lib/node/store/database.ts';
import { transact } from '#lib/node/store/database.ts';
import { countOwnCards } from '#lib/node/store/own-cards.ts';
import { mediaPlan, storeMedia } from '../media.ts';
import { planBatch, type Run } from './plan.ts';
import { storedFor, storePlan } from './store.ts';

export type Upload = Omit<Job, 'folder'> & {
  readonly body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /** False for a preview. */
  readonly write: boolean;
  /** Called once the file has proved readable, so that a bad file makes no guest. */
  readonly userId: () => Promise<string>;
  readonly signal?: AbortSignal;
};

export const maxUploads = 8;
let uploads = 0;
const inTurn = makeMutex();

/** False as soon as the body passes the limit. */
async function saveUpload(body: Upload['body'], path: string): Promise<boolean> {
  const file = await open(path, 'w');
  let size = 0;
  try {
    for await (const part of body) {
      size += part.length;
      if (size > maxMegabytes.file * megabyte) return false;
      await file.appendFile(part);
    }
    return true;
  } finally {
    await file.close();
  }
}

const roomFor = async (owner: Owner): Promise<number> => maxOwnCards - (await countOwnCards(owner));

async function takeCards(job: Job, { batches, ...read }: Read, upload: Upload): Promise<ImportResult> {
  const { write, now } = upload;
  const userId = await upload.userId();
  const media = await mediaPlan(userId, pathIn(job, 'media'));
  if (!media || (write && !(await storeMedia(userId, media))))
    return refused(`Your pictures and sounds would pass ${maxMegabytes.allMedia} MB. Export without media.`);
  const report: ImportReport = { ...emptyReport(), ...read, kind: 'report', media: media.added.length };
  const [{ sameQuestion }, overlap] = [upload.chosen, { rows: 0, byFile: new Map() }];
  const run: Run = { userId, write, now, report, sameQuestion, overlap, room: await roomFor(userId) };
  for (let batch = 0; batch < batches; batch += 1) {
    upload.signal?.throwIfAborted();
    const notes = JSON.parse(await readFile(pathIn(job, `batch-${batch}`), 'utf8')) as FileNote[];
    if (!write) planBatch(notes, await storedFor(userId, notes), run);
    else {
      await transact(userId, async (tx) => {
        // Another import may have used some of it.
        run.room = await roomFor(tx);
        const stored = await storedFor(tx, notes);
        await storePlan(tx, planBatch(notes, stored, run), stored.rules);
      });
    }
  }
  return report;
}

async function importIn(folder: string, upload: Upload): Promise<ImportResult> {
  const job = { folder, chosen: upload.chosen, now: upload.now };
  if (!(await saveUpload(upload.body, pathIn(job, 'upload')))) return refused(fileTooLarge);
  const read = await inTurn(() => readInProcess(job, upload.signal));
  return read.kind === 'refused' ? read : takeCards(job, read, upload);
}

export async function importUpload(upload: Upload): Promise<ImportResult> {
  if (uploads >= maxUploads) return refused('The server is busy with other imports. Try again in a minute.');
  uploads += 1;
  try {
    const folder = await mkdtemp(`${os.tmpdir()}/fencepost-import-`);
    return await importIn(folder, upload).finally(() => rm(folder, { recursive: true, force: true }));
  } finally {
    uploads -= 1;
  }
}
