// Finds out why a client works although Redis has never given it the lock.
import type { Belief, NodeId, Trace } from '#lib/lock/index.ts';
import type { BugCause } from '../question.ts';
import { stopsOf } from '../report/places.ts';
import { holderAt } from './commands.ts';
import {
  hasFailed,
  hasHeld,
  hasWritten,
  isRead,
  isScript,
  type Misstep,
  type RunEvidence,
  workLine,
} from './evidence.ts';
import { handlerLine } from './written.ts';

export function wrongStart(evidence: RunEvidence, { who, fromStep: step }: Belief): Misstep | null {
  const { trace, events, commands, grantLine, owner } = evidence;
  if (hasHeld(events, who, step)) return null;
  const whose = holderAt(events, trace, step);
  const blame = (cause: BugCause, line: number | null): Misstep => ({ cause, line, who, whose, step });
  if (evidence.program.lockKey === null) return blame('no-lock', workLine(evidence.program));
  const sent = stopsOf(trace).filter((stop) => stop.who === who && stop.step <= step && stop.name !== 'the work');
  const lossStep = trace.steps.findIndex(({ move }) => move.kind === 'fault' && move.fault.kind === 'loss');
  const lost = lossStep <= step && sent.findLast((stop) => stop.step < lossStep);
  const own = commands.filter((command) => command.who === who && command.step < step);
  const failed = lost || own.findLast(hasFailed);
  if (failed) return blame('ignored-error', handlerLine(evidence.program.text, failed.line));
  if (hasTimedOut(evidence, who, step)) return blame('ignored-timeout', sent.at(-1)?.line ?? null);
  if (sent.length > own.length) return blame('not-awaited', sent.at(-1)?.line ?? null);
  const last = own.at(-1);
  const work = stopsOf(trace).find((stop) => stop.who === who && stop.step === step && stop.name === 'the work');
  if (!last) return blame(owner === 'shared-owner' ? 'shared-state' : 'no-lock', work?.line ?? grantLine);
  const isMistaken = isRead(last) ? hasWritten(evidence, last) : isScript(last) && last.hasValue && !!last.reply;
  return blame(isMistaken ? owner : 'ignored-reply', grantLine);
}

/** Alone, the client works when Redis answers. Here a timer starts the work, and the answer is still on its way. */
function hasTimedOut({ trace, program: { alone } }: RunEvidence, who: NodeId, step: number): boolean {
  const isWaiting = trace.steps[step]?.world.pending.some(
    ({ to, input }) => input.kind === 'message' && [who, 'redis'].every((end) => end === to || end === input.from),
  );
  const [usual] = alone.events.beliefs;
  return !!isWaiting && !isDelivery(trace, step) && usual !== undefined && isDelivery(alone.trace, usual.fromStep);
}

function isDelivery({ start, steps }: Trace, step: number): boolean {
  const { move } = steps[step] ?? {};
  const { pending } = steps[step - 1]?.world ?? start;
  return pending.some(({ id, input }) => move?.kind === 'take' && move.id === id && input.kind === 'message');
}
