// Finds out why a waiting client never gets the lock.
import { codeMemory, FOREVER } from '#lib/lock/index.ts';
import type { Blame } from '../question.ts';
import { callAt, hasFailed, type RunEvidence, releaseCause } from './evidence.ts';

/** After a failed command, a call has not ended, and waits for nothing that could end it. */
export function endlessCall(evidence: RunEvidence): Blame | null {
  const { trace, events, turns } = evidence;
  if (events.leases.some(({ ended, until }) => ended === null && until >= FOREVER)) return null;
  const failed = turns.findLast(hasFailed);
  if (!failed?.request || callAt(evidence, failed.who, FOREVER).findLast(({ request }) => request) !== failed)
    return null;
  const { who, histories, request } = failed;
  const memory = codeMemory(trace.steps.at(-1)?.world ?? trace.start, who);
  const { calls, requests, timers, works } = histories.at(memory?.history ?? 0);
  const isIdle = calls[who]?.hasReturned === false && requests.length + timers.length + works.length === 0;
  return isIdle ? { cause: 'endless-call', line: request.line, who } : null;
}

/** `misstep` is the first wrong move of the run. */
export function stuckLock(evidence: RunEvidence, misstep: Blame | null): Blame | null {
  const { program, events, commands, grantLine } = evidence;
  const { wrongUnit, failedRelease, alone, deadline, runner, leases } = program;
  if (failedRelease && events.crashes.length === 0) return { cause: releaseCause(program), line: failedRelease.line };
  const held = events.leases.findLast(({ ended }) => ended === null);
  if (!held) return misstep;
  const { who, terms } = held;
  const isEndless = held.until >= FOREVER;
  const hadExpiry = terms.some(({ until }) => until < FOREVER);
  const [granted, ...later] = alone.events.leases[0]?.terms ?? [];
  const expiresLater = (granted?.until ?? 0) >= FOREVER && later.some(({ until }) => until < FOREVER);
  if (isEndless && !hadExpiry && expiresLater) return { cause: 'late-expiry', line: grantLine, who };
  if (wrongUnit && Math.max(...leases) > runner.ttl && (!isEndless || deadline !== null))
    return { cause: 'wrong-unit', line: wrongUnit.line };
  if (misstep) return misstep;
  const last = commands.find(({ step }) => step === terms.at(-1)?.step);
  const line = last?.line ?? grantLine;
  // A lock with a deadline in its value needs no expiry.
  if (isEndless && deadline === null) return { cause: hadExpiry ? 'removed-expiry' : 'no-expiry', line, who };
  const left = events.beliefs.findLast((belief) => belief.who === who)?.untilStep ?? FOREVER;
  const fired = last?.who === who && callAt(evidence, who, last.step).findLast(({ timer }) => timer);
  return fired && fired.step > left ? { cause: 'endless-renewal', line: fired.timer?.line ?? line, who } : null;
}
