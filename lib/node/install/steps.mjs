// Runs a step that prepares a checkout, unless it is done. The step says when it begins, and a long one when it ends.
import path from 'node:path';
import { root } from './installation.mjs';
import { withStepLock } from './step-lock.mjs';

let running = 0;

/** @type {() => boolean} At the exit, this means that a step has failed. */
export const isStepRunning = () => running > 0;

/** @type {(title: string, isDone: () => boolean, work: () => Promise<unknown>) => Promise<void>} */
export async function step(title, isDone, work) {
  if (isDone()) return;
  const start = performance.now();
  console.log(`${title}…`);
  await withStepLock(path.join(root, `.${title.toLowerCase().replaceAll(' ', '-')}.step`), async () => {
    running += 1;
    if (!isDone()) await work();
    running -= 1;
  });
  const seconds = Math.round((performance.now() - start) / 1000);
  if (seconds >= 10) console.log(`${title}: done in ${seconds} s`);
}
