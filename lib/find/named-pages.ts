// Finds a page by its whole name. The index cannot: it drops the “in” of “sign in”, and splits “flashcards”.
import type { FindEntry } from './entry.ts';

/** With fewer letters, the start of a name is too often a word of the course, such as “flash”. */
const minStartLetters = 6;

const lettersOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/s$/, '');

const withoutFiller = (query: string): string =>
  query.replace(/\b(how|where|do|can|i|is|are|to|go|open|show|the|an?|my|page)\b/gi, '');

/** `isUnfinished`: the course does not have the last word, so it may be the start of a name. */
export function pagesNamed(query: string, entries: readonly FindEntry[], isUnfinished: boolean): readonly FindEntry[] {
  const typed = [query, withoutFiller(query)].map(lettersOf);
  const fits = (name: string): boolean =>
    typed.some((one) => name === one || (isUnfinished && one.length >= minStartLetters && name.startsWith(one)));
  return entries.filter(({ names }) => names?.map(lettersOf).some(fits));
}
