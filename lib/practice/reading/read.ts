// The one reading of a text. Findings, follow-ups and the attack all start from its claims.
import { type Claim, thresholds } from '../claim.ts';
import { amountsIn } from '../language/amounts.ts';
import { quoteOf } from '../language/quote.ts';
import { type Parsed, parse } from '../language/stance.ts';
import { wordsOf } from '../language/words.ts';
import { closersOf, type Gap } from '../rubric.ts';
import { askable, cautious } from './caution.ts';
import { replySignals, scoreSignals } from './confidence.ts';
import type { ReadingContext } from './context.ts';
import { faultsIn } from './faults.ts';
import { asReply, type ClaimOf, learntClaims, withCode } from './learnt.ts';
import { confidenceOf, type GraderModel } from './model.ts';
import { codeIn, type Name } from './names.ts';
import { reconciled } from './reconcile.ts';
import { type Signals, signalsOf } from './signals.ts';
import { subjectsIn } from './subjects.ts';
import { probability } from './table.ts';

export type Reading = {
  /** In the order of the text. An idea can have several. */
  readonly claims: readonly Claim[];
  /** From 0 to 1: the mark that answers with such claims and words got. */
  readonly score: number;
  readonly parsed: Parsed;
};

/** Attempts store their claims, so there are at most this many of each kind. */
const maxOfKind = 40;
const maxBareWords = 12;
/** The rest of the score is for the words, which credit a right design that the rubric lacks. */
const claimsShare = 0.7;
const ideaOfAmount = {
  lease: 'lease',
  work: 'lease',
  renewal: 'renewal',
  quorum: 'majority-log',
  servers: 'majority-log',
} as const;

const isSure = ({ confidence }: Claim): boolean => confidence >= thresholds.sure;

function claimsOver(text: string, parsed: Parsed): ClaimOf {
  const unknown = { stance: 'used', confidence: 0, isNamed: false, about: [], amounts: [] } as const;
  return (span, idea, more) => ({ idea, ...unknown, ...more, evidence: quoteOf(text, parsed, span) });
}

function distinct<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  const keys = items.map((item) => JSON.stringify(keyOf(item)));
  return items.filter((_, at) => keys.indexOf(keys[at]!) === at).slice(0, maxOfKind);
}

/** What rules find: numbers, what an idea applies to, and names. */
function literalClaims(
  context: ReadingContext,
  parsed: Parsed,
  names: readonly Name[],
  isReply: boolean,
  claimOf: ClaimOf,
): Claim[] {
  const isSafeguard = (idea: string) =>
    context.points.some((point) => point.idea === idea) &&
    context.ideas.some(({ id, opposites }) => id === idea && opposites.length > 0);
  // “Use a unique constraint” says too little to be sure of, and too much to ignore.
  const isBare = ({ idea, stance }: Name) =>
    !isReply && stance === 'used' && parsed.words.length <= maxBareWords && isSafeguard(idea);
  return [
    ...distinct(amountsIn(parsed), ({ amount }) => amount).map((one) =>
      claimOf(one, ideaOfAmount[one.amount.role], { amounts: [one.amount] }),
    ),
    ...distinct(subjectsIn(parsed, names), ({ idea, about }) => [idea, about]).map((one) =>
      claimOf(one, one.idea, { about: one.about }),
    ),
    ...distinct(names, ({ idea, stance }) => [idea, stance]).map((name) =>
      claimOf(name, name.idea, {
        stance: name.stance,
        isNamed: true,
        confidence: isBare(name) ? thresholds.doubtful : 0,
      }),
    ),
  ];
}

/**
 * The model also weighs the rest of a text, so more words could cost a point. Unless they sound wrong, the first
 * sentence earns what it would earn alone.
 */
function withFirstSentence(
  model: GraderModel,
  context: ReadingContext,
  parsed: Parsed,
  claims: readonly Claim[],
  claimOf: ClaimOf,
): readonly Claim[] {
  const isHeard = ({ idea }: Gap) => claims.some((claim) => claim.idea === idea && isSure(claim));
  const clauses = parsed.clauses.filter(({ sentence }) => sentence === 0);
  const { to } = clauses.at(-1)!;
  const soundsWrong = context.mistakes.some(isHeard) || claims.some(({ stance }) => stance === 'rejected');
  if (to === parsed.words.length || soundsWrong) return claims;
  // The moods stay, since the next sentence can take the first one back.
  const first = { words: parsed.words.slice(0, to), moods: parsed.moods.slice(0, to), clauses };
  const alone = learntClaims(model, context, first, signalsOf(model, context, first), claimOf).filter(
    (claim) => isSure(claim) && context.points.some((point) => point.idea === claim.idea && !isHeard(point)),
  );
  return [...claims.filter((claim) => alone.every(({ idea }) => idea !== claim.idea)), ...alone];
}

function scoreOf(
  { networks }: GraderModel,
  context: ReadingContext,
  claims: readonly Claim[],
  { impression }: Signals,
): number {
  const surelyOf = (gap: Gap) =>
    Math.max(0, ...claims.filter(({ idea }) => idea === gap.idea).map(({ confidence }) => confidence));
  const ofClaims = confidenceOf(networks.score, scoreSignals(context, surelyOf, impression));
  return Number((claimsShare * ofClaims + (1 - claimsShare) * probability(impression[0]!)).toFixed(3));
}

/** Read without its follow-up, the reply surely makes another point, and neither names nor states the asked one. */
function isOffTopic(model: GraderModel, context: ReadingContext, text: string, replyTo: Gap): boolean {
  const { claims } = read(model, context, text);
  const claimsOf = (isAsked: boolean) =>
    context.points
      .filter(({ id }) => closersOf(replyTo).includes(id) === isAsked)
      .flatMap(({ idea }) => claims.filter((claim) => claim.idea === idea));
  return claimsOf(false).some(isSure) && !claimsOf(true).some((claim) => claim.isNamed || isSure(claim));
}

/** `replyTo` is the point or mistake whose follow-up the text answers. */
export function read(model: GraderModel, context: ReadingContext, text: string, replyTo?: Gap): Reading {
  const parsed = parse(text, wordsOf(replyTo?.ask ?? context.prompt));
  if (parsed.words.length === 0) return { claims: [], score: 0, parsed };
  const signals = signalsOf(model, context, parsed, replyTo);
  const claimOf = claimsOver(text, parsed);
  const isReply = replyTo !== undefined;
  const inWhole = learntClaims(model, context, parsed, signals, claimOf);
  const learnt = withCode(
    context,
    isReply ? inWhole : withFirstSentence(model, context, parsed, inWhole, claimOf),
    codeIn(parsed, context.ideas),
    claimOf,
  );
  const closes = (gap: Gap): number => {
    const confidence = cautious(
      'reply',
      confidenceOf(model.networks.reply, replySignals(model.networks, signals, gap)),
    );
    // The model takes any sound sentence for a good reply, so one about something else is doubtful.
    return confidence >= thresholds.sure && isOffTopic(model, context, text, gap) ? askable : confidence;
  };
  const stated = [
    ...(replyTo ? asReply(learnt, context, parsed, replyTo, closes(replyTo), claimOf) : learnt),
    ...literalClaims(context, parsed, signals.names, isReply, claimOf),
  ];
  const claims = reconciled(context, parsed, stated, faultsIn(context, parsed, stated, isReply), isReply)
    .map((claim) => ({ ...claim, confidence: Number(claim.confidence.toFixed(3)) }))
    .sort((one, two) => one.evidence.start - two.evidence.start);
  return { claims, score: scoreOf(model, context, claims, signals), parsed };
}
