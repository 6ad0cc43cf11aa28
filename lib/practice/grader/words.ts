// Splits an answer into words that keep their place in the text. Typed and dictated answers give nearly the same words.
import { stemmer } from 'stemmer';
import { spellings, synonyms } from './synonyms.ts';

export type Range = { readonly start: number; readonly end: number };

type Token = Range & {
  readonly text: string;
  /** Both count from 0, by punctuation. */
  readonly sentence: number;
  readonly clause: number;
};

export type Word = Token & {
  readonly stem: string;
  /** The name of its group of synonyms, or else its stem. */
  readonly meaning: string;
};

export const wordSet = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/));

const fillers = wordSet('um uh uhm umm er erm hm hmm mm ah eh yeah basically actually');
const numbers = wordSet(
  'three four five six seven eight nine ten twelve fifteen twenty thirty forty fifty sixty ninety',
);
const irregular: Readonly<Record<string, string>> = { ca: 'can', wo: 'will' };
const stemOf = (text: string): string => stemmer(text.replace(/(?<=\w{4})is(e[sd]?|ing|ation|able)$/, 'iz$1'));

function expand(word: string): readonly string[] {
  const denied = /^(do|does|did|is|are|was|were|has|have|had|would|could|should|must|need|ca|wo)n'?t$/.exec(word)?.[1];
  if (denied) return [irregular[denied] ?? denied, 'not'];
  const [base = word, ending] = word.split("'");
  if (ending === undefined) return [word];
  return [base, ending === 'd' ? 'would' : ending === 'll' ? 'will' : ending === 've' ? 'have' : 'is'];
}

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let [sentence, clause, end] = [0, 0, 0];
  for (const { 0: found, index: start } of text.matchAll(/[\p{L}\p{N}]+(?:['’]\p{L}+)?/gu)) {
    const between = text.slice(end, start);
    // A single line break may only be a wrapped line.
    const endsSentence = /[.!?]["”’')]*\s|\n\s*[\n*•-]/.test(between);
    if (endsSentence) sentence++;
    if (endsSentence || /[,;:—–]/.test(between)) clause++;
    end = start + found.length;
    for (const word of expand(found.toLowerCase().replace('’', "'"))) {
      if (!fillers.has(word)) tokens.push({ text: word, start, end, sentence, clause });
    }
  }
  return tokens;
}

const maxSpelling = 4;
const rightSpelling = new Map(
  spellings.flatMap((line) => {
    const [right = '', ...others] = line.split(', ');
    return others.map((other) => [other.split(' ').flatMap(expand).join(' '), right.split(' ')] as const);
  }),
);
const spellingStarts = new Set([...rightSpelling.keys()].map((spelling) => spelling.split(' ')[0]));

function respelled(tokens: readonly Token[]): Token[] {
  const result: Token[] = [];
  for (let at = 0; at < tokens.length; at++) {
    const first = tokens[at]!;
    const run = spellingStarts.has(first.text) ? tokens.slice(at, at + maxSpelling) : [];
    const lookUp = () => rightSpelling.get(run.map(({ text }) => text).join(' '));
    while (run.length > 0 && !(lookUp() && run.at(-1)!.clause === first.clause)) run.pop();
    result.push(...(lookUp()?.map((text) => ({ ...first, text, end: run.at(-1)!.end })) ?? [first]));
    at += Math.max(0, run.length - 1);
  }
  return result;
}

const meanings = new Map(
  synonyms.flatMap((line) => line.split(' ').map((word, _, group) => [stemOf(word), group[0]!] as const)),
);

export function wordsOf(answer: string): Word[] {
  return respelled(tokensOf(answer)).map(({ text, start, end, sentence, clause }) => {
    const stem = stemOf(text);
    const meaning = numbers.has(text) || /^\d\d?s?$/.test(text) ? '#' : (meanings.get(stem) ?? stem);
    return { text, start, end, sentence, clause, stem, meaning };
  });
}
