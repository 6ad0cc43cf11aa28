// Which ideas of an answer count for its design, and what they mean for it.
import { type Claim, reversed, thresholds } from '../claim.ts';
import { gapsOf, isMistake, type Mistake, type Rubric } from '../rubric.ts';
import { type Meaning, meanings } from './meanings.ts';
import type { Target } from './target.ts';

/** The claims of a text, and by id the points that a rule has settled. */
export type CorrectedClaims = {
  readonly claims: readonly Claim[];
  readonly corrections: Readonly<Record<string, boolean>>;
};

export type UsedIdea = Meaning & { readonly idea: string; readonly isMistake: boolean };

/** A doubtful point or mistake with less confidence has no say in the design. */
export const minDoubt = 0.3;

/** A suspected mistake with this confidence takes away the check that it would undo. */
const minUndoing = 0.35;

/** A suspected mistake with this confidence is part of the design. */
export const likely = 0.45;

/** What undoes an idea also undoes the tools that are a kind of it. */
const kindOf: Readonly<Record<string, string>> = {
  'store-counter': 'fencing-check',
  'store-condition': 'conditional-write',
  'create-once': 'unique-key',
};

export const usesOf = ({ claims }: CorrectedClaims, idea: string): Claim[] =>
  claims.filter((one) => one.idea === idea && one.stance === 'used');

/** A correction settles it. */
export function confidenceOf(
  said: CorrectedClaims,
  { id, idea }: { readonly id: string; readonly idea: string },
): number {
  return Number(said.corrections[id] ?? Math.max(0, ...usesOf(said, idea).map(({ confidence }) => confidence)));
}

/** A name alone counts only outside the rubric, and a doubtful point only if no mistake speaks against it. */
function counts(said: CorrectedClaims, rubric: Rubric, idea: string): boolean {
  const own = usesOf(said, idea);
  const gap = gapsOf(rubric).find((one) => one.idea === idea);
  const isOpposed = (by: (mistake: Mistake) => boolean, from: number) =>
    rubric.mistakes.some((one) => by(one) && confidenceOf(said, one) >= from);
  const isReversed = own.some(({ about }) => about.includes(reversed));
  if (!gap) return !isReversed && own.some(({ isNamed, confidence }) => isNamed || confidence >= thresholds.sure);
  const confidence = confidenceOf(said, gap);
  if (isMistake(gap)) return confidence >= likely;
  // A lock is never taken from a doubtful point.
  if (confidence >= thresholds.sure || !meanings[idea]?.check) return confidence >= thresholds.sure;
  const opposes = ({ central, fixedBy, undoes }: Mistake) =>
    undoes.includes(idea) || (central && fixedBy.includes(gap.id));
  const isNamed = own.some((claim) => claim.isNamed);
  const least = isNamed ? thresholds.doubtful : minDoubt;
  return confidence >= least && !isReversed && !isOpposed(opposes, isNamed ? minDoubt : thresholds.doubtful);
}

/** To undo an idea that is surely stated takes more than a slight suspicion, and a sure mistake in its very words. */
function undoneIn(said: CorrectedClaims, rubric: Rubric): string[] {
  const needed = (mistake: Mistake, idea: string): number => {
    const stated = usesOf(said, idea).filter(({ confidence }) => confidence >= thresholds.sure);
    const sharesWords = ({ evidence: { start, end } }: Claim) =>
      stated.some(({ evidence }) => evidence.start < end && start < evidence.end);
    if (stated.length === 0) return minUndoing;
    return usesOf(said, mistake.idea).every(sharesWords) ? thresholds.sure : likely;
  };
  return rubric.mistakes.flatMap((one) => one.undoes.filter((idea) => confidenceOf(said, one) >= needed(one, idea)));
}

/** Mistakes come first, since they decide what a design comes to. Those below `likely` are left out. */
export function usedIdeasOf(said: CorrectedClaims, rubric: Rubric, target: Target): UsedIdea[] {
  const ideas = [...new Set([...gapsOf(rubric), ...said.claims].map(({ idea }) => idea))].filter((idea) =>
    counts(said, rubric, idea),
  );
  const undone = undoneIn(said, rubric);
  const used = ideas.map((idea): UsedIdea => {
    const gap = gapsOf(rubric).find((one) => one.idea === idea);
    const isFault = gap ? isMistake(gap) : said.claims.some((one) => one.idea === idea && one.confidence > 0);
    // Outside its rubric, a word like “expires” is too common to mean a lock.
    const meaning = target.means[idea] ?? (gap || isFault || !meanings[idea]?.lock ? meanings[idea] : {});
    return { ...meaning, idea, isMistake: isFault };
  });
  const isUndone = ({ idea }: UsedIdea) => undone.includes(idea) || undone.includes(kindOf[idea] ?? idea);
  return used
    .map((one) => (isUndone(one) ? { ...one, check: 'none' as const } : one))
    .sort((one, two) => Number(two.isMistake) - Number(one.isMistake));
}
