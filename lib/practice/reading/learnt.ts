// The claims about a rubric's points and mistakes: what the model hears, held against the stance of its words.
import { type Claim, type Stance, thresholds } from '../claim.ts';
import type { Span } from '../language/clauses.ts';
import { type Parsed, shareOf } from '../language/stance.ts';
import { closersOf, type Gap, isMistake } from '../rubric.ts';
import { askable, cautious } from './caution.ts';
import { probabilityOf } from './confidence.ts';
import type { ReadingContext } from './context.ts';
import type { Match } from './match.ts';
import { confidenceOf, type GraderModel } from './model.ts';
import type { Name } from './names.ts';
import type { Signals } from './signals.ts';

export type ClaimOf = (span: Span, idea: string, more?: Partial<Claim>) => Claim;

/** Below this, a claim is chance. */
const minConfidence = 0.1;
/** From these log-odds on, a passage is about an idea. */
const minTopic = 0;

function stanceIn(parsed: Parsed, span: Span): Stance {
  if (shareOf(parsed, span, 'asked', 'guessed') >= 0.5) return 'asked';
  if (shareOf(parsed, span, 'quoted', 'listed') >= 0.6) return 'mentioned';
  return shareOf(parsed, span, 'denied', 'subject', 'dismissed') >= 0.6 ? 'rejected' : 'used';
}

/** A passage that is this surely wrong by itself is suspected, however good the rest is. */
const wrongAlone = 0.6;
/** An idea with this share of denied words in its phrasings is itself a denial: “no lock”. */
const minUsualDenial = 0.16;

/** A denied passage that is this much more about a point, in log-odds, has the words that carry it. */
const minDeniedLead = 1.5;

/** The confidence that a point needs to be sure despite a denial in its own words, or in those that carry it. */
const beside = { denial: 0.6, deniedCarrier: 0.9 } as const;

/** A point is said with this denial if a labelled phrasing is this much like it: “no call inside the transaction”. */
const minLikeness = 0.3;

function confidenceIn({ networks }: GraderModel, match: Match): number {
  const learnt = probabilityOf(networks, match);
  if (!isMistake(match.gap)) return cautious('point', learnt);
  const floor = confidenceOf(networks.mistakeAlone, match.inPassage) >= wrongAlone ? thresholds.doubtful : 0;
  return Math.max(floor, cautious('mistake', learnt));
}

/** The points and mistakes of the rubric. A guess, hearsay, a keyword or a denied point is never sure. */
export function learntClaims(
  model: GraderModel,
  context: ReadingContext,
  parsed: Parsed,
  { matches, topics }: Signals,
  claimOf: ClaimOf,
): Claim[] {
  const stated = matches.flatMap((match) => {
    const { gap, passage } = match;
    const isDenial = isMistake(gap) || (model.usualDenial[context.id]?.[gap.id] ?? 0) >= minUsualDenial;
    const said = stanceIn(parsed, passage);
    const stance = said === 'rejected' && (isDenial || match.likeness >= minLikeness) ? 'used' : said;
    const topic = topics.find((one) => one.gap === gap);
    const learnt = confidenceIn(model, match);
    const isCarrierDenied =
      topic && topic.odds - match.topic >= minDeniedLead && stanceIn(parsed, topic.passage) === 'rejected';
    const needed = isCarrierDenied ? beside.deniedCarrier : shareOf(parsed, passage, 'denied') > 0 ? beside.denial : 0;
    const confidence = stance === 'used' && (isDenial || learnt >= needed) ? learnt : Math.min(learnt, askable);
    return confidence >= minConfidence ? claimOf(passage, gap.idea, { stance, confidence }) : [];
  });
  const isHeard = (gap: Gap) =>
    stated.some(({ idea, confidence }) => idea === gap.idea && confidence >= thresholds.doubtful);
  const others = topics.flatMap(({ gap, passage, odds }) => {
    const stance = stanceIn(parsed, passage);
    return odds >= minTopic && stance !== 'used' && !isHeard(gap) ? claimOf(passage, gap.idea, { stance }) : [];
  });
  return [...stated, ...others];
}

const asCode = 0.9;

/** Code that has an idea's form states it, and is not the mistake that would undo it. */
export function withCode(
  { mistakes }: ReadingContext,
  claims: readonly Claim[],
  code: readonly Name[],
  claimOf: ClaimOf,
): Claim[] {
  const shown = code
    .filter(({ stance }) => stance === 'used')
    .map((name) => claimOf(name, name.idea, { confidence: asCode }));
  const isMisread = ({ idea, evidence: { start, end } }: Claim) =>
    shown.some(
      (one) =>
        mistakes.some((mistake) => mistake.idea === idea && mistake.undoes.includes(one.idea)) &&
        one.evidence.start < end &&
        start < one.evidence.end,
    );
  return [...claims.filter((claim) => !isMisread(claim)), ...shown];
}

/** A reply is judged as a whole. It can do without the words of a first answer, or use them in vain. */
export function asReply(
  claims: readonly Claim[],
  context: ReadingContext,
  parsed: Parsed,
  replyTo: Gap,
  closes: number,
  claimOf: ClaimOf,
): Claim[] {
  const closers = closersOf(replyTo).map((id) => context.points.find((point) => point.id === id)!.idea);
  const all = { from: 0, to: parsed.words.length };
  const [best = claimOf(all, closers[0]!, { stance: stanceIn(parsed, all) })] = claims
    .filter(({ idea, confidence }) => closers.includes(idea) && confidence > 0)
    .sort((one, two) => two.confidence - one.confidence);
  // “It cannot” is a good reply to “can it?”, but a guess is not.
  const stance = best.stance === 'rejected' && best.confidence === 0 ? 'used' : best.stance;
  const confidence = shareOf(parsed, all, 'asked') === 1 ? 0 : Math.min(closes, stance === 'used' ? 1 : askable);
  const others = claims
    .filter((claim) => claim !== best)
    .map((claim) =>
      closers.includes(claim.idea) ? { ...claim, confidence: Math.min(claim.confidence, confidence) } : claim,
    );
  return confidence >= minConfidence ? [...others, { ...best, stance, confidence }] : others;
}
