// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { joinedTexts, mergedNote } from './note.ts';

test.each([
  ['both add a line', 'a\n\nb\nlaptop', 'a\n\nb', 'a\n\nb\nphone', 'a\n\nb\nlaptop\n\nphone'],
  ['one word is inside the other', 'safe', '', 'unsafe', 'safe\n\nunsafe'],
  ['both change one line', 'TTL 30', 'TTL', 'TTL 300', 'TTL 30\n\nTTL 300'],
  ['they change different places', 'a\nb\nlaptop', 'a\nb', 'A\nb', 'A\nb\nlaptop'],
  ['two questions have the same answer', 'Safe?\nNo', '', 'Fair?\nNo', 'Safe?\nNo\n\nFair?\nNo'],
  ['the other repeats a line', 'Safe?\nNo\nFair?\nNo', 'Safe?\nNo', 'Safe?\nYes', 'Safe?\nYes\n\nFair?\nNo'],
  ['an edit waited through a join', 'Safe?\nNo\n\nFair?\nNo', 'Fair?\nNo', 'Fair?\nYes', 'Safe?\nNo\n\nFair?\nYes'],
  ['a deletion waited through a join', 'Safe?\nNo\n\nFair?\nNo', 'Fair?\nNo', '', 'Safe?\nNo'],
  ['an early draft arrives late', 'a\nb', '', 'a', 'a\nb'],
  ['a deletion arrives late', 'written again', 'written', '', 'written again'],
])('no words of two devices are lost if %s, also when the request is repeated', (_, stored, base, text, merged) => {
  expect([stored, merged].map((one) => mergedNote(one, { text, seen: [base] }))).toEqual([merged, merged]);
});

test('a sentence that both texts have stands once, in whatever order they have it', async () => {
  const sentences = [...'abcdef'].map((name) => `A whole sentence about ${name}.`);
  const text = fc.shuffledSubarray([...sentences, '', 'No']).map((lines) => lines.join('\n'));
  const holds = fc.property(text, text, text, (base, one, other) => {
    const joined = joinedTexts(one, other);
    const edit = { text: other, seen: [base] };
    const merged = mergedNote(one, edit);
    for (const line of sentences) {
      const countIn = (whole: string): number => whole.split(line).length - 1;
      expect(countIn(joined)).toBe(Math.max(countIn(one), countIn(other)));
      expect(countIn(other) || countIn(one) > countIn(base) ? [1] : [0, 1]).toContain(countIn(merged));
    }
    expect([joinedTexts(joined, one), joinedTexts(joined, other), mergedNote(merged, edit)]).toEqual([
      joined,
      joined,
      merged,
    ]);
  });
  await fc.assert(holds, { seed: 1, numRuns: 1000 });
});

const note = fc.array(fc.constantFrom('', 'safe', 'unsafe', 'TTL', 'TTL 30', 'No')).map((lines) => lines.join('\n'));
const linesOf = (text: string): string[] => text.split('\n').filter(Boolean);
const missingIn = (text: string, lines: string[]): string[] =>
  linesOf(text).reduce((left, line) => left.slice(line === left[0] ? 1 : 0), lines);

test('a join has the lines of both texts in their order, and repeating it changes nothing', async () => {
  const holds = fc.property(note, note, (one, other) => {
    const joined = joinedTexts(one, other);
    for (const text of [one, other]) {
      expect([missingIn(joined, linesOf(text)), joinedTexts(joined, text)]).toEqual([[], joined]);
    }
  });
  await fc.assert(holds, { seed: 1, numRuns: 2000 });
});

test('a merge loses no new line of either device, and repeating it changes nothing', async () => {
  const holds = fc.property(fc.array(note, { maxLength: 3 }), note, note, (seen, stored, text) => {
    const merged = mergedNote(stored, { text, seen });
    const added = linesOf(stored).filter((line) => !seen.flatMap(linesOf).includes(line));
    expect([missingIn(merged, added), missingIn(merged, linesOf(text))]).toEqual([[], []]);
    expect(mergedNote(merged, { text, seen })).toBe(merged);
  });
  await fc.assert(holds, { seed: 1, numRuns: 4000 });
});

test('a note with very many lines can be edited, and keeps the lines of an edit that competes', () => {
  const long = `${'\n'.repeat(5000)}first`;
  expect(mergedNote(long, { text: 'short', seen: [long] })).toBe('short');
  expect(mergedNote(`${long}\nlaptop`, { text: `${long}\nphone`, seen: [long] })).toBe(`${long}\nlaptop\n\nphone`);
});
