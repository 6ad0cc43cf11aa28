// Removes the last traces of deleted rows from the database's files. SQLite overwrites a deleted row, but older copies
// of it stay in the write-ahead log, and in pages from which it was once moved. So the file is rewritten, in a thread
// of its own. Saves wait meanwhile, so a large file is rewritten only when no one is saving.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { driverFile } from '#lib/node/install/driver.mjs';
import { makeMutex } from '#lib/node/mutex.ts';
import { dayMs } from '#lib/time.ts';
import { adviceFor } from './advice.ts';

/** The log cannot be emptied while another program reads. Waiting would block saves, so this tries every second. */
const program = `
  const { workerData: { file, driverFile, isWhole }, parentPort } = require('node:worker_threads');
  function use(timeout, work) {
    const db = new (require(driverFile))(file, { fileMustExist: true, timeout });
    try {
      return work(db);
    } finally {
      db.close();
    }
  }
  function emptyLog() {
    if (use(100, (db) => db.pragma('wal_checkpoint(TRUNCATE)', { simple: true }))) setTimeout(emptyLog, 1000);
  }
  if (isWhole) use(30000, (db) => db.exec('VACUUM'));
  emptyLog();
  parentPort.postMessage('rewritten');`;

/** Rewriting this much takes about a tenth of a second. */
export const maxQuickBytes = 8_000_000;
export const quietMs = 5_000;
const maxDelayMs = dayMs;

export type Scrubber = {
  /** `bytes` is the size of the remaining data. Resolves when the traces are gone, or a rewrite is planned. */
  scrub(bytes: number): Promise<void>;
  /** Tells of a save, which puts a planned rewrite off. */
  postpone(): void;
  /** Does a planned rewrite now. */
  finish(): Promise<void>;
};

export function scrubberOf(file: string): Scrubber {
  const inTurn = makeMutex();
  let worker: Worker | undefined;
  let planned: { readonly timer: NodeJS.Timeout; readonly since: number } | undefined;

  async function work(isWhole: boolean): Promise<void> {
    // An earlier thread may still be trying to empty the log.
    await worker?.terminate();
    worker = new Worker(program, { eval: true, execArgv: [], workerData: { file, driverFile: driverFile(), isWhole } });
    worker.on('error', (error: Error) => console.error(`fencepost: ${adviceFor(error, file) ?? error.message}`));
    await once(worker, 'message').catch(() => {});
    worker.unref();
  }

  function rewrite(): Promise<void> {
    clearTimeout(planned?.timer);
    planned = undefined;
    return inTurn(() => work(true));
  }

  return {
    async scrub(bytes) {
      if (bytes <= maxQuickBytes) return rewrite();
      planned ??= { timer: setTimeout(rewrite, quietMs).unref(), since: performance.now() };
      await inTurn(() => work(false));
    },
    postpone() {
      if (planned && performance.now() - planned.since < maxDelayMs) planned.timer.refresh();
    },
    finish: () => (planned ? rewrite() : inTurn(async () => {})),
  };
}
