// Counts and lists, as a sentence has them.
const numbers = new Intl.NumberFormat('en-GB');
const list = new Intl.ListFormat('en-GB');

export const numberText = (count: number): string => numbers.format(count);

export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${numberText(count)} ${count === 1 ? one : many}`;

export const listInWords = (parts: readonly string[]): string => list.format(parts);
