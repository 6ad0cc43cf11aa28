// What is paler in a list of options.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { partsAmong } from './repeated-words.ts';

test('three words that three options share are set apart, at either end', () => {
  const options = ['etcd', 'Redis', 'a `clock`'].map((source) =>
    `A token from {}, and both check it.`.replace('{}', source),
  );
  expect(partsAmong(options[2], options)).toEqual(['A token from ', 'a `clock`,', ' and both check it.']);
  expect(partsAmong(options[0], options.slice(0, 2))).toEqual(['', options[0], '']);
});

test('no word is lost, every option keeps words of its own, and code stays whole', () => {
  const option = fc
    .array(fc.constantFrom('a', 'a', 'a', 'b', '`c d`'), { minLength: 1 })
    .map((words) => words.join(' '));
  fc.assert(
    fc.property(fc.array(option, { minLength: 3 }), (options) => {
      for (const text of options) {
        const [start, own, end] = partsAmong(text, options);
        expect(start + own + end).toBe(text);
        expect(own).not.toBe('');
        expect(start + end).not.toContain('`');
      }
    }),
  );
});
