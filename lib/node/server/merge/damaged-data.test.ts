// A data file is not trusted: however it was saved or changed, it gives its rows or a reason, and no page breaks.
// @module-tag slow

import * as fc from 'fast-check';
import { State } from 'ts-fsrs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import type { ImportReport } from '#lib/cards/import.ts';
import { preview } from '#lib/cards/schedule/preview.fixture.ts';
import { dayAt } from '#lib/day.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { listAttempts } from '#lib/node/store/attempts.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { designOfTurn } from '#lib/practice/interview/designs.ts';
import { formerLinesOf } from '#lib/practice/interview/former-lines.ts';
import { subjectOf } from '#lib/practice/interview/interview.ts';
import { transcriptOf } from '#lib/practice/interview/transcript.ts';
import { ownTextOf } from '#lib/practice/sheet/own-text.ts';
import { judgedAnswerOf } from '#lib/practice/verdict/judged.ts';
import { isNearlyReady, shortfallOf } from '#lib/practice/verdict/ready.ts';
import { deckCards } from '../cards/deck.ts';
import { loadStatistics } from '../cards/stats/stats.ts';
import { now } from '../export/export.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { loadTonight } from '../plan/tonight.ts';
import { openInterview } from '../practice/open-attempt.ts';
import { loadSheetAnswers } from '../progress/sheet-answers.ts';
import { loadAnswers } from '../progress/spoken.ts';
import { type FileRow, fileOf, fileWith, importHere, type Tables, tablesOf, wholeLearner } from './merge.fixture.ts';

let site: Site;
let file: string;
let tables: Tables;
beforeAll(async () => {
  site = await openSite();
  file = await fileOf(await wholeLearner(site));
  tables = JSON.parse(file).tables;
  // Quotes, brackets and characters whose bytes in UTF-16 look like them.
  tables.Note![0]!.text = '"}]} \\ \\" 錠 ∢ 孛 🔒';
  file = fileWith(tables);
});
afterAll(() => site.close());

const previewOf = (bytes: string | Uint8Array) => importHere('', bytes, { write: false });
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

test('it reads the same however it was saved', async () => {
  const { format, version } = JSON.parse(file);
  const reversed = Object.fromEntries(Object.entries(tables).reverse());
  const pretty = JSON.stringify({ tables: reversed, version, format }, null, '\t').replaceAll('\n', '\r\n');
  const clean = await previewOf(file);
  expect(clean).toMatchObject({ omitted: [], progress: { Note: 3 } });
  for (const bytes of [
    `\ufeff\n${file}`,
    pretty,
    utf16(`\ufeff${pretty}`),
    utf16(file),
    utf16(`\ufeff${file}`).swap16(),
  ]) {
    expect(await previewOf(bytes)).toEqual(clean);
  }
  const userId = await site.newUser();
  await importHere(userId, utf16(fileWith({ Note: tables.Note!.slice(0, 1) })));
  expect((await tablesOf(userId)).Note).toEqual(tables.Note!.slice(0, 1));
});

test('a file that cannot be used is refused with its cause', async () => {
  const cases: [string | Buffer, string][] = [
    ...[30, file.length / 2, file.length - 1].map((end): [string, string] => [file.slice(0, end), 'incomplete']),
    [file + file, 'damaged'],
    [file.replace('"minutes":25', '"minutes":,'), 'damaged'],
    [fileWith({ Note: [1] }), 'damaged'],
    [fileWith({ Plan: [{}, {}] }), 'more than 1 row'],
    [file.replace('"version":1', '"version":2'), 'newer Fencepost'],
    [Buffer.from(fileWith({ Note: [{ text: 'Größe' }] }), 'latin1'), 'not in UTF-8'],
    ['{"cards":[{"q":"a"}]}', 'This is JSON'],
    [`{"wrapped":${file}}`, 'This is JSON'],
  ];
  for (const [bytes, cause] of cases) {
    expect(await previewOf(bytes)).toEqual({ kind: 'refused', message: expect.stringContaining(cause) });
  }
});

const memory = {
  due: now,
  stability: 1,
  difficulty: 5,
  scheduledDays: 1,
  learningSteps: 0,
  reps: 1,
  lapses: 0,
  state: State.Review,
};

test.each<[string, FileRow]>([
  ['Plan', { minutes: 0 }],
  ['Plan', { interview: '9999-01-01' }],
  ['Evening', { steps: [{ kind: 'nap', minutes: 1 }] }],
  ['Evening', { steps: [{ kind: 'level', level: '\0', minutes: 1 }] }],
  ['LessonRead', { at: '2999-01-01T00:00:00Z' }],
  ['Note', { text: 'x'.repeat(30_001) }],
  ['QuizAnswer', { sureness: 4 }],
  ['LevelResult', { best: 2 ** 31 }],
  ['ExerciseWork', { draft: 5 }],
  ['Attempt', { ticked: {} }],
  ['Fit', { weights: [1] }],
  ['OwnCard', { gap: 7 }],
  ['OwnCard', { tags: [null] }],
  ['ReviewLog', { kind: 'grade', grade: 5 }],
  ['ReviewLog', { seen: 2 ** 31 }],
  ['ReviewLog', { kind: 'set', memory: { ...memory, lastReview: now, stability: 0 } }],
  ['Media', { bytes: btoa('<svg onload="alert(1)"/>') }],
  ['Media', { name: '../other.gif' }],
])('a row of %s is left out and listed (%#)', async (table, change) => {
  const report = (await previewOf(fileWith({ [table]: [{ ...tables[table]![0], ...change }] }))) as ImportReport;
  expect([...report.skipped, ...report.omitted]).toMatchObject([{ count: 1 }]);
  expect([report.added, ...Object.values(report.progress!)].filter(Boolean)).toEqual([]);
});

test('an answer comes without an interview that links to another site, and a text without its zeros', async () => {
  const userId = await site.newUser();
  const attempt = structuredClone(tables.Attempt!.find((row) => row.interview?.mock)!);
  attempt.interview.mock.wizardHref = 'https://example.org/wizard';
  const report = await importHere(userId, fileWith({ Attempt: [{ ...attempt, paragraph: 'a\0\ud800' }] }));
  expect(report).toMatchObject({ omitted: [{ why: 'Follow-ups that are damaged' }] });
  expect(await listAttempts(userId)).toMatchObject([{ paragraph: 'a\ufffd\ufffd', interview: null }]);
});

async function openPages(userId: string): Promise<void> {
  const today = dayAt(now, 'UTC');
  const weights = await findWeights(userId);
  await loadTonight(userId, now, today);
  await loadStatistics(userId, today);
  await loadSheetAnswers(userId, today);
  await loadAnswers(userId, 'senior', today);
  for (const { card, memory } of await deckCards(userId, today)) {
    for (const { after } of memory ? preview(card.id, memory, now, weights) : []) expect(after.due).toBeGreaterThan(0);
  }
  for (const attempt of await listAttempts(userId)) {
    const rubric = rubricOf(attempt.questionId);
    const interview = openInterview(attempt, 'senior');
    designOfTurn(subjectOf(rubric, targetOf(attempt.questionId)), interview.answer);
    for (const show of [
      transcriptOf,
      ...(attempt.interview ? [judgedAnswerOf, shortfallOf, isNearlyReady, ownTextOf] : [formerLinesOf]),
    ])
      show(rubric, interview);
  }
}

const placesIn = (value: unknown): (readonly [parent: FileRow, key: string])[] =>
  value && typeof value === 'object'
    ? Object.entries(value).flatMap(([key, inner]) => [[value, key] as const, ...placesIn(inner)])
    : [];

test('whatever values are changed, the import ends, repeats without change, and the pages open', async () => {
  const odd = [
    null,
    undefined,
    true,
    0,
    1,
    -1,
    0.5,
    3,
    2 ** 31,
    1e300,
    '',
    '\0',
    'constructor',
    '1970-01-01T00:00:00Z',
  ];
  const change = fc.tuple(
    fc.nat(),
    fc.nat(),
    fc.oneof(fc.constantFrom(...odd, 'end', 'undo'), fc.jsonValue({ maxDepth: 1 })),
  );
  await fc.assert(
    fc.property(fc.noShrink(fc.array(change, { minLength: 8, maxLength: 16 })), async (changes) => {
      const ofFew = (rows: FileRow[]): FileRow[] =>
        rows.filter(({ cardId = 'own' }) => /^own|^fencing-who/.test(cardId));
      const damaged = structuredClone({
        ...tables,
        CardState: ofFew(tables.CardState!),
        ReviewLog: ofFew(tables.ReviewLog!),
      });
      const all = Object.values(damaged).filter((rows) => rows.length > 0);
      for (const [table, place, value] of changes) {
        const places = all[table % all.length]!.flatMap(placesIn);
        const [parent, key] = places[place % places.length]!;
        parent[key] = value;
      }
      const userId = await site.newUser();
      expect(await importHere(userId, fileWith(damaged))).toMatchObject({ kind: 'report' });
      const stored = await fileOf(userId);
      await importHere(userId, fileWith(damaged));
      expect(await fileOf(userId)).toBe(stored);
      await openPages(userId);
    }),
    { numRuns: 4 },
  );
});
