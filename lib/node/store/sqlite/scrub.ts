// Removes the last traces of deleted rows from the database's files. SQLite overwrites a deleted row, but older copies
// of it stay in the write-ahead log, and in pages from which it was once moved. So the file is rewritten, in a thread
// of its own, while saves wait.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { driverFile } from '#lib/node/install/driver.mjs';
import { adviceFor } from './advice.ts';

/** The log cannot be emptied while another program reads. Waiting would block saves, so this tries every second. */
const program = `
  const { workerData: { file, driverFile }, parentPort } = require('node:worker_threads');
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
  use(30000, (db) => db.exec('VACUUM'));
  emptyLog();
  parentPort.postMessage('rewritten');`;

/**
 * A rewrite that takes longer than this is followed by a pause, so that deletions cannot keep a large database locked.
 */
const quickMs = 500;
const pausePerWork = 20;

let last: Promise<void> = Promise.resolve();
let worker: Worker | undefined;
let pauseEndsAt = 0;
let isPlanned = false;

async function rewrite(file: string): Promise<void> {
  const start = performance.now();
  // An earlier thread may still be trying to empty the log.
  await worker?.terminate();
  worker = new Worker(program, { eval: true, execArgv: [], workerData: { file, driverFile } }).on('error', (error) =>
    console.error(`fencepost: ${adviceFor(error, file) ?? error.message}`),
  );
  await once(worker, 'message').catch(() => {});
  worker.unref();
  const workMs = performance.now() - start;
  if (workMs > quickMs) pauseEndsAt = performance.now() + pausePerWork * workMs;
}

/** Resolves when the traces are gone, or at once if that has to wait for the end of a pause. */
export function scrub(file: string): Promise<void> {
  last = last.then(async () => {
    const waitMs = pauseEndsAt - performance.now();
    if (waitMs <= 0) return rewrite(file);
    if (isPlanned) return;
    isPlanned = true;
    setTimeout(() => {
      isPlanned = false;
      void scrub(file);
    }, waitMs).unref();
  });
  return last;
}
