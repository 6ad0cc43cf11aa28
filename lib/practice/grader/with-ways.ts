// Lets the rules decide over the model: a way that was read makes its point heard, and a flaw takes it away.
import { type Evidence, reversed, thresholds } from '../claim.ts';
import { spanOf } from '../language/clauses.ts';
import { quoteOf } from '../language/quote.ts';
import { shareOf } from '../language/stance.ts';
import { wordsIn } from '../reading/signs.ts';
import type { Heard, Hearing, Point, Rubric } from '../rubric.ts';
import { hasAny, type ReadText, readWay } from '../ways/read-ways.ts';

/** Too low to count as a suspicion. */
const faint = thresholds.doubtful - 0.01;

/** Patterns are blind to much that a denial does, so beside one, the model must agree or the point is doubtful. */
function isBesideDenial({ parsed, claims }: ReadText, { idea }: Point, [evidence]: readonly Evidence[]): boolean {
  const { from, to } = wordsIn(parsed, { evidence: evidence! });
  const own = parsed.clauses.filter((clause) => clause.from < to && from < clause.to);
  const isDenied =
    parsed.words.slice(from, to).some(({ text }) => /^(?:not|never|nothing)$/.test(text)) ||
    shareOf(parsed, spanOf(own), 'denied') > 0;
  const isRejected = claims.some(
    (claim) => claim.idea === idea && (claim.stance === 'rejected' || claim.about.includes(reversed)),
  );
  return isDenied || isRejected;
}

export function withWays(rubric: Rubric, hearing: Hearing, read: ReadText, isReply: boolean): Hearing {
  const readings = rubric.points.map((point) => ({ point, ...readWay(read, point) }));
  const isOpposed = ({ id }: Point): boolean =>
    rubric.mistakes.some(
      (one) => one.fixedBy[0] === id && hearing.mistakes.some((heard) => heard.id === one.id && heard.sure),
    );
  const quoted = (found: readonly Evidence[]): Evidence[] =>
    found.map((evidence) => quoteOf(read.text, read.parsed, wordsIn(read.parsed, { evidence })));
  const points = readings.flatMap(({ point, way, doubt }): Heard[] => {
    const { id, needs } = point;
    const heard = hearing.points.find((one) => one.id === id);
    if (way?.flaw) return [];
    if (doubt) return [{ id, sure: false, evidence: quoted(doubt) }];
    if (way && !heard?.sure && !isOpposed(point))
      return [{ id, sure: way.isEnough && !isBesideDenial(read, point, way.evidence), evidence: quoted(way.evidence) }];
    // A reply can lean on the words of its question.
    const isStated = way !== undefined || isReply || needs.length === 0 || hasAny(read.parsed, needs);
    return heard && isStated ? [heard] : [];
  });
  // A mistake that a rule has named is not named again as a flaw.
  const ways = readings
    .flatMap(({ point, way }) => (way && !isOpposed(point) ? way : []))
    .map(({ isEnough, ...way }) => (way.flaw ? { ...way, evidence: quoted(way.evidence) } : way));
  // A mistake is not suspected beside the point that replaces it.
  const isSettled = (id: string): boolean => points.some((one) => one.id === id && one.sure);
  const unfounded = rubric.mistakes.filter(
    ({ id, fixedBy }) => fixedBy.some(isSettled) && !hearing.mistakes.some((one) => one.id === id && one.sure),
  );
  const claims = read.claims.map((claim) =>
    unfounded.some(({ idea }) => idea === claim.idea)
      ? { ...claim, confidence: Math.min(claim.confidence, faint) }
      : claim,
  );
  const mistakes = hearing.mistakes.filter(({ id }) => !unfounded.some((one) => one.id === id));
  return { ...hearing, points, mistakes, claims, ways };
}
