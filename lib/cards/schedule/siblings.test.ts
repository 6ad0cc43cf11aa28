import { expect, test } from 'vitest';
import { spreadApart } from './siblings.ts';

test.each([
  ['abc', 'abc'],
  ['aab', 'aba'],
  ['bcaa', 'baca'],
  ['aaabc', 'abaca'],
  ['aabbcc', 'abcabc'],
])('cards of the notes %s are studied as %s', (notes, spread) => {
  const cards = [...notes].map((siblingKey, at) => ({
    card: { id: `own_${at}`, lesson: '', depth: 'mid' as const, siblingKey },
  }));
  expect(spreadApart(cards).map(({ card }) => card.siblingKey)).toEqual([...spread]);
});
