// Judges an answer: which points and mistakes it states, in which words, and how surely.
import type { Heard, Hearing } from '#lib/practice/rubric.ts';
import type { Model } from './model.ts';
import { passageFeatures, passagesOf } from './passages.ts';
import { probability } from './regression.ts';
import { isDismissed, isKeywordList, isQuoted, isRefuted } from './stance.ts';
import { wordsOf } from './words.ts';

export function hear({ rubric, outputs, ofPassage }: Model, text: string, replyTo?: string): Hearing {
  const words = wordsOf(text);
  const passages = passagesOf(words)
    .filter((passage) => !isKeywordList(words, passage))
    .map((passage) => ({ ...passage, odds: ofPassage(passageFeatures(words, passage)) }));
  const find = (id: string, among: typeof passages): Heard[] => {
    const at = outputs.indexOf(id);
    const [best] = among.toSorted((a, b) => b.odds[at]! - a.odds[at]!);
    const confidence = best ? probability(best.odds[at]! + (id === replyTo ? 1 : 0)) : 0;
    if (!best || confidence < 0.15) return [];
    const [start, end] = [words[best.from]!.start, words[best.to - 1]!.end];
    return [{ id, sure: confidence >= 0.3, evidence: [{ start, end, text: text.slice(start, end) }] }];
  };
  const proposed = passages.filter((passage) => !isDismissed(words, passage));
  const claimed = passages.filter((passage) => !isQuoted(words, passage) && !isRefuted(words, passage));
  const points = rubric.points.flatMap(({ id }) => find(id, proposed));
  const mistakes = rubric.mistakes.flatMap(({ id }) => find(id, claimed));
  const share = points.filter(({ sure }) => sure).length / rubric.points.length;
  return {
    score: share / (1 + mistakes.filter(({ sure }) => sure).length),
    points,
    mistakes,
    tooLittle: passages.length === 0,
  };
}
