// The client of most demos: it adds one to a number under a lock. Read, work, write back: this is the smallest program
// that goes wrong when two clients run it at the same time, and most critical sections look like it.
// The client is careful and checks its own clock just before it writes, but a pause after the check makes that useless.
import { type Choices, code, type ProgramOutline, USUAL } from '#lib/lock/index.ts';

export const addOne: ProgramOutline = {
  name: 'add one',
  endsWhenExpired: true,
  steps: [
    { op: 'acquire', text: code`const ${'held'} = await lock.${'acquire'};` },
    { op: 'read', text: code`const ${'n'} = await store.read(${'readToken'});` },
    { op: 'work', text: code`const next = ${'n'} + ${'one'};` },
    { op: 'stillMine', text: code`if (!${'held'}.stillMine()) return;` },
    { op: 'write', text: code`await store.write(next${'token'});` },
    { op: 'release', text: code`await lock.release(${'held'});` },
  ],
};

/**
 * With these numbers a lease of 30 ms is longer than the longest undisturbed critical section (3 + 6 + 2 + 6 = 17 ms).
 * So any break comes from the fault and not from a lease that was too short. The numbers are small enough for a search
 * to try every whole millisecond.
 */
export const quiet: Choices = {
  ...USUAL,
  hold: 2,
  patience: 60,
  network: [2, 3],
  options: { retry: [30, 30] },
  timing: 'every-ms',
  maxStates: 300_000,
};

/** The same for clients without a lock. */
export const unlocked: Choices = {
  ...quiet,
  lock: 'none',
  hold: 0,
  patience: USUAL.patience,
  options: { retry: [10, 10] },
};
