// Cuts an answer into the sentences that the learner sees marked, and can tap.
import type { Evidence } from '../claim.ts';

const sentenceEnd = /(?<!\b(?:e\.g|i\.e|vs)|\.\.|^\d)[.?!][”"')]?\s+|\n\s*/gm;
/** A longer sentence is taken for speech without punctuation, and is cut after about 100 characters. */
const maxSentence = 200;
const pause = /.{100}\S*\s+(?=.{40})/gs;

function cutAfter(pattern: RegExp, { start, text }: Pick<Evidence, 'start' | 'text'>): Evidence[] {
  const ends: number[] = [];
  for (const match of text.matchAll(pattern)) if (ends.push(match.index + match[0].length) === maxSentences) break;
  return [0, ...ends].flatMap((from, at) => {
    const to = ends[at] ?? text.length;
    return from < to ? { start: start + from, end: start + to, text: text.slice(from, to) } : [];
  });
}

/** Thousands of short lines would be slow to compare and to show. */
const maxSentences = 150;

/** They join to the whole text. Past the limit, the rest is cut like speech. */
export function sentencesIn(text: string): readonly Evidence[] {
  return cutAfter(sentenceEnd, { start: 0, text }).flatMap((sentence) =>
    sentence.text.length > maxSentence ? cutAfter(pause, sentence) : sentence,
  );
}

export const textsOf = (sentences: readonly { text: string }[]): string[] => sentences.map(({ text }) => text.trim());

export const sentenceTextsIn = (text = ''): readonly string[] => textsOf(sentencesIn(text));

const plain = (sentence: string): string => sentence.toLowerCase().replace(/\s+/g, ' ').trim().replace(/\.$/, '');

/** Letter case, spaces and a full stop make no other sentence. */
export function isAmong(sentences: readonly string[]): (sentence: string) => boolean {
  const known = new Set(sentences.map(plain));
  return (sentence) => known.has(plain(sentence));
}
