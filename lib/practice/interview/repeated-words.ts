// The words that several options begin or end with. They are shown paler, so that the eye goes to what differs.

/** Joined, the three parts give the option's text. */
export type OptionParts = readonly [repeatedStart: string, own: string, repeatedEnd: string];

const minWords = 3;
const minOptions = 3;

/** Code is never part of it, since a cut could split its backticks. */
function repeatedCount(words: readonly string[], all: readonly (readonly string[])[]): number {
  const count = words.findIndex(
    (word, at) =>
      word.includes('`') ||
      all.filter((other) => words.slice(0, at + 1).every((one, place) => one === other[place])).length < minOptions,
  );
  return count < minWords ? 0 : count;
}

export function partsAmong(text: string, options: readonly string[]): OptionParts {
  const words = text.split(' ');
  const all = options.map((option) => option.split(' '));
  const start = repeatedCount(words, all);
  const reversed = all.map((other) => other.toReversed());
  const end = words.length - repeatedCount(words.toReversed(), reversed);
  if (start >= end) return ['', text, ''];
  const own = words.slice(start, end).join(' ');
  const from = start && words.slice(0, start).join(' ').length + 1;
  return [text.slice(0, from), own, text.slice(from + own.length)];
}
