// Cuts an answer into overlapping passages, and describes each by its words and pairs of words.
import type { Features } from './regression.ts';
import { type Word, wordSet } from './words.ts';

/** The words from `from` up to, but not including, `to`. */
export type Passage = { readonly from: number; readonly to: number };

const length = 20;
const stride = 7;
const contextLength = 14;
const pairDistance = 3;
const weights = { glue: 0.4, stem: 0.6, meaning: 0.7, neighbours: 0.6, pair: 0.5, context: 0.4, answer: 3.5 } as const;
const denialReach = 6;

const glue = wordSet(
  'a an the i we you it they he she is are was were be been am do does did have has had would will to of in on at for with and or so that this these those there then as by from my our your its their his her them me us like just also which who what ok okay well really very some',
);
const denials = wordSet('not no never without neither nor instead nothing against');
const turns = wordSet('but so because and since then if when i we');

export function passagesOf(words: readonly Word[]): Passage[] {
  const starts = words.flatMap((word, at) => (word.sentence === words[at - 1]?.sentence ? [] : [at]));
  return starts.flatMap((start, at) => {
    const end = starts[at + 1] ?? words.length;
    const spare = end - start - length;
    if (spare < stride) return [{ from: start, to: end }];
    const steps = Math.round(spare / stride);
    return Array.from({ length: steps + 1 }, (_, step) => {
      const from = start + Math.round((spare * step) / steps);
      return { from, to: from + length };
    });
  });
}

function isDenied(words: readonly Word[], at: number): boolean {
  for (let before = at - 1; before >= Math.max(0, at - denialReach); before--) {
    const { text, clause } = words[before]!;
    if (clause !== words[at]!.clause || turns.has(text)) return false;
    if (denials.has(text)) return true;
  }
  return false;
}

export function ownFeatures(words: readonly Word[], { from, to }: Passage): Map<string, number> {
  const features = new Map<string, number>();
  const recent: string[] = [];
  for (let at = from; at < to; at++) {
    const { text, stem, meaning } = words[at]!;
    if (at > from) features.set(`${words[at - 1]!.meaning} ${meaning}`, weights.neighbours);
    features.set(stem, glue.has(text) ? weights.glue : weights.stem);
    if (glue.has(text)) continue;
    features.set(`=${meaning}`, weights.meaning);
    features.set(`${isDenied(words, at) ? '-' : '+'}${meaning}`, weights.meaning);
    for (const other of recent)
      features.set(other < meaning ? `${other}&${meaning}` : `${meaning}&${other}`, weights.pair);
    if (recent.push(meaning) > pairDistance) recent.shift();
  }
  return features;
}

export function passageFeatures(words: readonly Word[], passage: Passage): Features {
  const features = ownFeatures(words, passage);
  const { from, to } = passage;
  for (const { text, meaning } of [
    ...words.slice(Math.max(0, from - contextLength), from),
    ...words.slice(to, to + contextLength),
  ]) {
    if (!glue.has(text)) features.set(`~${meaning}`, weights.context);
  }
  return features.set('', 1);
}

/** Scaled, so that a long answer weighs no more than a short one. */
export function answerFeatures(words: readonly Word[]): Features {
  const scale = weights.answer / Math.sqrt(words.length + 1);
  const features = ownFeatures(words, { from: 0, to: words.length });
  return new Map([...features].map(([name, value]) => [name, value * scale])).set('', 3);
}
