import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formulaAt, formulaMarkdown, maxFormula, mayHaveFormula } from './formulas.ts';

const tex = String.raw;

test.each([
  ['a^2', false, tex`\(a^2\)`],
  [tex`\sum x`, true, tex`\[\sum x\]`],
  ['a^2', true, tex`\[\displaystyle a^2\]`],
  [tex`{{c1::\alpha}}`, true, tex`\[\displaystyle {{c1::\alpha}}\]`],
  ['5\\% % a comment\n+\n1', false, tex`\(5\% + 1\)`],
  [' ', true, null],
  [tex`a\) b`, false, null],
  ['x'.repeat(maxFormula + 1), false, null],
])('formula %# is written so that it is read back', (source, isDisplay, markdown) => {
  expect(formulaMarkdown({ tex: source, isDisplay })).toBe(markdown);
});

test('plain brackets as an import escapes them are never a formula', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'[]a^ 1', '\\n') });
  await fc.assert(fc.property(text, (plain) => !mayHaveFormula(plain.replace(/[\\[\]]/g, '\\$&'))));
});

test('long runs of open formulas are read', () => {
  for (const unit of ['\\(', '\\[', '\\\\(', '\\[$\\]']) expect(mayHaveFormula(unit.repeat(10_000))).toBe(false);
  expect(formulaAt(tex`a \(b\\) c\)`, 2)).toEqual({ tex: tex`b\\) c`, isDisplay: false, end: 12 });
});
