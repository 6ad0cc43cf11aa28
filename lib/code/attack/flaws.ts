// Faults that the guarantees do not see, such as a program that is safe because it does nothing. Single runs find them,
// and such a program does not pass an exercise. For other locks they are warnings.

import { type CodeHistory, FOREVER, MAX_RELEASE_TICKS } from '#lib/lock/index.ts';
import type { BugCause, CodeFlaw, Goal } from '../question.ts';
import { linesOf } from '../report/places.ts';
import { releasesAfterRetries, unlockedRetryOf } from '../search/failed-work.ts';
import { appliesTo } from '../search/goals.ts';
import { isThousandfold } from '../search/lease.ts';
import { type CodeProgram, maxLeaseFactor } from '../search/program.ts';
import { type CodeTrial, requestsOf, trial } from '../search/trial.ts';
import { blameIn } from './blame.ts';
import { worksAfterRefusals } from './endless-refusal.ts';
import { evidenceOf } from './evidence.ts';
import { wrongToken } from './wrong-token.ts';

type Check = (program: CodeProgram, goals: readonly Goal[]) => CodeFlaw | false;

const fault = (cause: BugCause | null, words: string, line: number | null = null): CodeFlaw => ({
  words,
  line,
  ...(cause && { cause }),
});
const workLine = ({ alone }: CodeProgram): number | null =>
  alone.actions.findLast((action) => action.do === 'work')?.line ?? null;
const entryOf = ({ events }: CodeTrial, client: string): number | undefined =>
  events.beliefs.find(({ who }) => who === client)?.from;

/** It makes a search large, so it is looked for first. */
export function endlessTimer({ alone: { trace, events, actions } }: CodeProgram): CodeFlaw | null {
  const isRunning = events.endings.length > 0 && trace.steps.at(-1)?.world.pending.length !== 0;
  const line = actions.findLast((action) => action.do === 'timer')?.line ?? null;
  return isRunning ? fault(null, 'This timer goes on forever after withLock has returned.', line) : null;
}

const takesNoLock: Check = (program) => {
  const { actions } = program.alone;
  const before = actions.slice(
    0,
    actions.findIndex((action) => action.do === 'work'),
  );
  const isOpen = requestsOf({ actions: before }).length === 0 || program.lockKey === null;
  return isOpen && fault('no-lock', 'The code works without taking a lock.', workLine(program));
};

const worksTwice: Check = (program) =>
  program.alone.events.accesses.filter(({ what }) => what === 'read').length > 1 &&
  fault('other', 'The work is done twice. Call work() once, and return true after it.', workLine(program));

const retriesUnlocked: Check = (program) => {
  const retry = unlockedRetryOf(program);
  return retry !== null && { ...retry, cause: 'unlocked-retry' };
};

const neverReturns: Check = ({ alone }) =>
  alone.events.endings.length === 0 && fault('other', 'withLock never returns.');

const shutsOthersOut: Check = ({ runner, lockKey, alone }) =>
  entryOf(trial(runner, { lockKey, second: entryOf(alone, 'A') ?? 0 }), 'B') === undefined &&
  fault('other', 'A client that has to wait never gets to work.');

function releases({ runner, lockKey, alone }: CodeProgram, workFails: boolean): boolean {
  const second = (alone.events.endings[0]?.at ?? 0) + MAX_RELEASE_TICKS;
  const entry = entryOf(trial(runner, { lockKey, second, workFails }), 'B');
  return entry !== undefined && entry <= second + (entryOf(alone, 'A') ?? 0);
}

const keepsLock: Check = (program) => {
  const { failedRelease, mustRelease } = program;
  if (failedRelease) return { ...failedRelease, cause: 'failed-release' };
  // It may be meant so: a job that runs once in a period keeps its lock.
  if (!mustRelease && !releases(program, false))
    return fault(null, 'The lock is not released after the work, so the next client has to wait.');
  return (
    releases(program, false) &&
    !releases(program, true) &&
    !releasesAfterRetries(program) &&
    fault('skipped-release', 'If the work throws, the lock is not released. Use try and finally.', workLine(program))
  );
};

const claimsWork: Check = ({ runner }) => {
  const lies = ({ calls, actions }: CodeHistory): boolean =>
    Object.keys(calls).length === 1 &&
    actions.some((one) => one.do === 'return' && one.value === true && !calls[one.by]?.hasWorked);
  return (
    ['A', 'B'].some((client) => runner.histories(client).all.some(lies)) &&
    fault('other', 'withLock can return true without having done the work.')
  );
};

/** A renewal in the wrong unit, or one that drops the expiry, shows only if the holder crashes after it. */
const renewsTooLong: Check = ({ runner, lockKey, leases, alone }) => {
  const longest = (maxLeaseFactor * Math.max(runner.ttl, Math.min(...leases))) / alone.msPerTick;
  const { trace, events } = trial(runner, { lockKey, hold: Math.ceil(longest / 2) });
  const [first, ...later] = events.leases[0]?.terms ?? [];
  const term = later.find(({ lasts }) => lasts > longest && (first?.lasts ?? 0) <= longest);
  const words = 'This renewal makes the lease far longer, so a crash after it blocks the other clients.';
  if (!first || !term) return false;
  const cause =
    term.until >= FOREVER ? 'removed-expiry' : isThousandfold(term.lasts, first.lasts) ? 'wrong-unit' : 'other';
  return fault(cause, words, linesOf(trace)[term.step]);
};

/** A search has no long quiet time, in which a counter with an expiry starts again. */
const forgetsTokens: Check = (program) => {
  const { runner, lockKey, leases, alone, hasTokens } = program;
  const second = Math.ceil((1000 * Math.max(...leases)) / alone.msPerTick);
  const blame = hasTokens && wrongToken(evidenceOf(program, trial(runner, { lockKey, second })));
  const words = 'After a long quiet time, the next token is not higher than the last.';
  return !!blame && fault(blame.cause, words, workLine(program));
};

const lacksToken: Check = (program, goals) =>
  !goals.every(({ guarantee }) => appliesTo(program, guarantee)) &&
  fault('other', 'The work gets no fencing token. Pass it as work(token).', workLine(program));

const hasWrongUnit: Check = ({ wrongUnit }) => wrongUnit !== null && { ...wrongUnit, cause: 'wrong-unit' };

const hasOddLease: Check = ({ oddLease }) => oddLease ?? false;

/** ioredis makes a text of an object with options. Code that catches the error hides this. */
const sendsObject: Check = ({ runner }) => {
  const isGarbled = ([name, , , ...options]: readonly string[]): boolean =>
    name === 'SET' && options.includes('[object Object]');
  const request = ['A', 'B']
    .flatMap((client) => runner.histories(client).all.flatMap(requestsOf))
    .find(({ calls }) => calls.some(isGarbled));
  const words = 'The client sends these options as “[object Object]”, so Redis answers “ERR syntax error”.';
  return request !== undefined && fault('refused-options', words, request.line);
};

const losesPatience: Check = (program) => {
  const lost = program.lostPatience();
  if (!lost) return false;
  const { cause, line } = blameIn(evidenceOf(program, lost.run), 'one-believer');
  return fault(cause, lost.words, line);
};

const checks = [
  hasWrongUnit,
  hasOddLease,
  losesPatience,
  worksAfterRefusals,
  takesNoLock,
  worksTwice,
  retriesUnlocked,
  neverReturns,
  shutsOthersOut,
  keepsLock,
  claimsWork,
  sendsObject,
  renewsTooLong,
  forgetsTokens,
  lacksToken,
];

export function findFlaws(program: CodeProgram, goals: readonly Goal[] = []): readonly CodeFlaw[] {
  return [endlessTimer, ...checks].flatMap((check) => check(program, goals) || []);
}
