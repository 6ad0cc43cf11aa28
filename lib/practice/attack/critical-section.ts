// Reading, checking and writing back is right inside a row lock, a script or a single owner. The model hears two steps
// there too, so this settles whether the steps are inside.
import { type Claim, thresholds } from '../claim.ts';
import type { Rubric } from '../rubric.ts';
import { lockTools, meanings } from './meanings.ts';
import { accepts, type Target } from './target.ts';
import { type CorrectedClaims, confidenceOf, likely, usesOf } from './used-ideas.ts';

/** These protect only the steps that follow them. */
const ordered = ['row-lock', 'advisory-lock', 'atomic-script', 'store-condition'];
const criticalSections = [...ordered, 'serializable', 'spanner', 'single-owner', 'single-consumer', 'create-once'];
const twoSteps = ['check-then-write', 'plain-transaction'];
/** Beside a row lock, the reading leaves this much of a strong suspicion. */
const minSteps = 0.2;

function guardsHere(target: Target, idea: string): boolean {
  const { check } = target.means[idea] ?? meanings[idea] ?? {};
  return check ? accepts(target.accepts, check) : idea in lockTools && target.transactional === true;
}

const middleOf = ({ evidence }: Claim): number => (evidence.start + evidence.end) / 2;

/** The claims without the side that loses: the critical section, or the suspicion. Null if the words leave it open. */
export function resolveCriticalSection(said: CorrectedClaims, rubric: Rubric, target: Target): CorrectedClaims | null {
  const named = criticalSections.filter((idea) => guardsHere(target, idea)).flatMap((idea) => usesOf(said, idea));
  if (named.length === 0 || usesOf(said, 'wrong-row').length > 0) return said;
  const without = (ideas: readonly string[]) => ({
    ...said,
    claims: said.claims.filter(({ idea }) => !ideas.includes(idea)),
  });
  const has = (ideas: readonly string[], from: number) =>
    rubric.mistakes.some((one) => ideas.includes(one.idea) && confidenceOf(said, one) >= from);
  const hasGuard = rubric.points.some(
    (point) => point.idea === 'conditional-write' && confidenceOf(said, point) >= thresholds.sure,
  );
  if (usesOf(said, 'outside-lock').length > 0 && named.some(({ idea }) => idea === 'row-lock')) return null;
  // Only a failed test gives full confidence.
  if (!hasGuard && (has(twoSteps, 1) || has(['misses-overlap'], likely))) return without(ordered);
  const steps = twoSteps.flatMap((idea) => usesOf(said, idea)).filter(({ confidence }) => confidence >= minSteps);
  const covers = (step: Claim) =>
    named.some((one) => !ordered.includes(one.idea) || one.evidence.start < middleOf(step));
  if (!hasGuard && !steps.every(covers)) return null;
  // An owner works in one process, as a local mutex does.
  return without(named.some(({ idea }) => idea === 'single-owner') ? [...twoSteps, 'local-mutex'] : twoSteps);
}
