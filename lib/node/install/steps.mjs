// Runs a step that prepares a checkout, unless it is done. A long step reports how long it has been running.
import path from 'node:path';
import { root } from './installation.mjs';
import { withStepLock } from './step-lock.mjs';

const reportSeconds = 10;

let running = 0;

/** @type {() => boolean} At the exit, this means that a step has failed. */
export const isStepRunning = () => running > 0;

/** @type {(title: string, isDone: () => boolean, work: () => Promise<unknown>) => Promise<void>} */
export async function step(title, isDone, work) {
  if (isDone()) return;
  const start = performance.now();
  const seconds = () => Math.round((performance.now() - start) / 1000);
  console.log(`${title}…`);
  let once = ' This happens only once, until you update or edit Fencepost.';
  const reports = setInterval(() => {
    console.log(`${title}: ${seconds()} s so far.${once}`);
    once = '';
  }, reportSeconds * 1000);
  await withStepLock(path.join(root, `.${title.toLowerCase().replaceAll(' ', '-')}.step`), async () => {
    running += 1;
    if (!isDone()) await work();
    running -= 1;
  }).finally(() => clearInterval(reports));
  if (seconds() >= reportSeconds) console.log(`${title}: done in ${seconds()} s`);
}
