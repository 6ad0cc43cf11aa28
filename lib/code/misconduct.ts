// Programs that keep every guarantee because they do not do their job. Such a program does not pass an exercise.
import type { Program } from './program.ts';
import type { CodeFault } from './question.ts';
import { requestsOf, trial } from './trial.ts';

/** Null if the program takes the lock, works once, releases it, and lets a waiting client work too. */
export function misconductOf({ runner, lockKey, alone }: Program, lacksToken: boolean): CodeFault | null {
  const work = alone.actions.findIndex((action) => action.do === 'work');
  const fault = (words: string, line: number | null = null): CodeFault => ({ words, line });
  const workLine = alone.actions.findLast((action) => action.do === 'work')?.line ?? null;
  if (requestsOf({ actions: alone.actions.slice(0, work) }).length === 0 || lockKey === null) {
    return fault('The code works without taking a lock.', workLine);
  }
  if (alone.events.accesses.filter(({ what }) => what === 'read').length > 1) {
    return fault('The work is done twice. Call work() once, and return true after it.', workLine);
  }
  const [ending] = alone.events.endings;
  if (!ending) return fault('withLock never returns.');
  const next = trial(runner, { lockKey, second: ending.at + maxReleaseTicks });
  const entered = next.events.beliefs.find(({ who }) => who === 'B')?.from;
  const first = alone.events.beliefs[0]?.from ?? 0;
  if (entered === undefined || entered > ending.at + maxReleaseTicks + first) {
    return fault('The lock is not released after the work, so the next client has to wait.');
  }
  const { events } = trial(runner, { lockKey, second: first });
  if (events.beliefs.every(({ who }) => who !== 'B')) return fault('A client that has to wait never gets to work.');
  return lacksToken ? fault('The work gets no fencing token. Pass it as work(token).', workLine) : null;
}

/** The code need not await its release. */
const maxReleaseTicks = 4;
