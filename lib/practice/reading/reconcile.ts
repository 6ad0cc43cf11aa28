// Settles claims that contradict each other. Only a fault that a rule has read is sure, or takes a point away.
import { type Claim, isRenewedInTime, reversed, thresholds } from '../claim.ts';
import { anyOf, textOf } from '../language/clauses.ts';
import { isWarning } from '../language/proposal.ts';
import type { Parsed } from '../language/stance.ts';
import type { Mistake, Point } from '../rubric.ts';
import { askable } from './caution.ts';
import type { ReadingContext } from './context.ts';
import { hasOtherGuard, isRefusal, locks } from './faults.ts';
import { hasSign, wordsIn } from './signs.ts';

const isSure = ({ confidence }: Claim): boolean => confidence >= thresholds.sure;
const limited = (claim: Claim, limit: number): Claim => ({ ...claim, confidence: Math.min(claim.confidence, limit) });
/** Not heard, though it was named. */
const undone = thresholds.doubtful / 2;
/** The most that the model reaches alone. */
const almostSure = thresholds.sure - 0.01;
/** Too low to count as a suspicion. The claim stays, because the score weighs it. */
const faint = (claim: Claim): Claim => limited(claim, 0.1 + 0.14 * claim.confidence);

const shareWords = ({ evidence: one }: Claim, { evidence: two }: Claim): boolean =>
  one.start < two.end && two.start < one.end;

const uses = (claims: readonly Claim[], ideas: readonly string[]): boolean =>
  claims.some((claim) => ideas.includes(claim.idea) && claim.stance === 'used' && (claim.isNamed || isSure(claim)));

/** “ZooKeeper is overkill” and “so I don’t need a lock” sound like giving up a safeguard, and are not. */
function rejectsOnlyLocks({ ideas }: ReadingContext, claims: readonly Claim[]): boolean {
  const safeguards = ideas.filter(({ opposites }) => opposites.length > 0).map(({ id }) => id);
  const has = (among: readonly string[], wanted: Claim['stance']) =>
    claims.some(({ idea, stance }) => stance === wanted && among.includes(idea));
  return has([...locks, 'any-lock'], 'rejected') && has(safeguards, 'used') && !has(safeguards, 'rejected');
}

const databaseLocks = ['row-lock', 'advisory-lock', 'serializable'];
const otherRows = ['wrong-row', 'locks-missing-row'];
const locksLate = anyOf(
  '(?:check|validat|verif)\\w* (?:(?!lock|forupdate)\\S+ ){0,8}(?:then|after that|afterwards|before) (?:\\S+ ){0,2}(?:lock\\w*|transaction)',
);

/** Nothing can come between its check and its write. */
const oneWriter = anyOf(
  '(?<!no |not a )(?:single|one) (?:consumer|writer|actor|durable object) (?:\\w+ ){0,2}(?:owns|per|for each)',
);

/** The rest of the design makes the words harmless. */
function isExcused(
  context: ReadingContext,
  parsed: Parsed,
  claims: readonly Claim[],
  mistake: Mistake,
  claim: Claim,
): boolean {
  const isFixedIn = (...ideas: readonly string[]) =>
    context.points.some(({ id, idea }) => mistake.fixedBy.includes(id) && ideas.includes(idea));
  const whole = textOf(parsed.words, { from: 0, to: parsed.words.length });
  switch (mistake.idea) {
    case 'slow-renewal':
      return isRenewedInTime(claims) === true;
    case 'guessed-ttl':
      return !isSure(claim) && isRenewedInTime(claims) === true;
    case 'no-safeguard':
      return rejectsOnlyLocks(context, claims) || isRefusal(parsed, claim);
    // The database's own lock joins a check to a write in that database, unless it is on other rows or comes late.
    case 'check-then-write':
    case 'plain-transaction':
    case 'lock-alone':
      return (
        (isFixedIn('conditional-write') || (mistake.idea === 'check-then-write' && isFixedIn('fencing-check'))) &&
        (uses(claims, databaseLocks) || (mistake.idea === 'check-then-write' && oneWriter.test(whole))) &&
        !uses(claims, otherRows) &&
        !locksLate.test(whole)
      );
    // A key in Redis keeps no transaction open.
    case 'long-transaction':
      return (
        isFixedIn('expiring-hold') &&
        uses(claims, ['conditional-write', 'unique-key']) &&
        uses(claims, ['lease', 'redis-lock', 'set-nx']) &&
        !uses(claims, databaseLocks) &&
        !/transaction|commit|row/i.test(claim.evidence.text.normalize('NFKC'))
      );
    default:
      return false;
  }
}

/** A bad option that is followed by its fix was often named only to be rejected. */
function isFixedLater(context: ReadingContext, claims: readonly Claim[], mistake: Mistake, claim: Claim): boolean {
  const fixes = context.points.filter(({ id, idea }) => mistake.fixedBy.includes(id) && !mistake.undoes.includes(idea));
  return claims.some(
    (one) => fixes.some(({ idea }) => idea === one.idea) && isSure(one) && one.evidence.end > claim.evidence.end,
  );
}

/** From this confidence on, a mistake casts doubt on a reply. A very clear reply needs more. */
const minObjection = ({ confidence }: Claim): number => 0.29 + 0.1 * Math.max(0, confidence - 0.5);

/** A lease that only lacks its renewal is still a lease. */
const isTiming = ({ idea }: Claim): boolean => idea === 'guessed-ttl';

function limitOfPoint(
  context: ReadingContext,
  claims: readonly Claim[],
  faults: readonly Claim[],
  point: Point,
  claim: Claim,
  isReply: boolean,
): number {
  const lists = (field: 'undoes' | 'contradicts', { idea }: Claim) =>
    context.ideas.some((one) => one.id === idea && one[field].includes(point.idea));
  const opposes = (one: Claim) =>
    context.mistakes.some(({ idea, fixedBy }) => idea === one.idea && fixedBy.includes(point.id));
  if (faults.some((one) => lists('undoes', one) && isSure(one))) return undone;
  const outweighs = (one: Claim) =>
    point.weight === 3 &&
    one.confidence > claim.confidence + 0.1 &&
    context.mistakes.some(({ idea, central }) => idea === one.idea && central);
  const isReversed = claims.some(({ idea, about }) => idea === point.idea && about.includes(reversed));
  // The same words cannot be both the point and its mistake, nor do without a lock that they take.
  const takesLock = (one: Claim) =>
    point.idea === 'no-lock-needed' && locks.includes(one.idea) && one.stance === 'used' && shareWords(one, claim);
  const objects = (one: Claim) =>
    opposes(one) && isSure(one) && (lists('contradicts', one) || shareWords(one, claim) || outweighs(one));
  // A reply has one job, so its point is not credited while its mistake is suspected.
  const doubtsReply = (one: Claim) => isReply && opposes(one) && one.confidence >= minObjection(claim);
  return isReversed ||
    claims.some((one) => takesLock(one) || doubtsReply(one)) ||
    faults.some((one) => objects(one) || (lists('undoes', one) && !isTiming(one)))
    ? askable
    : 1;
}

/** `faults` follow from rules, and stay as they are. */
export function reconciled(
  context: ReadingContext,
  parsed: Parsed,
  claims: readonly Claim[],
  faults: readonly Claim[],
  isReply: boolean,
): Claim[] {
  const mistakeOf = (claim: Claim) => context.mistakes.find(({ idea }) => idea === claim.idea);
  const signed = new Set<Claim>();
  const withMistakes = claims.map((claim) => {
    const mistake = mistakeOf(claim);
    if (!mistake || claim.confidence < thresholds.doubtful) return claim;
    if (isExcused(context, parsed, [...claims, ...faults], mistake, claim)) return faint(claim);
    // A mistake that undoes a point is told in that point's words, so the model is seldom sure of it.
    if (!(isSure(claim) || mistake.undoes.length > 0) || !hasSign(context, parsed, claim))
      return isWarning(parsed, wordsIn(parsed, claim)) ? faint(claim) : limited(claim, almostSure);
    // A token is a safeguard too, also where the rubric asks for another.
    const isOpen =
      isFixedLater(context, claims, mistake, claim) ||
      (mistake.idea === 'lock-alone' && hasOtherGuard(context, claims));
    const read = isOpen ? limited(claim, askable) : claim;
    signed.add(read);
    return read;
  });
  const withPoints = withMistakes.map((claim) => {
    const point = context.points.find(({ idea }) => idea === claim.idea);
    return point
      ? limited(claim, limitOfPoint(context, withMistakes, [...faults, ...signed], point, claim, isReply))
      : claim;
  });
  const credits = withPoints.filter(isSure);
  // Words that earn a point are not also suspected of undoing it.
  const answers = (credit: Claim, claim: Claim, { fixedBy, undoes }: Mistake) =>
    context.points.some(({ id, idea }) => idea === credit.idea && fixedBy.includes(id)) ||
    (undoes.includes(credit.idea) && shareWords(credit, claim));
  const isAnswered = (claim: Claim) => {
    const mistake = mistakeOf(claim);
    return mistake !== undefined && !signed.has(claim) && credits.some((credit) => answers(credit, claim, mistake));
  };
  return [...withPoints.map((claim) => (isAnswered(claim) ? faint(claim) : claim)), ...faults];
}
