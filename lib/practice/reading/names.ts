// Finds where a text names an idea by one of its terms, or shows it as code.
import { perObject } from '#lib/memo.ts';
import type { Idea, Stance } from '../claim.ts';
import { anyOf, find, type Span, sentencesOf, spanOf, textOf } from '../language/clauses.ts';
import { type Parsed, stanceAt } from '../language/stance.ts';

export type Name = Span & { readonly idea: string; readonly stance: Stance };

const patternOf = perObject((terms: readonly string[]): RegExp => anyOf(...terms));

/** A term that starts with “no” is used by saying so; in “I skip the lock”, the denied end of a term decides. */
function stanceOf(parsed: Parsed, { from, to }: Span): Stance {
  const isNegative = /^(?:no|not|never|without|drop|skip|ditch)$/.test(parsed.words[from]!.text);
  const stances = [from, to - 1].map((at) => stanceAt(parsed, at));
  const stance = stances.find((one) => one !== 'used') ?? 'used';
  return isNegative && parsed.moods[from] === 'denied' ? 'used' : stance;
}

function matchesIn(parsed: Parsed, ideas: readonly Idea[], field: 'terms' | 'code'): Name[] {
  const named = ideas.filter((idea) => idea[field].length > 0);
  return sentencesOf(parsed.clauses).flatMap((sentence) => {
    const span = spanOf(sentence);
    const text = textOf(parsed.words, spanOf(sentence));
    return named
      .filter((idea) => patternOf(idea[field]).test(text))
      .flatMap((idea) =>
        find(parsed.words, span, patternOf(idea[field])).map((one) => ({
          ...one,
          idea: idea.id,
          stance: stanceOf(parsed, one),
        })),
      )
      .sort((one, two) => one.from - two.from);
  });
}

/** In the order of the text. */
export const namesIn = (parsed: Parsed, ideas: readonly Idea[]): Name[] => matchesIn(parsed, ideas, 'terms');
export const codeIn = (parsed: Parsed, ideas: readonly Idea[]): Name[] => matchesIn(parsed, ideas, 'code');
