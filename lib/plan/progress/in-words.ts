const list = new Intl.ListFormat('en-GB');

export const listInWords = (parts: readonly string[]): string => list.format(parts);

export const countInWords = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${count === 1 ? one : many}`;
