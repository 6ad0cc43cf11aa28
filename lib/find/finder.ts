// Searches all entries in the page, so it answers at each key press and works offline. Any word of a query can match.
import MiniSearch from 'minisearch';
import SearchableMap from 'minisearch/SearchableMap';
import { type FindEntry, pageOf } from './entry.ts';
import { pagesNamed } from './named-pages.ts';
import { type QueryTerm, termsOf } from './query.ts';
import { type FindMatch, ranked } from './ranking.ts';
import { indexedWordsOf, stemOf, wordsOf } from './words.ts';

/** The best matches, and how many there are in all. */
export type SearchResult = { readonly entries: readonly FindEntry[]; readonly total: number };
export type Finder = (query: string) => SearchResult;

const maxShown = 24;
/** A word is a subject of the course if this many titles have it. */
const minTitles = 4;
/** Added to the count of entries with a word, so that one stray word of a question does not outweigh its subject. */
const countPadding = 30;

const phraseOf = (text: string): string => wordsOf(text).map(stemOf).join(' ');

/** The documents that have a term, each with the score of its best stem. */
function scoresOf<Id>(index: MiniSearch, term: QueryTerm): ReadonlyMap<Id, number> {
  const best = new Map<Id, number>();
  for (const [stem, weight] of term) {
    for (const { id, score } of index.search(stem)) best.set(id, Math.max(best.get(id) ?? 0, weight * score));
  }
  return best;
}

/** Takes the scores and the rarity of each term. */
function matchesOf<Id>(
  scores: readonly ReadonlyMap<Id, number>[],
  rarities: readonly number[],
): ReadonlyMap<Id, FindMatch> {
  const sums = new Map<Id, { score: number; rarity: number }>();
  for (const [at, ofTerm] of scores.entries()) {
    for (const [id, score] of ofTerm) {
      const sum = sums.get(id) ?? { score: 0, rarity: 0 };
      sums.set(id, { score: sum.score + score, rarity: sum.rarity + rarities[at]! });
    }
  }
  const best = Math.max(...[...sums.values()].map(({ score }) => score));
  const whole = rarities.reduce((sum, rarity) => sum + rarity, 0);
  return new Map(
    [...sums].map(([id, { score, rarity }]) => [id, { strength: score / best, coverage: rarity / whole }]),
  );
}

/** Each lesson as one document. A word counts once for each section or card that has it. */
function wholeLessons(entries: readonly FindEntry[]): readonly object[] {
  return entries
    .filter(({ kind }) => kind === 'lesson')
    .map((lesson) => {
      const parts = entries.filter((part) => pageOf(part) === lesson.href);
      const headings = parts.filter(({ kind }) => kind === 'heading');
      return {
        id: lesson.href,
        title: `${lesson.title} ${lesson.id.slice(lesson.kind.length)}`,
        text: [lesson.text, ...headings.map(({ title, ideas = '' }) => `${title} ${ideas}`)].join(' '),
        words: parts.map(({ title, text, words }) => words ?? `${title} ${text}`).join(' '),
      };
    });
}

export async function createFinder(entries: readonly FindEntry[]): Promise<Finder> {
  // Most words come up many times. Remembering their stems halves the time to build the index.
  const stems = new Map<string, string>();
  const rememberedStem = (word: string): string => {
    const stem = stems.get(word) ?? stemOf(word);
    stems.set(word, stem);
    return stem;
  };
  const indexOf = (boost: Record<string, number>, { k, b }: { k: number; b: number }): MiniSearch =>
    new MiniSearch({
      fields: Object.keys(boost),
      tokenize: indexedWordsOf,
      processTerm: rememberedStem,
      // A query is a stem already.
      searchOptions: { boost, bm25: { k, b, d: 0.2 }, processTerm: (stem) => stem, tokenize: (stem) => [stem] },
    });
  const parts = indexOf({ title: 3, name: 2, text: 1.5, words: 1 }, { k: 1.2, b: 0.6 });
  // With a large k, a word that many sections have counts far more than one mention.
  const lessons = indexOf({ title: 0.7, text: 0.4, words: 1 }, { k: 5, b: 0.3 });
  const documents = entries.map(({ id, kind, title, text, words, ideas }, at) => ({
    id: at,
    title,
    // A heading's address repeats its title.
    name: kind === 'heading' ? ideas : id.slice(kind.length),
    text,
    words,
  }));
  // In parts, so that the page can answer meanwhile.
  await parts.addAllAsync(documents, { chunkSize: 25 });
  await lessons.addAllAsync(wholeLessons(entries), { chunkSize: 2 });
  const tops = entries.filter(({ kind }) => kind === 'lesson');
  const vocabulary = { words: SearchableMap.from(stems), stems: new Set(stems.values()) };
  // An entry comes first if its whole title is typed, unless that is one vague word. A chapter also has its slug.
  const names = new Map(
    entries.map((entry) => {
      const title = wordsOf(entry.title).map(rememberedStem);
      const slug = entry.kind === 'lesson' && entry.tier ? [phraseOf(entry.id.slice(entry.kind.length))] : [];
      return [entry, title.length > 1 ? [title.join(' '), ...slug] : slug];
    }),
  );

  /** Among mostly unknown words, one that the course only happens to use is no match, and neither is a guess. */
  function isAboutCourse(terms: readonly QueryTerm[]): boolean {
    const known = terms.filter((term) => [...term.values()].includes(1));
    const recognised = terms.filter(({ size }) => size > 0);
    const trusted = 2 * recognised.length >= terms.length ? recognised : known;
    const isSubject = (stem: string): boolean => parts.search(stem, { fields: ['title'] }).length >= minTitles;
    return (
      terms.length === 1 || 2 * known.length >= terms.length || trusted.some((term) => [...term.keys()].some(isSubject))
    );
  }

  return (query) => {
    const terms = termsOf(query, vocabulary);
    const pages = pagesNamed(query, entries, !stems.has(wordsOf(query).at(-1) ?? ''));
    if (!isAboutCourse(terms)) return { entries: pages, total: pages.length };
    const scores = terms.map((term) => scoresOf<number>(parts, term));
    const rarities = scores.map(({ size }) => (size > 0 ? Math.log(1 + entries.length / (size + countPadding)) : 0));
    const hits = [...matchesOf(scores, rarities)].map(([at, match]) => ({ ...match, entry: entries[at]! }));
    const lessonScores = terms.map((term) => scoresOf<string>(lessons, term));
    const found = ranked(hits, matchesOf(lessonScores, rarities), tops);
    const typed = phraseOf(query);
    const shown = new Set([...pages, ...found.filter((entry) => names.get(entry)?.includes(typed)), ...found]);
    return { entries: [...shown].slice(0, maxShown), total: shown.size };
  };
}
