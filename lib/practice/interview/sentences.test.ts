import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasSentence, isAmong, sentencesIn } from './sentences.ts';

const cut = (text: string) => sentencesIn(text).map((one) => one.text.trim());

test('sentences end at a stop or a line, but not in a number or an abbreviation', () => {
  expect(cut('Wait 0.5 s, e.g. in Lua. Why?\r\n1. lock\n')).toEqual(['Wait 0.5 s, e.g. in Lua.', 'Why?', '1. lock']);
});

test('speech without punctuation is cut between words', () => {
  const pieces = cut('and then '.repeat(50));
  expect(pieces.length).toBeGreaterThan(2);
  for (const piece of pieces) expect(piece).toMatch(/^((and|then) ?)+$/);
});

test('the sentences of any text join to it, each at its own place', async () => {
  const unit = fc.constantFrom('a', 'word '.repeat(30), '. ', '?', '\n', ' ', '🔒', '”');
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 30 }), (text) => {
      expect(
        sentencesIn(text)
          .map((one) => one.text)
          .join(''),
      ).toBe(text);
      for (const one of sentencesIn(text)) expect(text.slice(one.start, one.end)).toBe(one.text);
    }),
    { seed: 1 },
  );
});

test('thousands of lines give a list that is short enough to show', () => {
  expect(cut('a\n'.repeat(3000)).length).toBeLessThan(250);
});

test('tidying makes no other sentence, but one more word or sign does', () => {
  const tries = ['Where  balance > amount. ', 'where balance >= amount', 'where balance > amount or not'];
  expect(tries.map(isAmong(['where balance > amount']))).toEqual([true, false, false]);
});

test.each([
  ['I use etcd. The store checks the token. I renew.', true],
  ['I use etcd\nthe store checks  the token\nI renew', true],
  ['the store checks the token', true],
  ['The store checks the token only at the start.', false],
  ['The store checks the token, and ignores it.', false],
  ['I doubt that the store checks the token.', false],
  ['i use etcd the store checks the token i renew', false],
])('whether %j has a sentence as a whole', (text, isWhole) => {
  expect(hasSentence(text, 'The store checks the token.')).toBe(isWhole);
});
