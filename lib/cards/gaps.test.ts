import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { gapsIn, makeGap, plainAnswer, plainQuestion, questionAndOptions, withGap } from './gaps.ts';

test.each([
  ['A {{c1::lease}} {{c2::expires}}', 1, 'A […] expires', 'lease'],
  ['{{c1::30::seconds}} or {{c1::60}}', 1, '[seconds] or […]', '30, 60'],
  ['{{c1::a {{c2::b::inner}} c::outer}}', 1, '[outer]', 'a b c'],
  ['{{c1::a {{c2::b::inner}} c::outer}}', 2, 'a [inner] c', 'b'],
  ['{{c1,12::both}} {{c1::one}}', 12, '[…] one', 'both'],
  ['}} {{c0::x}} {{c2::open {{c1::y}}', 1, '}} {{c0::x}} {{c2::open […]', 'y'],
  ['**Run**\n```sh\nSET k {{c1::NX}}\n```', 1, 'Run `SET k […]`', 'NX'],
  ['\\(\\{a\\} \\\\ {{c1::b}}\\) or \\\\(\\\\log n\\\\)', 1, '\\{a\\} \\\\ […] or \\log n', 'b'],
])('%j with gap %i asks %j', (question, gap, asked, hidden) => {
  const card = { question, answer: '', own: { gap } };
  expect([plainQuestion(card), plainAnswer(card)]).toEqual([asked, hidden]);
});

const madeOf = (...units: string[]): fc.Arbitrary<string> =>
  fc.string({ unit: fc.constantFrom(...units), size: 'medium' });

test('in any text, exactly the listed gaps hide something, and every card fills to the same text', {
  tags: 'slow',
}, async () => {
  await fc.assert(
    fc.property(madeOf('{{c1::', '{{c2::', '{{c2,3::', '{{c', '}}', '}', '{', '::', ':', 'a', '\n'), (text) => {
      expect([1, 2, 3].filter((gap) => withGap(text, gap, () => '?').includes('?'))).toEqual(gapsIn(text));
      expect(new Set([0, 1, 2, 3].map((gap) => withGap(text, gap, (inner) => inner))).size).toBe(1);
    }),
    { numRuns: 1000 },
  );
});

test('a gap made of any selection hides just that, even code with colons and braces', async () => {
  const code = madeOf(':', '{', '}', 'x');
  await fc.assert(
    fc.property(code, code, code, (before, selected, after) => {
      const { text } = makeGap(before + selected + after, before.length, before.length + selected.length);
      expect(withGap(text, 1, (inner) => `<${inner}>`)).toBe(`${before}<${selected}>${after}`);
    }),
  );
  expect(makeGap('{{c4::a}} b c', 9, 12).text).toBe('{{c4::a}} {{c5::b}} c');
});

test('gaps nested 50,000 deep and long runs of broken syntax are read', { tags: 'slow' }, () => {
  expect(withGap(`${'{{c1::'.repeat(50_000)}x${'}}'.repeat(50_000)}`, 1, (text) => `<${text}>`)).toBe('<x>');
  for (const unit of ['{{c1::', '{{c1,', '![', '[a](/']) {
    const question = unit.repeat(50_000);
    expect(plainQuestion({ question, own: { gap: 1 } })).toBe(question);
  }
});

test('the options that end an own question are told apart from it', () => {
  const partsOf = (question: string) => questionAndOptions({ question, own: { gap: 0 } });
  expect(partsOf('Is it safe?\n\n- No\n- Yes, with `NX`')).toEqual(['Is it safe?', 'No', 'Yes, with `NX`']);
  expect(partsOf('> A pauses.\n\nWho wins?')).toEqual(['A pauses. Who wins?']);
});
