// Text files as people and spreadsheets save them.
import * as fc from 'fast-check';
import Papa from 'papaparse';
import { expect, test, vi } from 'vitest';
import { joiner, withGap } from '#lib/cards/gaps.ts';
import { read, sidesIn } from '#lib/node/import-reader/file.fixture.ts';
import { rowsOf } from './rows.ts';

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
  // The guid of an earlier release depends on the order of the columns.
  expect(read(bytes).notes).toEqual(read(csv).notes.map((note) => ({ ...note, byQuestion: expect.any(Object) })));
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

const codeCell = '"int take(lock_t *l) {\n  a(l);\n  b(l);\n  return 0;\n}"';

test.each<[string, string, number]>([
  ['comma', `front,back\nOne,${codeCell}\nTwo,${codeCell}`, 2],
  ['comma', 'Loop?,"for(;;)"\nEnd?,"a;b"', 2],
  ['comma', 'What is std::mutex?,A lock - in C++\nAnd std::latch?,A counter - also in C++', 2],
  ['comma', 'lease, a lock that ends\ntoken, a number', 2],
  ['comma', 'p,a,one;two\nr,b,one;three', 2],
  ['comma', 'What is std::mutex?, A lock\nWhat is std::latch?, A counter', 2],
  ['semicolon', '1,5;2,5\n3,5;4,5', 2],
  ['semicolon', 'Who, and when?;You, now, here\nWhy, then?;So, it, ends', 2],
  ['tab', 'a,b\tc,d\ne,f\tg,h', 2],
  ['tab', 'A {{c1::lease}} ends, always\nA {{c1::token}} rises\nA {{c1::quorum}} decides', 3],
  ['pipe', '| Question | Answer |\n|---|---|\n| a, b | c |', 1],
  ['two colons', '#flashcards\n\nLease?::It ends, unless renewed\nWho, and when?::The storage', 2],
  ['dash', 'lease - it ends, unless renewed\ntoken - it rises, always', 2],
  [' – ', 'lease – it ends\ntoken – it rises', 2],
])('%j is found as the separator of %j', (separator, text, count) => {
  const found = { format: { separator, separatorLooksWrong: false }, skipped: [], notes: { length: count } };
  expect(read(text)).toMatchObject(found);
});

test.each([
  'lease,a lock that ends\ntoken\nquorum',
  'lease,a lock that ends;token,a number;quorum,a majority;',
  'a,1;b,2;c,3;d,4;e,5;f,6;g,7;h,8;i,9;j,10;k,11;l,12',
])('the separator of %j looks wrong', (text) => {
  expect(read(text)).toMatchObject({ format: { separatorLooksWrong: true } });
});

test('Obsidian’s cards are found among prose with commas', () => {
  const note =
    'Leases matter, as clients pause.\nSee the paper, part 2.\nTokens help, too.\nWho, and when?::The storage';
  expect(sidesIn(note)).toEqual([['Who, and when?', 'The storage']]);
});

test('any separator can be typed, and the roles of the columns chosen', () => {
  const file = 'x => a, b => q => one two';
  expect(read(file, { separator: '=>', columns: ['skip', 'answer', 'question', 'tags'] })).toMatchObject({
    notes: [{ front: 'q', back: 'a, b', tags: ['one', 'two', 'imported'] }],
    format: { separator: '=>', examples: { 1: { value: 'a, b' } } },
  });
});

test('Obsidian’s cards come in one line or several, also reversed, and split only once', () => {
  const lines = ['# Locks', 'a::std::mutex', '<!--SR:!2025-01-01,3,250-->', '- b:::c', '', 'd', '?', 'e', 'f', ''];
  expect(sidesIn([...lines, '`x::y`?::z'].join('\n'))).toEqual([
    ['a', 'std::mutex'],
    ['b', 'c'],
    ['c', 'b'],
    ['d', 'e\nf'],
    ['`x::y`?', 'z'],
  ]);
});

test.each([
  ['row numbers', '1,p,a\n2,r,b', 'p', 'a'],
  ['a named key', 'ID,Country,Capital,Answer\nx7,q,,a', 'q', 'a'],
  ['numbers that are the question', '200,OK,success\n404,Not found,error', '200', 'OK\n\nsuccess'],
  ['numbers and one more column', '1,one\n2,two', '1', 'one'],
  ['a key before gaps', '#html:true\n#columns:Key\tLine\tExtra\nk1\tA {{c1::b}}\tc', 'A {{c1::b}}', 'c'],
  ['gaps in one answer', 'Fill in,A {{c1::b}}\nq,a\nr,b', 'Fill in\n\nA {{c1::b}}', ''],
  ['options', 'question,a,b,answer\nq,x,y,B', 'q\n\na) x\n\nb) y', 'b) y'],
  ['Q and A', 'A,Q\na,q', 'q', 'a'],
  ['German names', 'Frage;Antwort\nq;a', 'q', 'a'],
  ['Japanese names', '問題,答え\nq,a', 'q', 'a'],
  ['two languages as names', 'Deutsch;Englisch\nq;a', 'q', 'a'],
  ['one language in two words', 'Deutsch;German\nq;a', 'Deutsch', 'German'],
  ['a # in the first question', '# of nodes?,3\nq,a', '\\# of nodes?', '3'],
])('the first card of a sheet with %s is right', (_, text, ...sides) => {
  expect(sidesIn(text)[0]).toEqual(sides);
});

test.each([
  [['locks lease_time', 'locks 2pc', 'locks 2pc'], 'tags'],
  [['it ends', 'it rises', 'most nodes'], 'answer'],
  [['true', 'true', 'true'], 'answer'],
  [['b', 'b', 'b'], 'answer'],
])('a last column of %j without a name is proposed as %s', (cells, role) => {
  const text = cells.map((cell, at) => `p${at}\tx\t${cell}`).join('\n');
  expect(read(text)).toMatchObject({ format: { columns: ['question', 'answer', role] } });
});

test.each([
  ['{{c1::\\(\\frac{n}{2^{1}}\\)}} more', '\\(\\frac{n}{2^{1}}\\)', '… more'],
  ['\\(1 + {{c1::\\frac{a}{b}}}\\)', '\\frac{a}{b}', '\\(1 + …\\)'],
  ['\\(\\frac{{{c1::a}}}{b^{2}}\\)', 'a', '\\(\\frac{…}{b^{2}}\\)'],
  ['{{c1::a {{c2::b}}}} c', 'a b', '… c'],
  ['{{c1::{}} opens', '{', '… opens'],
])('the gap of %j ends after its own braces', (cell, hidden, shown) => {
  const result = read(cell);
  const gaps: string[] = [];
  const question = withGap(result.notes[0]!.front, 1, (text) => (gaps.push(text.replaceAll(joiner, '')) ? '…' : ''));
  expect([gaps, question]).toEqual([[hidden], shown]);
  expect(result).toMatchObject({ omitted: [] });
});

test('a comment that might be a card is listed', () => {
  expect(read('# My deck\n# Locks, part 1\np,a')).toMatchObject({
    notes: [{ front: 'p' }],
    skipped: [{ why: 'Read as a comment', names: ['# Locks, part 1'] }],
  });
});

test.each([
  ['Sets `k` **only if** it is `<b>x</b>`', 'Sets `k` **only if** it is `<b>x</b>`'],
  ['Run:\n```sh\n  ls *\n```', 'Run:\n```sh\n  ls *\n```'],
  ['*one*<br>`two`', '*one*\n`two`'],
  ['# of `nodes`', '\\# of `nodes`'],
  ['2*3*4, 2**3**4, __init__, *args', '2\\*3\\*4, 2\\*\\*3\\*\\*4, \\_\\_init\\_\\_, \\*args'],
  ['- a\n- b', '- a\n- b'],
  ['- a*b\n- c*d', '\\- a\\*b\n\\- c\\*d'],
  ['def f(x):\n\treturn x * 2', '```\ndef f(x):\n\treturn x * 2\n```'],
  ['def f(x):\n    # see `a`\n    b = 1\n    return b', '```\ndef f(x):\n    # see `a`\n    b = 1\n    return b\n```'],
  ['function A() {\n  return <div>a</div>;\n}', '```\nfunction A() {\n  return <div>a</div>;\n}\n```'],
  ['<pre>f() {\n  a;\n}</pre>', '```\nf() {\n  a;\n}\n```'],
  ['```py<br>if a:<br>    b()<br>```', '```py\nif a:\n    b()\n```'],
  ['Steps\n  take\n  renew', 'Steps\n\u00a0\u00a0take\n\u00a0\u00a0renew'],
  ['$2^n$ and \\(a_1\\) or $$\\frac ab$$', '\\(2^n\\) and \\(a_1\\) or \\[\\frac ab\\]'],
  ['$5 or $6, $a/$b, $$ BEGIN $$', '$5 or $6, $a/$b, $$ BEGIN $$'],
  ['[$]a^b[/$] [$$]\\pi[/$$]', '\\(a^b\\) \\[\\pi\\]'],
])('the cell %j becomes %j', (cell, markdown) => {
  expect(sidesIn(Papa.unparse([['q', cell]]), { separator: 'comma' })).toEqual([['q', markdown]]);
});

test('a formula prints nothing, since the reader’s output is its result', () => {
  const log = vi.spyOn(console, 'log');
  expect(read('p\t\\(\\message{x}\\)')).toMatchObject({ notes: [{ front: 'p' }], omitted: [] });
  expect(log).not.toHaveBeenCalled();
  log.mockRestore();
});

test('the name of the file becomes a tag, and two rows may share a guid', () => {
  expect(read('#guid column:1\ng,q,a\ng,r,b', { name: 'French, week 1.v2.CSV' }).notes).toMatchObject([
    { guid: 'g', tags: ['file::French_week_1.v2'] },
    { guid: '2-g' },
  ]);
});

const tricky = fc.string({ unit: fc.constantFrom(...'a ,;\t"\n#é') });

test('any cells come back from CSV', async () => {
  const cell = tricky.map((text) => `x${text}`.trim());
  await fc.assert(
    fc.property(fc.array(fc.tuple(cell, cell)), (rows) => {
      expect(rowsOf(Papa.unparse(rows).split(/\r?\n/), 0, ',').map(({ cells }) => cells)).toEqual(rows);
    }),
  );
});

test('no text or bytes make the reader fail', { tags: 'slow' }, async () => {
  const line = fc.tuple(
    fc.constantFrom('', 'sep=', '#columns:', '#tags column:', '#guid column:-9', 'front,back'),
    tricky,
  );
  const text = fc.array(line).map((lines) => lines.map((parts) => parts.join('')).join('\n'));
  await fc.assert(
    fc.property(fc.oneof(text, fc.uint8Array()), (bytes) => {
      expect(JSON.stringify(read(bytes))).not.toContain('damaged');
    }),
  );
});
