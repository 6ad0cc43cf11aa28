import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readSamples } from './samples.ts';

test('labels point at their words in the text without the brackets', () => {
  const [sample] = readSamples('x.txt', '\r\nplain 80: I [a|do this], [-b,a?|not that].\r\n', ['a', 'b']);
  expect(sample).toMatchObject({ kind: 'plain', mark: 80, text: 'I do this, not that.' });
  expect(
    sample?.labels.map(({ id, stance, start, end }) => `${id} ${stance}: ${sample.text.slice(start, end)}`),
  ).toEqual(['a said: do this', 'b denied: not that', 'a partly: not that']);
});

test.each(['phrase: [c|words]', 'reply c: words', 'phrase: [a|open', 'words'])(
  '“%s” is refused with its line',
  (line) => {
    expect(() => readSamples('x.txt', `\n${line}`, ['a'])).toThrow(/^x\.txt, line 2: /);
  },
);

test('any line is read with its labels inside the text, or refused with its line', async () => {
  const body = fc.string({ unit: fc.constantFrom('[a|x]', '[', ']', '|', 'a', '-', '?', ',', ' ') });
  await fc.assert(
    fc.property(body, (line) => {
      try {
        return readSamples('x.txt', `phrase: ${line}`, ['a']).every(({ text, labels }) =>
          labels.every(({ start, end }) => start < end && end <= text.length),
        );
      } catch (error) {
        return (error as Error).message.startsWith('x.txt, line 1: ');
      }
    }),
  );
});
