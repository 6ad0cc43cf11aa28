// Finds out why a lease has ended during its holder's work, although no client has made a wrong move.
import { type Belief, type CodeRequest, FOREVER, type Lease } from '#lib/lock/index.ts';
import type { Blame } from '../question.ts';
import type { ExecutedCommand } from './commands.ts';
import { callAt, hasFailed, isUnanswered, namesLock, type RunEvidence, timeAt } from './evidence.ts';
import { type Timer, tryTurn } from './turns.ts';

export function lostLease(evidence: RunEvidence): Blame | null {
  const { leases, beliefs, crashes } = evidence.events;
  for (const work of beliefs.filter(({ who }) => !crashes.some((crash) => crash.who === who))) {
    const lease = leases.findLast(({ who, fromStep }) => who === work.who && fromStep < work.fromStep);
    if (lease && lease.ended !== null && lease.ended !== 'released' && lease.until <= (work.until ?? FOREVER))
      return endOf(evidence, lease, work);
  }
  return null;
}

function endOf(evidence: RunEvidence, lease: Lease, work: Belief): Blame | null {
  const { program, events, grantLine, msPerTick } = evidence;
  const { who, terms, until, fromStep } = lease;
  const shortest = Math.min(...program.leases);
  const term = terms.at(-1);
  // Redis's clock has moved the expiry, or the holder has computed an earlier one from its own clock.
  const isCutShort = events.clocks.some(({ who: host, step, by }) =>
    host === 'redis'
      ? (by ?? 0) > 0 && step > fromStep && timeAt(evidence, step) <= until
      : host === who && term && step < term.step && term.lasts * msPerTick < shortest,
  );
  if (isCutShort) return { cause: 'clocks', line: grantLine, whose: who };
  if (program.wrongUnit && shortest < program.runner.ttl) return { cause: 'wrong-unit', line: program.wrongUnit.line };
  const isOfThisCall = (callAt(evidence, who, work.fromStep)[0]?.step ?? 0) < fromStep;
  if (!isOfThisCall || until < work.from) return null;
  return program.renews ? missedRenewal(evidence, lease, work) : { cause: 'short-expiry', line: grantLine, who };
}

function missedRenewal(evidence: RunEvidence, lease: Lease, work: Belief): Blame | null {
  const { program, commands, turns, grantLine } = evidence;
  const { who, terms, until } = lease;
  const isInTime = (one: { readonly who: string; readonly step: number }): boolean =>
    one.who === who && one.step >= work.fromStep && timeAt(evidence, one.step) < until;
  const hasExtended = ({ step, changesValue }: ExecutedCommand): boolean =>
    (program.deadline !== null && changesValue) ||
    terms.some(
      (term, at) => term.step === step && (term.until > (terms[at - 1]?.until ?? 0) || term.at === lease.from),
    );
  const renewals = commands.filter((one) => isInTime(one) && mayRenew(evidence, one));
  const extended = renewals.findLast(hasExtended)?.step ?? work.fromStep;
  const useless = renewals.findLast((one) => one.step > extended && !isUnanswered(evidence, one));
  const own = turns.filter(isInTime);
  const failed = own.findLast(
    (turn) => turn.step > extended && hasFailed(turn) && turn.request && namesLock(program, turn.request),
  );
  // An error of Redis comes with every renewal, and a lost message only with one.
  const isLost = evidence.events.messages.some(({ lostAt, from, to }) => lostAt !== null && [from, to].includes(who));
  if (failed?.request && isLost) return { cause: 'stopped-renewal', line: failed.request.line, who };
  if (useless) return { cause: 'failed-renewal', line: useless.line, who };
  const isUnderWay = own.at(-1)?.history.requests.some((one) => one.by === who && mayRenew(evidence, one));
  const isDelayed = evidence.events.messages.some(({ delayedIn }) => delayedIn.length > 0);
  if (isUnderWay && isDelayed) return null;
  return { cause: 'late-renewal', line: renewalTimer(evidence, lease, work)?.line ?? grantLine, who };
}

/** A script or an expiry counts with any key, since a wrong key may be the mistake. */
function mayRenew({ program, usual }: RunEvidence, request: Pick<CodeRequest, 'calls'>): boolean {
  const shapeOf = ({ calls: [words] }: typeof request): string => `${words?.slice(0, 2)} ${words?.length}`;
  if (usual.some((one) => one.effect === 'releases' && shapeOf(one) === shapeOf(request))) return false;
  return request.calls.some(
    ([name = '']) => /EVAL|EXPIRE/.test(name) || (/SET|GETEX/.test(name) && namesLock(program, request)),
  );
}

/** The timer that renews when it fires, or else the only one that is set after the grant. */
function renewalTimer(evidence: RunEvidence, { fromStep }: Lease, { who, untilStep }: Belief): Timer | undefined {
  const timers = callAt(evidence, who, untilStep ?? FOREVER).flatMap((turn) =>
    turn.history.actions.flatMap((timer) => (timer.do === 'timer' ? { ...turn, timer } : [])),
  );
  const working = evidence.turns.filter(({ history }) => history.works.some(({ by }) => by === who));
  const renewing = timers.find(({ timer }) => {
    const { history, histories } = working.find((turn) => turn.history.timers.includes(timer)) ?? {};
    const fired =
      history &&
      histories &&
      tryTurn(histories, history, { number: timer.number, value: null }, history.turns.at(-1)?.clock ?? null);
    return fired?.actions.some((action) => action.do === 'redis' && mayRenew(evidence, action));
  });
  const later = timers.filter(({ step }) => step > fromStep).map(({ timer }) => timer);
  return renewing?.timer ?? (new Set(later.map(({ line }) => line)).size === 1 ? later[0] : undefined);
}
