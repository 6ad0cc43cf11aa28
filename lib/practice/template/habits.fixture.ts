// How a learner picks who knows nothing about locks.
import type { WayOption } from './options.ts';

type Habit = (options: readonly WayOption[]) => WayOption;

const hedge =
  /\b(only|if|unless|still|until|may|might|can|could|possibl\w+|usually|otherwise|but|while|up to|at most)\b/gi;
const absolute = /\b(never|always|impossible|cannot|just|simply|plain|any|at once|guarantee\w*)\b/gi;
const countIn = (text: string, words: RegExp): number => text.match(words)?.length ?? 0;

/** In a tie the habit is lucky. */
const highest =
  (score: (says: string) => number): Habit =>
  (options) =>
    options.toSorted((one, two) => score(two.says) - score(one.says) || Number(!!one.flaw) - Number(!!two.flaw))[0]!;

export const habitsByWords: Readonly<Record<string, Habit>> = {
  longest: highest((says) => says.length),
  shortest: highest((says) => -says.length),
  'most hedged': highest((says) => countIn(says, hedge) - countIn(says, absolute)),
};

export const habits: Readonly<Record<string, Habit>> = {
  first: (options) => options[0]!,
  last: (options) => options.at(-1)!,
  ...habitsByWords,
};

const wordsOf = (says: string): readonly string[] => says.toLowerCase().match(/[a-z0-9]+/g) ?? [];

/** Picks the option whose words were right most often in `seen` (naive Bayes, with add-one smoothing). */
export function learntHabit(seen: readonly WayOption[]): Habit {
  const vocabulary = new Set(seen.flatMap(({ says }) => wordsOf(says)));
  const [inRight, inFlawed] = [false, true].map((isFlawed) => {
    const words = seen.flatMap(({ says, flaw }) => (Boolean(flaw) === isFlawed ? wordsOf(says) : []));
    const counts = new Map<string, number>();
    for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
    return (word: string): number => Math.log(((counts.get(word) ?? 0) + 1) / (words.length + vocabulary.size));
  });
  return highest((says) =>
    wordsOf(says).reduce((sum, word) => (vocabulary.has(word) ? sum + inRight!(word) - inFlawed!(word) : sum), 0),
  );
}
