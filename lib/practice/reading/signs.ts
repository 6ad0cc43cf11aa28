// Finds the words that state a mistake: the `signs` of its idea in content/ideas.yaml. Without them, nobody is told
// “Wrong” for what the model hears.
import { makeMemo } from '#lib/memo.ts';
import type { Claim } from '../claim.ts';
import { anyOf, find, type Span, sentencesOf, spanOf, textOf } from '../language/clauses.ts';
import { isDescribed, isInDoubt } from '../language/proposal.ts';
import { type Parsed, stanceAt } from '../language/stance.ts';
import type { Word } from '../language/words.ts';
import type { ReadingContext } from './context.ts';

/** The most words that “…” stands for, and that a sign may lie outside the words of a claim. */
const maxGap = 12;
const negator = anyOf('not|never|no|nothing|nobody|none|without|versus|skip|omit|avoid');

const nextStep = anyOf('then|if|after|afterwards|next|when|once|so|that|and|update|insert|set|del|expire|commit');

const compiled = makeMemo<RegExp>();

const patternOf = (source: string): RegExp => compiled(source, () => anyOf(source));

/** “The key is the job id, and the attempt is logged”. After an earlier comma, the “and” may end a list. */
export function changesSubject(words: readonly Word[], at: number): boolean {
  const joins = /^(?:and|while|whereas) (?:the|an?|its) /.test(textOf(words, { from: at, to: at + 3 }));
  const isRun = (from: number, to: number) => words.slice(Math.max(1, from), to).every(({ gap }) => gap === 'space');
  return joins && words[at]!.gap !== 'space' && isRun(at - 3, at) && at + 4 < words.length && isRun(at + 1, at + 5);
}

/** Steps can go on in the next sentence, but two items of a list have nothing to do with each other. */
function isOneThought({ words }: Parsed, from: number, last: number): boolean {
  const isStep = ({ gap, text }: Word) => gap !== 'sentence' || nextStep.test(text);
  return words.slice(from, last + 1).every((word, at) => isStep(word) && !changesSubject(words, from + at));
}

/** Each way to find the parts one after the other. */
function chainsIn(parsed: Parsed, span: Span, parts: readonly RegExp[]): Span[][] {
  return parts.reduce<Span[][]>(
    (chains, part) => {
      const found = chains.length > 0 ? find(parsed.words, span, part) : [];
      return chains.flatMap((chain) => {
        const end = chain.at(-1)?.to;
        return found
          .filter(
            ({ from }) => end === undefined || (from >= end && from <= end + maxGap && isOneThought(parsed, end, from)),
          )
          .map((one) => [...chain, one]);
      });
    },
    [[]],
  );
}

/** A denial must be the sign's own. “The lock cannot fail” trusts the lock, and “the lock is not enough” does not. */
function isMeant(parsed: Parsed, chain: readonly Span[]): boolean {
  const { words, moods } = parsed;
  const isOwn = (at: number) => chain.some(({ from, to }) => from <= at && at < to);
  const isDeniedByOther = (at: number): boolean =>
    at >= 0 &&
    (moods[at] === 'denied' || moods[at] === 'dismissed') &&
    ((negator.test(words[at]!.text) && !isOwn(at)) || (words[at]!.gap === 'space' && isDeniedByOther(at - 1)));
  const hasDenial = chain.some((part) => negator.test(textOf(words, part)));
  const endsInVerdict = moods[spanOf(chain).to - 1] === 'dismissed' && moods[spanOf(chain).to] !== 'dismissed';
  return chain.every(({ from }) => {
    if (isDescribed(parsed, from) || isDeniedByOther(from)) return false;
    if (moods[from] === 'dismissed') return endsInVerdict || hasDenial;
    return stanceAt(parsed, from) === 'used' || (stanceAt(parsed, from) === 'rejected' && hasDenial);
  });
}

export function wordsIn({ words }: Parsed, { evidence }: Pick<Claim, 'evidence'>): Span {
  return {
    from: words.findIndex(({ end }) => end > evidence.start),
    to: words.findLastIndex(({ start }) => start < evidence.end) + 1,
  };
}

function sentencesAround({ clauses }: Parsed, span: Span): Span {
  return spanOf(
    sentencesOf(clauses)
      .map(spanOf)
      .filter(({ from, to }) => from < span.to && span.from < to),
  );
}

/** The speaker proposes a sign of the claim's mistake in its words, and does not go on to warn of it. */
export function hasSign({ ideas }: ReadingContext, parsed: Parsed, claim: Claim): boolean {
  const span = wordsIn(parsed, claim);
  const around = sentencesAround(parsed, span);
  const near = { from: Math.max(around.from, span.from - maxGap), to: Math.min(around.to, span.to + maxGap) };
  const { signs, unless } = ideas.find(({ id }) => id === claim.idea)!;
  const safeguards = unless.flatMap((source) => find(parsed.words, near, patternOf(source)));
  if (safeguards.some(({ from }) => stanceAt(parsed, from) === 'used')) return false;
  return signs
    .flatMap((sign) => chainsIn(parsed, near, sign.split(' … ').map(patternOf)))
    .some((chain) => {
      const whole = spanOf(chain);
      return whole.from < span.to && span.from < whole.to && isMeant(parsed, chain) && !isInDoubt(parsed, whole);
    });
}
