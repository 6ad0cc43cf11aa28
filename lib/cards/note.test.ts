// @module-tag slow
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { mergedNote } from './note.ts';

test('two devices that add to one note keep its old lines once', () => {
  expect(mergedNote('a\n\nb\nlaptop', { text: 'a\n\nb\nphone', seen: ['a\n\nb'] })).toBe('a\n\nb\nlaptop\n\nphone');
});

test('a merge loses no new line of either device, and repeating it changes nothing', () => {
  const note = fc.array(fc.constantFrom('', 'a', 'b', 'c', 'd', 'e')).map((lines) => lines.join('\n'));
  const holds = fc.property(note, note, note, (base, stored, text) => {
    const edit = { text, seen: [base] };
    const merged = mergedNote(stored, edit);
    const added = stored.split('\n').filter((line) => !base.includes(line));
    for (const line of [...added, ...text.split('\n')]) expect(merged).toContain(line);
    expect(mergedNote(merged, edit)).toBe(merged);
  });
  fc.assert(holds, { seed: 1, numRuns: 2000 });
});
