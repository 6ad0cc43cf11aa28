// Finds out why a client works although Redis has not told it in this call that it has the lock.
import type { Belief, CodeRequest } from '#lib/lock/index.ts';
import type { BugCause } from '../question.ts';
import { commandName } from '../report/places.ts';
import { trial } from '../search/trial.ts';
import { commandsOf, type ExecutedCommand, holderAt } from './commands.ts';
import {
  callAt,
  commandsInCall,
  hasFailed,
  hasWritten,
  isGrant,
  isRead,
  isScript,
  isUnanswered,
  type Misstep,
  namesLock,
  type RunEvidence,
  workLine,
} from './evidence.ts';
import { doesTheSame, type RunTurn, turnsOf } from './turns.ts';
import { handlerLine } from './written.ts';

export function wrongStart(evidence: RunEvidence, { who, fromStep: step }: Belief): Misstep | null {
  const { program, trace, events, grantLine, owner, isOneProcess } = evidence;
  const own = commandsInCall(evidence, who, step);
  const call = callAt(evidence, who, step);
  const start = call.at(-1);
  if (!start || own.some((one) => isGrant(one) && !isUnanswered(evidence, one))) return null;
  const last = own.findLast((one) => namesLock(program, one));
  const holder = holderAt(events, trace, step);
  const whose = last?.victim ?? (holder === who ? undefined : holder);
  const blame = (cause: BugCause, line: number | null): Misstep => ({ cause, line, who, whose, step });
  const worksAt = start.history.works.findLast(({ by }) => by === who)?.line ?? null;
  if (program.lockKey === null) return blame('no-lock', worksAt);

  const replies = call.filter(({ request }) => request);
  const attempts = replies.filter(({ request }) => request && usualOf(evidence, request));
  const attempt = attempts.at(-1);
  const open = start.history.requests.findLast((one) => one.by === who && usualOf(evidence, one));
  const isRefused = attempt !== undefined && isRefusal(evidence, attempt, start);
  // An error leads to the work only if no later attempt has got an answer.
  const failed = replies.findLast((one) => hasFailed(one) && one.step >= (attempt?.step ?? 0));
  if (failed?.request && !(failed === attempt && isRefused))
    return blame('ignored-error', handlerLine(program, failed.request.line));
  if (open && !isRefused)
    return blame(start.timer && waitsForGrant(evidence) ? 'ignored-timeout' : 'not-awaited', open.line);
  if (replies.length === 0) return blame(isOneProcess && whose ? 'shared-state' : 'no-lock', worksAt ?? grantLine);

  const seesItself =
    last && (isRead(last) ? hasWritten(evidence, last) : isScript(last) && last.hasValue && !isRefused);
  if (seesItself) return last.victim ? blame(owner, grantLine) : null;
  if (!isRefused) return null;
  // A branch of its own starts the work, or else the code treats a refusal like a grant.
  const line = (worksAt === workLine(program) ? null : worksAt) ?? attempt.request?.line ?? null;
  if (hasWaited(evidence, call)) return blame('abandoned-wait', line);
  return whose ? blame('ignored-reply', line) : null;
}

/** For a command that asks for the lock: the same command when the lock is free. */
function usualOf({ program, usual }: RunEvidence, request: CodeRequest): ExecutedCommand | undefined {
  if (!namesLock(program, request)) return undefined;
  const headOf = ({ calls }: Pick<CodeRequest, 'calls'>): string => String(calls[0]?.slice(0, 2));
  return usual.slice(0, usual.findIndex(isGrant) + 1).findLast((one) => headOf(one) === headOf(request));
}

/** The reply is not that of a free lock. An error counts if the code would do the same after a refusal. */
function isRefusal(evidence: RunEvidence, attempt: RunTurn, start: RunTurn): boolean {
  const { request, reply } = attempt;
  if (!request) return false;
  const isUnusual = (one: typeof reply): boolean =>
    JSON.stringify(one) !== JSON.stringify(usualOf(evidence, request)?.reply);
  if (!hasFailed(attempt)) {
    const command = evidence.commands.findLast(({ who, step }) => who === attempt.who && step < attempt.step);
    // A script that changes the lock may be granting it, with another count or token.
    return isUnusual(reply) && !(command && isScript(command) && (command.effect || command.changesValue));
  }
  const { runner, lockKey, alone } = evidence.program;
  const { trace, events } = trial(runner, { lockKey, second: (alone.events.beliefs[0]?.from ?? 0) + 1 });
  const refusal = commandsOf(trace, events, lockKey).find(
    ({ victim, name }) => victim && name === commandName(request),
  );
  return (
    refusal?.reply !== undefined &&
    !hasFailed(refusal) &&
    isUnusual(refusal.reply) &&
    doesTheSame(attempt, refusal.reply, start)
  );
}

const waitsForGrant = ({ usual, program }: RunEvidence): boolean =>
  usual.some((one) => isGrant(one) && one.step < (program.alone.events.beliefs[0]?.fromStep ?? 0));

/** More timers have fired before the work than when the lock is free. */
function hasWaited({ program }: RunEvidence, call: readonly RunTurn[]): boolean {
  const { alone, runner } = program;
  const worked = alone.events.beliefs[0]?.fromStep ?? 0;
  const usual = turnsOf(alone.trace, 'A', runner.histories('A')).filter(({ timer, step }) => timer && step <= worked);
  return call.filter(({ timer }) => timer).length > usual.length;
}
