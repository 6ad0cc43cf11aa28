// What the code does if its work throws. In a search the work never does, so single runs have to show it.
// A second try without the lock is a bug. If the code takes or renews the lock between the tries, it is partly checked.
import type { Belief, CodeAction, CodeRequest } from '#lib/lock/index.ts';
import type { CodeFault } from '../question.ts';
import type { CodeProgram } from './program.ts';
import { type CodeTrial, requestsOf, trial } from './trial.ts';

/** The longest timer of Node. */
const maxWaitMs = 2 ** 31;
const maxSteps = 400;

/** One call. Its work takes next to no time, so only the code's own waits can use up the lease. */
function failingCall({ aside, lockKey }: CodeProgram): CodeTrial {
  const times = { msPerTick: 1, isOnTime: true, retry: maxWaitMs, until: maxWaitMs };
  return aside((runner) => trial(runner, { ...times, lockKey, workFails: true, maxSteps }));
}

const hasEnded = ({ trace }: CodeTrial): boolean => trace.steps.length < maxSteps;
const worksOf = ({ actions }: CodeTrial): readonly Extract<CodeAction, { do: 'work' }>[] =>
  actions.filter((action) => action.do === 'work');

/** Work that has had the lock runs again, and Redis has no lock for it. */
export function unlockedRetryOf(program: CodeProgram): CodeFault | null {
  // Work that always runs twice is a flaw of its own.
  if (worksOf(program.alone).length > 1) return null;
  const run = failingCall(program);
  const { beliefs, leases } = run.events;
  const isLocked = (work: Belief): boolean =>
    leases.some(
      ({ fromStep, until, untilStep, ended }) =>
        fromStep <= work.fromStep &&
        (ended === 'released' ? (untilStep ?? 0) > (work.untilStep ?? work.fromStep) : until > work.from),
    );
  const at = beliefs.findIndex((work) => !isLocked(work));
  const words = 'If the work throws, it runs again when the lock is free. Another client can work at the same time.';
  return at > 0 ? { line: worksOf(run)[at]?.line ?? null, words } : null;
}

/** Code that tries its work again rightly keeps the lock until its last try, which a run may not reach. */
export function releasesAfterRetries(program: CodeProgram): boolean {
  const run = failingCall(program);
  const isKept = hasEnded(run) && run.events.leases.at(-1)?.ended !== 'released';
  return worksOf(run).length > 1 && (!isKept || unlockedRetryOf(program) !== null);
}

/** What follows an error of the work, and could go wrong with a second client. The words follow the place. */
export function unsearchedAfterError(program: CodeProgram): readonly CodeFault[] {
  const { lockKey, alone, renews, leases } = program;
  const run = failingCall(program);
  const namesLock = ({ calls }: CodeRequest): boolean => calls.flat().some((word) => word === lockKey);
  const shapeOf = ({ calls }: CodeRequest): string => JSON.stringify(calls.map((words) => words.slice(0, 2)));
  const usual = requestsOf(alone).map(shapeOf);
  const requests = requestsOf(run).filter(namesLock);
  // This run is not aside: what it reaches is judged here, and so counts as run.
  const sent = requestsOf(trial(program.runner, { lockKey, workFails: true })).filter(namesLock);
  const other = sent.find((request) => !usual.includes(shapeOf(request)));
  if (other) return [{ line: other.line, words: 'runs only if the work throws, which was not searched' }];
  const [first, ...later] = worksOf(run);
  const last = later.at(-1);
  if (!first || !last || unlockedRetryOf(program)) return [];
  // Tries under one untouched lease are like longer work, which is searched.
  const isLongerWork =
    !renews &&
    run.events.beliefs.every(({ from }) => from < Math.min(...leases)) &&
    hasEnded(run) &&
    !requests.some(({ number }) => first.number < number && number < last.number);
  return isLongerWork ? [] : [{ line: last.line, words: 'runs the work again if it throws, which was not searched' }];
}
