// Imports a file of cards or a data file, or previews what that would do. Uploads wait on disk and are read one at a
// time, which bounds the memory. Each batch is a transaction of its own, so other learners get their turn, and
// importing again completes an import that was stopped.
import 'server-only';
import { mkdtemp, open, rm } from 'node:fs/promises';
import os from 'node:os';
import { emptyReport, type ImportResult, maxMegabytes, type Refused, refused, sizeLimitOf } from '#lib/cards/import.ts';
import { type ImportJob, pathIn, type Read } from '#lib/node/import-reader/job.ts';
import { readInProcess } from '#lib/node/import-reader/process.ts';
import { makeMutex } from '#lib/node/mutex.ts';
import { transact } from '#lib/node/store/database.ts';
import { isStaying } from '#lib/node/store/whole-user/departures.ts';
import { type ImportTarget, importCards } from '../cards/import/import.ts';
import { mediaPlan, storeMedia } from '../cards/media.ts';
import { importData } from './import-data.ts';

export type Upload = Omit<ImportJob, 'folder'> & {
  readonly body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /** The length that the request announces. */
  readonly statedSize?: number;
  /** False for a preview. */
  readonly write: boolean;
  /** Called once the file has proved readable, so that a bad file makes no guest. */
  readonly userId: () => Promise<string>;
  readonly signal?: AbortSignal;
};

export const maxUploads = 8;
let uploads = 0;
const inTurn = makeMutex();

/** Refuses the body as soon as it is known to pass its limit. */
async function saveUpload({ body, statedSize = 0 }: Upload, path: string): Promise<Refused | null> {
  const file = await open(path, 'w');
  let start = Buffer.alloc(0);
  let size = 0;
  try {
    for await (const part of body) {
      if (size < 16) start = Buffer.concat([start, part.subarray(0, 16)]);
      size += part.length;
      const limit = sizeLimitOf(start);
      if (size >= 16 && Math.max(size, statedSize) > limit.bytes)
        return { ...refused(limit.message), isTooLarge: true };
      await file.appendFile(part);
    }
    return null;
  } finally {
    await file.close();
  }
}

const userLeft = refused('You signed in or deleted your data during the import. Import the file again.');

async function take(job: ImportJob, { batches, isData, ...read }: Read, upload: Upload): Promise<ImportResult> {
  const { write, signal } = upload;
  const userId = await upload.userId();
  const media = await mediaPlan(userId, pathIn(job, 'media'));
  if (!media || (write && !(await storeMedia(userId, media)))) {
    const advice = isData ? 'Delete some cards that have them first.' : 'Export without media.';
    return refused(`Your pictures and sounds would pass ${maxMegabytes.allMedia} MB. ${advice}`);
  }
  const report = { ...emptyReport(), ...read, kind: 'report', media: media.added.length } as const;
  const store: ImportTarget['store'] = (work) =>
    transact(userId, async (tx) => ((await isStaying(tx)) ? work(tx) : Promise.reject(userLeft)));
  return (isData ? importData : importCards)(job, batches, { userId, write, signal, store }, report).catch((error) =>
    error === userLeft ? userLeft : Promise.reject(error),
  );
}

async function importIn(folder: string, upload: Upload): Promise<ImportResult> {
  const job = { folder, chosen: upload.chosen, now: upload.now };
  const tooLarge = await saveUpload(upload, pathIn(job, 'upload'));
  if (tooLarge) return tooLarge;
  const read = await inTurn(() => readInProcess(job, upload.signal));
  return read.kind === 'refused' ? read : take(job, read, upload);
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
