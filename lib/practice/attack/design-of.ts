// Builds the design to attack from the claims of an answer. It reads no text, so it cannot disagree with the findings.
import { amountIn, type Claim, isRenewedInTime, reversed, secondsOf, thresholds, timesIn } from '../claim.ts';
import type { Rubric } from '../rubric.ts';
import { resolveCriticalSection } from './critical-section.ts';
import { type Check, type Design, emptyDesign, isLeased, isToken, maxServers, withinLeaseLimits } from './design.ts';
import { lockOf } from './lock-of.ts';
import { meanings } from './meanings.ts';
import { accepts, type Target } from './target.ts';
import {
  type CorrectedClaims,
  confidenceOf,
  likely,
  minDoubt,
  type UsedIdea,
  usedIdeasOf,
  usesOf,
} from './used-ideas.ts';

function checkOf(used: readonly UsedIdea[], target: Target): Check {
  const named = used.flatMap(({ check }) => (check && check !== 'none' ? check : []));
  // A counter gives tokens, and protects nothing unless they are checked.
  const isCounted = named.includes('store-token') && named.includes('token');
  const checks = named.filter((check) => check !== (isCounted ? 'token' : 'store-token'));
  const effective = target.accepts.flatMap((wanted) => checks.filter((check) => accepts([wanted], check)));
  return effective[0] ?? checks[0] ?? 'none';
}

function timingOf({ claims }: CorrectedClaims, used: readonly UsedIdea[]): Partial<Design> {
  const seconds = (role: 'lease' | 'renewal' | 'work') => {
    const value = role === 'work' ? amountIn(claims, role) : secondsOf(timesIn(claims)[role]);
    return value === undefined ? undefined : withinLeaseLimits(value);
  };
  const hasExpiry = used.some(
    ({ idea, isMistake }) => !isMistake && ['lease', 'renewal', 'atomic-acquire'].includes(idea),
  );
  const isEndless =
    used.some(({ leaseSeconds }) => leaseSeconds === 'forever') ||
    (!hasExpiry &&
      seconds('lease') === undefined &&
      claims.some(
        ({ idea, isNamed, stance }) =>
          idea === 'no-expiry' && isNamed && stance === 'used' && !used.some((one) => one.idea === 'serve-stale'),
      ));
  const isSaid = claims.some(({ idea, stance }) => idea === 'renewal' && stance === 'used');
  const renews = seconds('renewal') !== undefined || (used.find((one) => one.renews !== undefined)?.renews ?? isSaid);
  const needs = amountIn(claims, 'quorum');
  const of = amountIn(claims, 'servers');
  return {
    leaseSeconds: isEndless ? 'forever' : (seconds('lease') ?? null),
    renews,
    renewSeconds: seconds('renewal'),
    workSeconds: seconds('work'),
    quorum: needs && of && of <= maxServers ? { needs, of } : undefined,
  };
}

const unguarded = ['check-then-write', 'plain-transaction', 'no-safeguard', 'racy-acquire', 'changing-key'];

const isGuard = (target: Target, idea: string): boolean =>
  accepts(target.accepts, (target.means[idea] ?? meanings[idea])?.check ?? 'none');

/** The answer may have a guard, and nothing that speaks against it is clear enough to call the design broken. */
function mayHaveGuard(rubric: Rubric, target: Target, said: CorrectedClaims, used: readonly UsedIdea[]): boolean {
  const worst = Math.max(0, ...rubric.mistakes.map((mistake) => confidenceOf(said, mistake)));
  const guards = said.claims.filter(
    ({ idea, stance, confidence }) => isGuard(target, idea) && (stance === 'used' || confidence >= thresholds.doubtful),
  );
  if (guards.some(({ about }) => about.includes(reversed))) return false;
  const isRefuted = (idea: string) =>
    rubric.points.some((point) => point.idea === idea && said.corrections[point.id] === false);
  // The model has not learnt the tools that no rubric has, so it mistakes them.
  const isUnlearnt = ({ idea }: Claim) => idea === 'create-once' || idea === 'store-condition';
  return (
    used.some(({ mayGuard }) => mayGuard) ||
    (worst < thresholds.sure && guards.some(isUnlearnt)) ||
    (worst < likely &&
      guards.some(
        ({ idea, isNamed, confidence }) => (isNamed || confidence >= thresholds.doubtful) && !isRefuted(idea),
      ))
  );
}

/** The answer writes without protection, and does not just leave its design out. */
function lacksGuard(rubric: Rubric, target: Target, said: CorrectedClaims, used: readonly UsedIdea[]): boolean {
  return (
    used.some(({ check }) => check === 'none') ||
    said.claims.some(
      ({ idea, stance, about }) => (stance === 'rejected' || about.includes(reversed)) && isGuard(target, idea),
    ) ||
    rubric.mistakes.some(
      (mistake) =>
        mistake.central && confidenceOf(said, mistake) >= (unguarded.includes(mistake.idea) ? minDoubt : likely),
    )
  );
}

/** A cache entry, a counter and a reservation expire too, so an expiry alone leaves it open whether there is a lock. */
function speaksOfLock(said: CorrectedClaims, check: Check): boolean {
  const names = (idea: string): boolean => usesOf(said, idea).some(({ isNamed }) => isNamed);
  return ['any-lock', 'distributed-lock', 'renewal'].some(names) || isToken(check) || check === 'owner';
}

/** Null if no design can be read or modelled. */
export function designOf(rubric: Rubric, target: Target, heard: CorrectedClaims): Design | null {
  const said = resolveCriticalSection(heard, rubric, target);
  if (!said) return null;
  const used = usedIdeasOf(said, rubric, target);
  const check = checkOf(used, target);
  // A renewed lease or a quorum is a lock, whatever the question.
  const has = (role: 'lease' | 'renewal' | 'quorum') => amountIn(said.claims, role) !== undefined;
  const isTimed = (has('lease') && has('renewal')) || has('quorum');
  const found = lockOf(used, target, check) ?? (isTimed ? 'lease' : undefined);
  const lock = isRenewedInTime(said.claims) === false && !isLeased(found ?? 'none') ? 'lease' : found;
  if (lock === 'lease' && !isTimed && !used.some(({ renews }) => renews) && !speaksOfLock(said, check)) return null;
  if (check === 'none' && !lock && !lacksGuard(rubric, target, said, used)) return null;
  const isGuarded = accepts(target.accepts, check);
  if (!isGuarded && mayHaveGuard(rubric, target, said, used)) return null;
  const couldHold = isGuarded || target.accepts.length === 0;
  if (couldHold && used.some(({ isUnmodelled }) => isUnmodelled) && !has('quorum')) return null;
  return { ...emptyDesign, ...(lock && isLeased(lock) && timingOf(said, used)), lock: lock ?? 'none', check };
}
