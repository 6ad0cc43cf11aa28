// Anki packages: good ones of each generation, and bad ones.
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { expect, test } from 'vitest';
import { graded } from '#lib/cards/schedule/schedule.ts';
import type { FileSchedule } from '#lib/node/anki/read/file-note.ts';
import {
  ankiPackage,
  clozeType,
  collection,
  png,
  start,
  studied,
  type TestCard,
  zipped,
  zstdBlock,
  zstdFrame,
} from '#lib/node/anki/read/package.fixture.ts';
import { mediaName } from '#lib/node/reading/media.ts';
import { dayMs } from '#lib/time.ts';
import { now, read, sidesIn } from './file.fixture.ts';

const one = [{ fields: ['q', 'a'] }];

test.each(['anki2', 'anki21', 'anki21b'] as const)(
  'a package with collection.%s gives its cards and names its losses',
  (generation) => {
    const sound = Buffer.from('OggS sound');
    const notes = [
      { fields: ['TTL', 'time to live'], tags: ' redis ', cards: [{}, {}] },
      { fields: ['A {{c1::lease::what}} {{c3::<b>ends</b>}}', 'More'], mid: clozeType, cards: [{}, {}, {}] },
      { fields: ['<img src="%C3%A9%20a.jpg" alt="Plot">', '[sound:../a&amp;b.mp3]<img src=gone.png><img src=x.png>'] },
      { fields: ['{{c1::image-occlusion:rect}}'], mid: clozeType },
      { fields: ['Alone', '<br>'] },
    ];
    const media = { 'e\u0301 a.jpg': png, '../a&b.mp3': sound, 'x.png': Buffer.from('<svg onload="alert(1)">') };
    expect(read(ankiPackage(notes, { generation, media }))).toMatchObject({
      notes: [
        { guid: 'guid0', front: 'TTL', back: 'time to live', tags: ['redis', 'System_design::Locks'] },
        { guid: 'guid0#2', front: 'time to live', back: 'TTL' },
        { front: 'A {{c1::lease::what}} {{c3::**ends**}}', back: 'More' },
        { front: `![Plot](/api/media/${mediaName(png)})`, back: `![](/api/media/${mediaName(sound)})` },
      ],
      skipped: [{ why: 'No gap', count: 1 }, { why: 'Image occlusion' }, { why: 'No answer', names: ['Alone'] }],
      omitted: [{ names: ['gone.png'] }, { why: 'Media in an unsupported format', names: ['x.png'] }],
    });
  },
);

test.each([
  [
    '{{#Back}}{{^Extra}}yes{{/Extra}}{{/Back}}{{#Extra}}{{#Back}}no{{/Back}}no{{/Extra}}',
    '{{ Back }}',
    'yes',
    '{{Front}}',
  ],
  ['{{kanji:text:Front}}{{type:Back}}', '{{FrontSide}}', '鍵', '{{Front}}'],
  [
    '{{Subdeck}}{{hint:Back}}{{tts en_US:Back}}',
    '{{kana:Front}}<script>{{Back}}</script>',
    'Locks',
    '**かぎ**\n\n{{Front}}',
  ],
])('the template %s is filled in without giving the answer away', (qfmt, afmt, ...sides) => {
  const fields = ['<b>鍵[かぎ]</b>', '{{Front}}', '<br> '];
  expect(sidesIn(ankiPackage([{ fields }], { template: { qfmt, afmt } }))).toEqual([sides]);
});

test('LaTeX shows the package’s picture or else its TeX, and the report counts what cannot show', () => {
  const picture = `latex-${createHash('sha1').update('$a <\nb$').digest('hex')}.png`;
  const notes = [
    { fields: ['[$]a&nbsp;&lt;<br><i>b</i>[/$]', '[$$]\\pi[/$$] \\(\\unknown\\) <code>\\(\\code\\)</code>'] },
    { fields: ['[latex]\\tikz{a}[/latex]', '<img src="https://example.org/a.png">'] },
  ];
  expect(read(ankiPackage(notes, { media: { [picture]: png } }))).toMatchObject({
    notes: [{ front: `![a < b](/api/media/${mediaName(png)})`, back: expect.stringMatching(/^\\\[\\pi\\\] /) }, {}],
    omitted: [
      { why: 'Formulas that show as source', count: 2, names: ['\\unknown', '\\tikz{a}[/latex]'] },
      { why: 'Pictures on other sites, shown as links', count: 1, names: ['example.org'] },
    ],
  });
});

test('a template’s hidden text stays hidden, its macros work, and a hidden field shows in the answer', () => {
  const hidden = '<div style="display:none">Fixed <b hidden>text</b> \\(\\newcommand{\\E}{\\mathrm{E}}\\)</div>';
  const template = { qfmt: `${hidden}{{Front}}{{Extra}}`, afmt: `${hidden}<p hidden>{{Back}}</p>` };
  const fields = ['\\(\\E\\)', '\\(\\V\\)', '\\(\\def\\V{v} \\def\\W{w}\\)'];
  expect(read(ankiPackage([{ fields }], { template }))).toMatchObject({
    notes: [{ front: '\\(\\newcommand{\\E}{\\mathrm{E} } \\E\\)', back: '\\(\\def\\V{v} \\V\\)' }],
    omitted: [],
  });
});

test('a note type’s style keeps lines, and the heading of a text with gaps is not repeated', () => {
  const side = '<h1>Locks</h1><div class="code">{{cloze:Front}}</div>';
  const type = {
    type: 1,
    css: '.code { white-space: pre }',
    flds: [{ name: 'Front' }],
    tmpls: [{ qfmt: side, afmt: side }],
  };
  const sql = `UPDATE col SET models = '${JSON.stringify({ 1: type })}'`;
  expect(sidesIn(collection([{ fields: ['a\n  {{c1::b}}'] }], { sql }))).toEqual([
    ['**Locks**\n\n```\na\n  {{c1::b}}\n```', ''],
  ]);
});

test('new cards come in Anki’s order, notes that share a guid both come, and long cards too', () => {
  const notes = [
    { fields: ['third', 'a'], guid: 'same', cards: [{ due: 3 }] },
    { fields: ['first', 'word '.repeat(9000)], guid: 'same', cards: [{ due: -5, odid: 1, odue: 1 }] },
    { fields: ['second', 'a'], cards: [{ due: 2 }] },
  ];
  expect(read(collection(notes), { name: 'Locks.apkg' }).notes).toMatchObject([
    { front: 'first', guid: '2-same', tags: ['System_design::Locks', 'file::Locks'] },
    { front: 'second' },
    { front: 'third', guid: 'same' },
  ]);
});

const scheduleOf = (card: TestCard, sql = ''): FileSchedule =>
  read(collection([{ fields: ['q', 'a'], cards: [card] }], { sql })).notes[0]!.schedules[0]!;

test.each<[string, TestCard, object]>([
  [
    'without FSRS',
    {},
    { state: State.Review, stability: 30, due: start + 35.5 * dayMs, lastReview: start + 5 * dayMs },
  ],
  ['with FSRS', { data: '{"s":41.5,"d":3.2,"decay":0.5}' }, { stability: 41.5, difficulty: 3.2, decay: 0.5 }],
  ['in a filtered deck', { did: 9, odid: 1, odue: 35, due: -99_999 }, { due: start + 35.5 * dayMs }],
  [
    'in learning',
    { type: 1, queue: -1, due: now / 1000, left: 1001 },
    { state: State.Learning, due: now, learningSteps: 1 },
  ],
  [
    'relearnt by day',
    { type: 3, queue: 3, due: 6, lapses: 2 },
    { state: State.Relearning, due: start + 6.5 * dayMs, lapses: 2 },
  ],
  ['without history', { reviews: [] }, { lastReview: start + 5 * dayMs }],
  ['that was reset', { type: 0, queue: 0 }, { state: State.New, reps: 0 }],
])('a card %s keeps its schedule', (_, change, memory) => {
  expect(scheduleOf({ ...studied([1, 5]), ...change }).memory).toMatchObject(memory);
});

test.each([
  ['2025-01-01T20:00Z', { creationOffset: 0 }, '2025-02-05T16:00Z'],
  ['2025-01-01T20:00Z', { creationOffset: -540, rollover: 2 }, '2025-02-06T05:00Z'],
  ['2025-01-01T02:00Z', { creationOffset: 300, localOffset: 240 }, '2025-02-04T20:00Z'],
])('of a collection made at %s with %j, only the date counts', (made, config, due) => {
  const sql = `UPDATE col SET crt = ${Date.parse(made) / 1000}, conf = '${JSON.stringify({ schedVer: 2, ...config })}'`;
  expect(scheduleOf(studied([1, 5]), sql).memory?.due).toBe(Date.parse(due));
});

test('without FSRS data, Good multiplies the stability by the ease that the card had', () => {
  const memory = scheduleOf({ ...studied([5]), factor: 1900 }).memory!;
  expect(graded('card', memory, 3, start + 35 * dayMs).stability).toBeCloseTo(30 * 1.9);
});

test('only real answers are grades, and the three buttons of the first scheduler are translated', () => {
  const kinds = [{ type: 0, ease: 2 }, { type: 4, ease: 0 }, { type: 3, factor: 0 }, { ease: 2 }, { id: now + dayMs }];
  const card = { ...studied([1]), reviews: kinds.map((kind, at) => ({ id: start + at, ...kind })) };
  expect(scheduleOf(card).grades.map(([, grade]) => grade)).toEqual([2, 2]);
  expect(scheduleOf(card, `UPDATE col SET conf = '{}'`).grades.map(([, grade]) => grade)).toEqual([3, 2]);
});

test('a card with absurd numbers can still be graded', async () => {
  const odd = fc.oneof(fc.constantFrom<number | string>(0, -1, 1e300, -1e300, 1e-9, 'x'), fc.integer());
  const data = fc.oneof(
    fc.string(),
    fc.record({ s: odd, d: odd, lrt: odd, decay: odd, cd: odd }).map((value) => JSON.stringify(value)),
  );
  const card = fc.record({
    type: fc.constantFrom(1, 2, 3),
    due: odd,
    ivl: odd,
    factor: odd,
    reps: odd,
    mod: odd,
    left: odd,
    data,
  });
  const { notes } = read(
    collection((await fc.sample(card, { numRuns: 300 })).map((row) => ({ fields: ['q', 'a'], cards: [row] }))),
  );
  expect(notes).toHaveLength(300);
  for (const { schedules } of notes) {
    const memory = schedules[0]!.memory!;
    expect(new Date(memory.due).toISOString()).toMatch(/^2[01]/);
    expect(graded('card', memory, 3, now).due).toBeGreaterThan(now);
  }
});

/** Overwrites a number in the last record of a zip that has this signature. */
function patched(signature: string, offset: number, value: number): Buffer {
  const bytes = zipped({ 'collection.anki2': collection(one) });
  bytes.writeUInt16LE(value, bytes.lastIndexOf(signature) + offset);
  return bytes;
}
const endless = 'WITH RECURSIVE n(id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM n) SELECT id FROM n';
const zeros = zstdBlock(1, Buffer.of(0), 2 ** 17);

test.each<[string, Uint8Array | string, string]>([
  ['an empty file', '', 'No cards were found'],
  ['a data file in a code fence', '```json\n{"format":"fencepost","version":1,"tables":{}}\n```', 'extra text around'],
  ['a data file with a last line', '{"format":"fencepost","version":1,"tables":{"Plan":[]}}\nBye', 'extra text around'],
  ['half a package', ankiPackage(one).subarray(0, 900), 'incomplete'],
  ['an encrypted zip', patched('PK\x01\x02', 8, 1), 'password'],
  ['a wrong checksum', patched('PK\x01\x02', 16, 1), 'damaged'],
  ['an entry that is larger than it says', patched('PK\x01\x02', 24, 100), 'damaged'],
  ['an entry of gigabytes', patched('PK\x01\x02', 26, 0xf000), 'more than 128 MB'],
  ['a zip of too many files', patched('PK\x05\x06', 10, 0xffff), '50,000 files'],
  ['a zstd bomb', zipped({ 'collection.anki21b': zstdFrame(Array(10_000).fill(zeros), '38') }), 'more than 128 MB'],
  ['a collection that is not SQLite', zipped({ 'collection.anki2': png }), 'damaged'],
  ['an unknown generation', zipped({ 'collection.anki2': collection(one), 'collection.anki30': png }), 'too new'],
  ['an endless view', collection(one, { sql: `DROP TABLE notes; CREATE VIEW notes AS ${endless}` }), 'not an Anki'],
  ['a generated column', collection([], { sql: 'ALTER TABLE notes ADD big AS (zeroblob(1e9))' }), 'not an Anki'],
  [
    'a virtual table',
    collection([], { sql: 'DROP TABLE notes; CREATE VIRTUAL TABLE notes USING dbstat' }),
    'not an Anki',
  ],
  [
    'a huge deck',
    collection([], { sql: `DROP TABLE cards; CREATE TABLE cards AS ${endless} LIMIT 30000` }),
    '20,000 cards',
  ],
  ['a workbook', zipped({ '[Content_Types].xml': png }), 'Save it as CSV'],
  ['a PDF', '%PDF-1.7', 'is a PDF'],
  ['a picture', png, 'not a file of cards'],
  ['JSON', '[{"front":"q","back":"a"}]', 'is JSON'],
  ['one endless line', 'a,'.repeat(300_000), 'Line 1 is too long'],
  ['a huge sheet', 'q,a\n'.repeat(20_002), '20,000 cards'],
])('%s is refused with its cause', { tags: 'slow' }, (_, bytes, cause) => {
  expect(read(bytes)).toMatchObject({ kind: 'refused', message: expect.stringContaining(cause) });
});

test('a card that blows up is skipped, and the others are read', () => {
  const notes = [{ fields: ['q', 'a', 'x'.repeat(100_000)] }, { fields: ['<b>'.repeat(50_000), 'a'] }, ...one];
  const template = { qfmt: '{{Front}}', afmt: `{{Back}}${'{{Extra}}'.repeat(10_000)}` };
  expect(read(collection(notes, { template }))).toMatchObject({
    notes: [{ front: 'q' }],
    skipped: [{ why: 'Too long' }, { why: 'HTML nested too deeply' }],
  });
});

test('a package with random damage is refused, or gives the right cards', { tags: 'slow' }, async () => {
  const whole = ankiPackage(one, { generation: 'anki21b' });
  await fc.assert(
    fc.property(fc.nat(whole.length - 5), fc.nat(255), (fromEnd, byte) => {
      expect([[], [['q', 'a']]]).toContainEqual(sidesIn(whole.with(-1 - fromEnd, byte)));
    }),
    { numRuns: 50 },
  );
});
