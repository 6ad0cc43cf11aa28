// Lets processes that start together in one clone take turns at a step. No package is installed yet and Node cannot
// lock a file, so this is a lease: a file that its holder renews.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isRunning } from './processes.mjs';
import { codeOf } from './report.mjs';

const renewMs = 2_000;
/** Ends the lease of a killed process whose id another has taken. */
const leaseMs = 60_000;

/** @type {(file: string) => boolean} */
function isAbandoned(file) {
  try {
    if (Date.now() - fs.statSync(file).mtimeMs > leaseMs) return true;
    const holder = Number(fs.readFileSync(file, 'utf8'));
    // The file is empty while it is being written.
    return holder > 0 && !isRunning(holder);
  } catch {
    return false;
  }
}

/** @type {(file: string) => boolean} */
function acquire(file) {
  if (isAbandoned(file)) fs.rmSync(file, { force: true });
  try {
    fs.writeFileSync(file, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return false;
    throw error;
  }
}

/** @type {(file: string, work: () => Promise<void>) => Promise<void>} */
export async function withStepLock(file, work) {
  while (!acquire(file)) await sleep(100);
  const renewal = setInterval(() => fs.utimes(file, new Date(), new Date(), () => {}), renewMs);
  try {
    await work();
  } finally {
    clearInterval(renewal);
    fs.rmSync(file, { force: true });
  }
}
