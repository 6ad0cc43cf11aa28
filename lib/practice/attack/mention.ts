// Finds where a text names something, and whether it does so only to reject it. Speech has no punctuation, so the rules
// look a few words to each side.
import { maxQuote } from './design.ts';

export type Mention = { readonly start: number; readonly end: number; readonly rejected: boolean };

const clauseEnd = /[.;:!?,](?:\s|$)|\n|—|\b(?:but|so|because|then|and (?:i|we|use|add|take))\b/;
const sentenceEnd = /[.!?]\s|\n/;
const denied =
  /(?:\b(?:no|not|never|without|nor|neither|cannot|dont|wont|wouldnt|cant|instead of|rather than|unlike|avoid|skip|drop|remove|replace|forget|ditch|rid of)|n't) (?:(?!(?:i|i'd|we|just|only|add|lock|it|with)\b)\S+ ){0,4}$/;
const quoted =
  /\b(?:tempt\w+|naive\w*|people|some say|some would|colleague|used to|classic mistake|common (?:answer|mistake)|you might|you could|first instinct|reflex|i've seen)\b(?:\S* ){1,12}$/;
const dismissed =
  /^\S*(?: \S+){0,4}? (?:overkill|unsafe|unnecessary|pointless|useless|(?:is|be) (?:the )?(?:wrong|too \w+)|buys? (?:us |you )?(?:little|nothing)|(?:adds?|does|changes?) (?:only|nothing)|(?:only|just) adds?|(?:\w+n'?t|not|cannot) (?:help|work|needed|necessary|required|worth|fix|solve|safe))\b/;

/** Lower case with plain apostrophes, and as long as the text, so that places stay valid. */
export function plain(text: string): string {
  return text
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    .replaceAll('’', "'")
    .replace(/[-_`]/g, ' ');
}

/** The rest of the clause on each side. */
export function around(
  text: string,
  { start, end }: Pick<Mention, 'start' | 'end'>,
): { before: string; after: string } {
  return {
    before:
      text
        .slice(Math.max(0, start - 100), start)
        .split(clauseEnd)
        .at(-1) ?? '',
    after: text.slice(end, end + 100).split(clauseEnd)[0] ?? '',
  };
}

/** `text` must be `plain`. The pattern matches whole words. */
export function mentions(text: string, pattern: RegExp): Mention[] {
  return [...text.matchAll(new RegExp(`\\b(?:${pattern.source})\\b`, 'g'))].map(({ index: start, 0: found }) => {
    const end = start + found.length;
    const { before, after } = around(text, { start, end });
    return { start, end, rejected: denied.test(before) || quoted.test(before) || dismissed.test(after) };
  });
}

export function stated(text: string, pattern: RegExp): Mention | undefined {
  return mentions(text, pattern).find(({ rejected }) => !rejected);
}

/** The sentence of a mention, or the words near it if the sentence is long. */
export function quote(text: string, { start, end }: Mention): string {
  const before = (text.slice(0, start).split(sentenceEnd).at(-1) ?? '').split(' ');
  const after = (text.slice(end).split(sentenceEnd)[0] ?? '').split(' ');
  const words = before.slice(-9).join(' ') + text.slice(start, end) + after.slice(0, 12).join(' ');
  return `${before.length > 9 ? '…' : ''}${words.trim()}${after.length > 12 ? '…' : ''}`.slice(0, maxQuote);
}
