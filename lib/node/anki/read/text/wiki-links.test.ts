// No sign inside `[[…]]` separates a question from its answer.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sidesIn } from '#lib/node/import-reader/file.fixture.ts';

const signs = ['|', ',', ';', '::', ':::', ' - ', ' – ', ' — '];

test.each(signs)('a note whose only %j stands in links is no sheet', (sign) => {
  const note = `A ==lease== is a [[Locks|lock${sign}x]] that ends.\n\nThe ==store== checks, then [[Writes${sign}saves]].`;
  expect(sidesIn(note)).toEqual([
    [expect.stringMatching(/^A \{\{c1::lease\}\} is a lock.+x that ends\.$/), ''],
    [expect.stringMatching(/^The \{\{c1::store\}\} checks, then .*saves\.$/), ''],
  ]);
});

test.each(['What ends [[\tIt is ]]', '"What ends [[","It is ]]"'])('brackets in two cells are no link: %j', (row) => {
  expect(sidesIn(row)).toEqual([['What ends \\[\\[', 'It is \\]\\]']]);
});

test('in every form of a card, a link stays whole on its side', { tags: 'slow' }, async () => {
  const forms = [
    ...['\t', ...signs.filter((sign) => sign !== ':::')].map((sign) => (q, a) => q + sign + a),
    (q, a) => `${q},"${a}"`,
    (q, a) => `| ${q} | ${a} |`,
    (q, a) => `Q: ${q} A: ${a}`,
    (q, a) => `## ${q}\n${a}`,
    (q, a) => `${q}\n?\n${a}\n`,
  ];
  const words = fc
    .array(fc.constantFrom(...signs, ' A: ', '?::', ', '), { minLength: 1, maxLength: 3 })
    .map((inner) => `x${inner.join('y')}z`);
  // A sheet keeps a link as it is written, and a note shows its words.
  const plain = (side: string): string => side.replaceAll('\\', '').replace(/\[\[Locks\||\]\]/g, '');
  await fc.assert(
    fc.property(fc.constantFrom(...forms), words, words, (form, first, second) => {
      const cards = ['Who', 'What'].map((start) => [
        `${start} has [[Locks|${first}]]?`,
        `The [[Locks|${second}]] does`,
      ]);
      const found = sidesIn(cards.map(([q, a]) => form(q, a)).join('\n'));
      expect(found.flat().map(plain)).toEqual(cards.flat().map(plain));
    }),
    { numRuns: 200 },
  );
});
