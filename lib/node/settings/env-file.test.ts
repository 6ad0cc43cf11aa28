// A `.env` means the same however it was saved, and no file makes the reader throw or hang.
import { parseEnv } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseEnvFile } from './env-file.ts';

const valuesIn = (bytes: Buffer) => Object.fromEntries(parseEnvFile(bytes).map(({ name, value }) => [name, value]));

const encodings: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\uFEFF${text}`),
  (text) => Buffer.from(text, 'latin1'),
  ...['', '\uFEFF'].flatMap((mark) => [
    (text: string) => Buffer.from(mark + text, 'utf16le'),
    (text: string) => Buffer.from(mark + text, 'utf16le').swap16(),
  ]),
];

const setting = fc.record({
  name: fc.stringMatching(/^[A-Z][A-Z_]{0,9}$/),
  value: fc.stringMatching(/^[a-zü0-9:/=$.@-]([a-zü0-9:/=$.@ -]{0,12}[a-z])?$/),
  before: fc.constantFrom('', '  ', 'export ', '\n', '# A=1\n'),
  equals: fc.constantFrom('=', ' = ', '\t='),
  quote: fc.constantFrom('', '"', "'", '`'),
  after: fc.constantFrom('', ' ', ' # a "comment"'),
});

test('encoding, line ends, quotes, spaces and comments change nothing', async () => {
  const saved = fc.tuple(fc.constantFrom(...encodings), fc.constantFrom('\n', '\r\n', '\r'), fc.constantFrom('', '\n'));
  await fc.assert(
    fc.property(fc.array(setting), saved, (settings, [encode, lineEnd, last]) => {
      const lines = settings.map(
        ({ name, value, before, equals, quote, after }) => before + name + equals + quote + value + quote + after,
      );
      const text = (lines.join('\n') + last).replaceAll('\n', lineEnd);
      expect(valuesIn(encode(text))).toEqual(Object.fromEntries(settings.map(({ name, value }) => [name, value])));
    }),
    { numRuns: 500 },
  );
});

test('a file that Node read correctly means what it meant', () => {
  const text = `A="one\\ntwo"\nB='a # b'\nC=cut#here\nD=\nE="two\nlines"\nF=“curly”\nG=C:\\new\\x.db\nA2=1\nA2=2\n`;
  expect(valuesIn(Buffer.from(text))).toEqual({ ...parseEnv(text) });
});

test('a malformed line is reported by its number, and the next line is read', () => {
  expect(parseEnvFile(Buffer.from('A="x\ny"\n\nPORT: 4555\nB=1\nset C=2'))).toEqual([
    { line: 1, name: 'A', value: 'x\ny' },
    { line: 4, name: 'PORT', value: null },
    { line: 5, name: 'B', value: '1' },
    { line: 6, name: 'C', value: null },
  ]);
});

test('a quote that is never closed does not swallow the next setting', () => {
  expect(valuesIn(Buffer.from('A="open\nB="closed"\n'))).toEqual({ A: '"open', B: 'closed' });
});

test('any bytes give entries in the order of their lines', { tags: 'slow' }, async () => {
  const text = fc
    .string({ unit: fc.constantFrom(...'A="\'`# \n\r\0\\é\u2028', 'export ') })
    .map((one) => Buffer.from(one));
  await fc.assert(
    fc.property(
      fc.oneof(
        text,
        fc.uint8Array().map((bytes) => Buffer.from(bytes)),
      ),
      (bytes) => {
        const lines = parseEnvFile(bytes).map(({ line }) => line);
        expect(lines).toEqual([...new Set(lines)].sort((one, other) => one - other));
      },
    ),
    { numRuns: 3000 },
  );
});
