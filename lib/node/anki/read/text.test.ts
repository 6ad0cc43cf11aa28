// Text files as people and spreadsheets save them.
import fc from 'fast-check';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { read, sidesIn } from '../reader/file.fixture.ts';
import { sheetOf } from './rows.ts';

const cards = [
  ['Café, or tea?', 'It’s "both"'],
  ['TTL', '30 €'],
];
const csv = '"Café, or tea?","It’s ""both"""\nTTL,30 €\n';
const tsv = cards.map((cells) => cells.join('\t')).join('\n');

test.each(
  Object.entries({
    tabs: tsv,
    semicolons: tsv.replaceAll('\t', ';'),
    'a mark and CRLF': `\ufeff${csv.replaceAll('\n', '\r\n')}`,
    'CR and empty rows': `\r,\r${csv.replaceAll('\n', ',,\r \r,,\r')}`,
    'spaces after commas': csv.replace('","', '", "'),
    'a title and names': `My cards,\n\n FRONT ,back\n${csv}`,
    'named columns in another order': `No;Answer;Question\n${cards.map(([front, back], at) => `${at};${back};${front}`).join('\n')}`,
    'Excel’s hint': `sep=:\n${tsv.replaceAll('\t', ':')}`,
    'padded headers': `#Separator:COMMA,\n#HTML:False,\n# a comment\n${csv}`,
    'a header that names the old separator': `#separator:tab,\n${csv}`,
    'a code fence': ['```csv', '#html:false', csv, '```', ''].join('\n'),
    'UTF-16 with a mark': Buffer.from(`\ufeff${tsv}`, 'utf16le'),
    'UTF-16 without a mark': Buffer.from(tsv, 'utf16le').swap16(),
    'Windows-1252': Buffer.from(csv.replace('’', '\x92').replace('€', '\x80'), 'latin1'),
    'decomposed accents': csv.normalize('NFD'),
  }),
)('a file with %s gives the same cards', (_, bytes) => {
  expect(sidesIn(bytes)).toEqual(cards);
  expect(read(bytes).notes).toEqual(read(csv).notes);
});

test.each([
  ['блокировка', 'e1ebeeeae8f0eee2eae0'],
  ['食べる 飲む 犬', '904882d782e92088f982de208ca2'],
  ['ロックです', '838d8362834e82c582b7'],
])('%s is recognized in its Windows encoding', (word, hex) => {
  expect(sidesIn(Buffer.concat([Buffer.from('lock;'), Buffer.from(hex, 'hex')]))).toEqual([['lock', word]]);
});

test('the learner’s choices win over what is detected', () => {
  const bytes = Buffer.from('Frage|Antwort\na,b|\xe1', 'latin1');
  expect(sidesIn(bytes, { encoding: 'windows-1253', separator: 'pipe', firstRow: 'names' })).toEqual([['a,b', 'α']]);
});

test('Anki’s headers say what each column is', () => {
  const headers =
    '#separator:tab\n#html:true\n#tags:all\n#deck:Rest\n#guid column:1\n#notetype column:2\n#deck column:3\n#tags column:6';
  const rows = '"#g1"\tBasic (and reversed card)\tA::B\t<b>q</b>\ta\tx y\ng2\tCloze\t\t{{c1::gap}}\t\t';
  expect(read(`${headers}\n${rows}`).notes).toMatchObject([
    { guid: '#g1', front: '**q**', back: 'a', tags: ['x', 'y', 'all', 'A::B'] },
    { guid: '#g1#2', front: 'a', back: '**q**' },
    { guid: 'g2', front: '{{c1::gap}}', back: '', tags: ['all', 'Rest'] },
  ]);
  expect(sidesIn('#html:false\n#columns:Back;Tags;Front\n<b>a</b>;t;q')).toEqual([['q', '\\<b>a\\</b>']]);
});

test('a stray quote swallows no row, and rows that make no card are named', () => {
  expect(read('"open,a\n"CAP" means,List<T>\nalone\nq,a\nq,a\nq,b')).toMatchObject({
    notes: [{ front: '"open' }, { front: '"CAP" means', back: 'List\\<T>' }, { back: 'a' }, { back: 'b' }],
    skipped: [{ names: ['line 3'] }, { why: 'Twice in the file', count: 1 }],
  });
});

const tricky = fc.string({ unit: fc.constantFrom(...'a ,;\t"\n#é') });

test('any cells come back from CSV', () => {
  const cell = tricky.map((text) => `x${text}`.trim());
  fc.assert(
    fc.property(fc.array(fc.tuple(cell, cell)), (rows) => {
      expect(sheetOf(Papa.unparse(rows), 'comma').rows.map(({ cells }) => cells)).toEqual(rows);
    }),
  );
});

test('no text or bytes make the reader fail', () => {
  const line = fc.tuple(
    fc.constantFrom('', 'sep=', '#columns:', '#tags column:', '#guid column:-9', 'front,back'),
    tricky,
  );
  const text = fc.array(line).map((lines) => lines.map((parts) => parts.join('')).join('\n'));
  fc.assert(
    fc.property(fc.oneof(text, fc.uint8Array()), (bytes) => {
      expect(JSON.stringify(read(bytes))).not.toContain('damaged');
    }),
  );
});
