// Reads by rule how an answer meets each requirement: from its conditions, its numbers and the words of each way.
import { makeMemo } from '#lib/memo.ts';
import { amountIn, type Claim, type Evidence, secondsOf, timesIn } from '../claim.ts';
import { anyOf, find, type Span, sentencesOf, spanOf, textOf } from '../language/clauses.ts';
import { isInDoubt, isProposed, isWarning } from '../language/proposal.ts';
import { type Mood, type Parsed, shareOf, stanceAt } from '../language/stance.ts';
import { changesSubject, wordsIn } from '../reading/signs.ts';
import type { HeardWay, Point, RowValues, Way } from '../rubric.ts';
import { conditionsIn } from './conditions.ts';
import { evaluate } from './expression.ts';

export type ReadText = { readonly text: string; readonly parsed: Parsed; readonly claims: readonly Claim[] };

/** `isEnough`: these words state the point, whatever the model hears. */
type FoundWay = HeardWay & { readonly isEnough: boolean };

/** A flaw is only a `doubt` if a right way follows it, or if the speaker may be warning of it. */
export type WayReading = { readonly way?: FoundWay | undefined; readonly doubt?: readonly Evidence[] };

const compiled = makeMemo<RegExp>();

/** `~` stands for up to 6 words, and `~~` for up to 16. */
const patternOf = (source: string): RegExp =>
  compiled(source, () => anyOf(source.replaceAll('~~ ', '(?:\\S+ ){0,16}?').replaceAll('~ ', '(?:\\S+ ){0,6}?')));

export const hasAny = ({ words }: Parsed, patterns: readonly string[]): boolean =>
  patterns.some((source) => patternOf(source).test(textOf(words, { from: 0, to: words.length })));

const negators = /\b(?:no|not|never|without|nothing|nobody|cannot|none)\b/g;

/** A denial counts against a match, unless the pattern needs it. A flaw must also be what the speaker proposes. */
function isMeant(given: Parsed, span: Span, source: string, isFlaw: boolean): boolean {
  const said = textOf(given.words, span);
  const plain = said.replace(negators, 'x');
  const needsDenial = plain !== said && !patternOf(source).test(plain);
  const isOwnDenial = (mood: Mood, at: number): boolean =>
    at >= span.from && at < span.to && (mood === 'denied' || mood === 'subject');
  const moods = given.moods.map((mood, at) => (needsDenial && isOwnDenial(mood, at) ? 'plain' : mood));
  const parsed = { ...given, moods };
  const isDenied = given.words[span.from - 1]?.text === 'no' && given.words[span.from]!.gap === 'space';
  const isUsed = [span.from, span.to - 1].every((at) => stanceAt(parsed, at) === 'used');
  const runsOn = [2, 3, 4].some((back) => span.to - back > span.from && changesSubject(given.words, span.to - back));
  const isOwn = !isFlaw || (isProposed(parsed, span.from) && !isWarning(given, span) && !runsOn);
  return isUsed && !isDenied && isOwn && shareOf(parsed, span, 'plain', 'absent') > 0.6;
}

function placesOf({ text, parsed }: ReadText, { words, flaw }: Way): Evidence[] {
  const sentences = sentencesOf(parsed.clauses).map(spanOf);
  return words
    .filter((source) => hasAny(parsed, [source]))
    .flatMap((source) =>
      sentences
        .flatMap((sentence) => find(parsed.words, sentence, patternOf(source)).slice(0, 5))
        .filter((span) => isMeant(parsed, span, source, flaw !== undefined)),
    )
    .map(({ from, to }) => {
      const { start } = parsed.words[from]!;
      const { end } = parsed.words[to - 1]!;
      return { start, end, text: text.slice(start, end) };
    });
}

/** In seconds and servers. */
function numbersIn(claims: readonly Claim[]): RowValues {
  const { lease, renewal } = timesIn(claims);
  const others = (['work', 'quorum', 'servers'] as const).map((role) => [role, amountIn(claims, role) ?? null]);
  return { lease: secondsOf(lease) ?? null, renewal: secondsOf(renewal) ?? null, ...Object.fromEntries(others) };
}

function evidenceOf(read: ReadText, way: Way): Evidence | undefined {
  const { words, also, unless, when, typed } = way;
  if (typed && !new RegExp(typed, 'i').test(read.text)) return undefined;
  if (when && !evaluate(when, numbersIn(read.claims))) return undefined;
  if (!also.every((source) => hasAny(read.parsed, [source])) || hasAny(read.parsed, unless)) return undefined;
  if (words.length === 0) return when ? read.claims.find(({ amounts }) => amounts.length > 0)?.evidence : undefined;
  return placesOf(read, way).sort((one, two) => two.start - one.start)[0];
}

/** One right condition makes the others harmless: they can belong to other statements. */
function writtenWays({ text, parsed }: ReadText, { id: point, condition }: Point): FoundWay[] {
  const all = condition ? conditionsIn(text, parsed, condition) : [];
  const right = all.filter(({ flaw }) => !flaw);
  return (right.length > 0 ? right : all).map(({ evidence, expression, isInWrite, flaw }) => ({
    point,
    id: 'written',
    says: `\`${evidence.text.replace(/[\s`]+/g, ' ')}\``,
    condition: expression,
    ...(flaw && { flaw }),
    evidence: [evidence],
    isEnough: isInWrite,
  }));
}

export function readWay(read: ReadText, point: Point): WayReading {
  const written = writtenWays(read, point);
  const worded = point.ways
    // The condition itself says more than the words around it.
    .filter(({ condition }) => !condition || written.length === 0)
    .flatMap((way): FoundWay[] => {
      const evidence = evidenceOf(read, way);
      const { id, says, flaw } = way;
      return evidence
        ? [{ point: point.id, id, says, ...(flaw && { flaw }), evidence: [evidence], isEnough: true }]
        : [];
    });
  const found = [...written, ...worded];
  const flawed = found.find(({ flaw }) => flaw);
  const right = found.filter(({ flaw }) => !flaw);
  if (!flawed) return { way: right.find(({ isEnough }) => isEnough) ?? right[0] };
  const isLater = ({ evidence }: HeardWay) =>
    /[.!?;\n]/.test(read.text.slice(flawed.evidence[0]!.end, evidence[0]!.start));
  // Another safeguard can make up for a weak condition.
  const isMended = right.some(
    (one) => isLater(one) || (flawed.condition !== undefined && one.id !== point.ways[0]?.id),
  );
  const isDoubted = isInDoubt(read.parsed, wordsIn(read.parsed, { evidence: flawed.evidence[0]! }));
  return isMended || isDoubted ? { doubt: flawed.evidence } : { way: flawed };
}
