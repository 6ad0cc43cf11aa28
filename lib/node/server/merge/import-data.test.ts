// A learner's data file comes into any site whole, merges with what is there, and changes nothing the second time.
// @module-tag slow

import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type ImportReport, maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { fold } from '#lib/cards/schedule/fold.ts';
import { findStates } from '#lib/node/store/card-states.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { findLog } from '#lib/node/store/review-log.ts';
import { dayMs } from '#lib/time.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { ownCardId } from '../cards/cards.ts';
import { importFile } from '../cards/import/import.fixture.ts';
import { appendEvent } from '../cards/reviews.ts';
import { storeText } from '../cards/texts.ts';
import { now } from '../export/export.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeSettings } from '../plan/plan.ts';
import { storeAttempt } from '../practice/attempts.ts';
import {
  choices,
  type FileRow,
  fileOf,
  fileWith,
  importHere,
  progressIn,
  type Tables,
  tablesOf,
  wholeLearner,
} from './merge.fixture.ts';

let site: Site;
let ada: string;
let file: string;
let tables: Tables;
beforeAll(async () => {
  site = await openSite();
  ada = await wholeLearner(site);
  await site.db.user.update({ where: { id: ada }, data: { email: 'ada@example.org' } });
  file = await fileOf(ada);
  tables = JSON.parse(file).tables;
});
afterAll(() => site.close());

const iso = (at: number): string => new Date(at).toISOString();
const cardId = 'fencing-who-checks';
const grade = (userId: string, card: string, at: number, id = randomUUID()) =>
  appendEvent(userId, { id, cardId: card, seenVersion: 'any', kind: 'grade', grade: 3 }, at);
const withoutMedia = async (userId: string): Promise<Tables> => ({ ...progressIn(await tablesOf(userId)), Media: [] });
const reasons = (result: unknown): string[] => (result as ImportReport).omitted.map(({ why }) => why);

async function expectNoChange(userId: string, again: string, at?: number): Promise<void> {
  const before = await fileOf(userId);
  const report = (await importHere(userId, again, { now: at })) as ImportReport;
  expect([report.added, report.updated, report.reviews, ...Object.values(report.progress!)].filter(Boolean)).toEqual(
    [],
  );
  expect(await fileOf(userId)).toBe(before);
}

async function copyOfAda(): Promise<string> {
  const userId = await site.newUser();
  await importHere(userId, file);
  return userId;
}

test('every table comes in as the preview says, but not who the learner is, who stays as they were', async () => {
  const empty = Object.keys(tables).filter((name) => tables[name]!.length === 0);
  expect(empty, 'give the learner a row in each new table').toEqual(['OAuthAccount']);
  const bob = await site.newUser();
  const before = await site.everything();
  const preview = await importHere(bob, file, { write: false });
  expect(await site.everything()).toEqual(before);
  const report = await importFile(bob, Buffer.from(file));
  expect(report).toEqual({ ...preview, media: 1 });
  expect(report).toMatchObject({ updated: 0, skipped: [], omitted: [], progress: { Plan: 1, Note: 3, Attempt: 2 } });
  const after = await tablesOf(bob);
  expect(progressIn(after)).toEqual(progressIn(tables));
  expect(after.User).toMatchObject([{ id: bob, email: null }]);
  expect(await fileOf(ada)).toBe(file);
  await expectNoChange(bob, file);
  await expectNoChange(ada, file);
});

test('a guest and their account who imported the same file have it once after signing in', async () => {
  const guest = await copyOfAda();
  const account = await copyOfAda();
  const before = await fileOf(account);
  const guestIds = (await tablesOf(guest)).Attempt!.map(({ id }) => id);
  await mergeGuest(guest, account);
  // An interview gains only the id by which the guest's browser knows it.
  const after = guestIds.reduce((text, id) => text.replace(`,"otherIds":["${id}"]`, ''), await fileOf(account));
  expect(after).toBe(before);
});

test('after work in both places and a trip there and back, both have all of it once', async () => {
  const laptop = await copyOfAda();
  const hosted = await copyOfAda();
  const undone = randomUUID();
  await grade(laptop, cardId, now + dayMs, undone);
  await importHere(hosted, await fileOf(laptop));
  await appendEvent(
    laptop,
    { id: randomUUID(), cardId, seenVersion: 'any', kind: 'undo', undoes: undone },
    now + dayMs + 5,
  );
  await grade(hosted, cardId, now + 2 * dayMs);
  await storeSettings(hosted, { ...choices, minutes: 40 }, now + dayMs);
  await storeText(
    laptop,
    { guid: 'gaps', front: 'A {{c3::lease}}', back: '', tags: [], lesson: null, changedAt: null },
    now + dayMs,
  );
  const there = await importHere(hosted, await fileOf(laptop));
  expect(reasons(there)).toEqual(['Plan that is newer here']);
  expect(await importHere(laptop, await fileOf(hosted))).toMatchObject({ added: 0, updated: 1, reviews: 1 });
  expect(await withoutMedia(laptop)).toEqual(await withoutMedia(hosted));
  expect(await findSettings(laptop)).toMatchObject({ minutes: 40 });
  const { memory } = (await findStates(laptop, [cardId])).get(cardId)!;
  expect(memory).toEqual(fold(cardId, await findLog(laptop, cardId), await findWeights(laptop)));
  expect(memory.reps).toBe(tables.CardState!.find((row) => row.cardId === cardId)!.reps + 1);
  expect(await site.db.ownCard.count({ where: { userId: hosted, guid: 'gaps' } })).toBe(1);
  await expectNoChange(hosted, await fileOf(laptop));
  await expectNoChange(hosted, file);
});

test('a newer text does not take a gap with it that was studied here since', async () => {
  const userId = await copyOfAda();
  await grade(userId, ownCardId('gaps', 3), now + 2 * dayMs);
  const row = tables.OwnCard!.find(({ id }) => id === ownCardId('gaps', 1));
  await expectNoChange(userId, fileWith({ OwnCard: [{ ...row, front: '{{c1::a}}', changedAt: iso(now + dayMs) }] }));
});

test.each([
  ['different notes are joined', 'mine', 'theirs', -1, 'mine\n\ntheirs'],
  ['a note that gained lines there has its beginning once', 'one', 'one\ntwo', 1, 'one\ntwo'],
  ['a newer note here does not delete one that contains it', 'TTL 30', 'TTL 300', -1, 'TTL 30\n\nTTL 300'],
  ['a newer note there does not delete one that it contains', 'safe', 'unsafe', 1, 'safe\n\nunsafe'],
  ['a line that only the older note has is kept', 'one', 'one\ntwo', -1, 'one\ntwo'],
  ['lines that both added are kept, and the shared ones once', 'one\nmine', 'one\ntheirs', 1, 'one\nmine\n\ntheirs'],
  ['notes that are too long together are not joined', 'a'.repeat(20_000), 'b'.repeat(20_000), 1, 'a'.repeat(20_000)],
])('%s', async (_, own, incoming, lead, result) => {
  const userId = await site.newUser();
  const about = 'lesson:fencing';
  await site.db.note.create({ data: { userId, about, text: own, changedAt: new Date(now) } });
  const other = fileWith({ Note: [{ about, text: incoming, changedAt: iso(now + lead) }] });
  await importHere(userId, other);
  expect(await findNotes(userId)).toEqual({ [about]: result });
  await expectNoChange(userId, other);
});

test('an evening and an interview that went on elsewhere replace their beginnings', async () => {
  const userId = await copyOfAda();
  const further = structuredClone({
    Evening: tables.Evening!,
    Attempt: tables.Attempt!.filter((row) => row.interview?.mock),
  });
  further.Evening[0]!.steps[1].outcome = 'done';
  Object.assign(further.Attempt[0]!.interview, { version: 1, stage: 'findings', whatIfs: [] });
  const ids = (await tablesOf(userId)).Attempt!.map(({ id }) => id);
  expect(await importHere(userId, fileWith(further))).toMatchObject({ progress: { Evening: 1, Attempt: 1 } });
  expect((await tablesOf(userId)).Attempt!.map(({ id }) => id)).toEqual(ids);
  await expectNoChange(userId, file);
});

describe('two evenings of one date', () => {
  /** `a:done b` is a passage that was read, and an open one. */
  const stepsOf = (text: string) =>
    text.split(' ').map((step) => {
      const [passage, outcome] = step.split(':');
      return { kind: 'lesson', slug: 'sql', passages: [passage], minutes: 1, outcome };
    });
  const eveningOf = (text: string, at: number): string =>
    fileWith({ Evening: [{ date: iso(now).slice(0, 10), startedAt: iso(at), steps: stepsOf(text) }] });

  test.each([
    ['a b', 'a:done b:done', 'a:done b:done'],
    ['a', 'b:done c d', 'b:done c d'],
    ['a:done b:done c', 'd:done', 'd:done a:done b:done'],
    ['a:done b c', 'b:done d e f', 'a:done b:done c'],
    ['a:moved b:done', 'a:done c', 'a:done b:done'],
    ['a:done', 'b:moved b:moved c', 'a:done b:moved b:moved'],
  ])('“%s” and “%s” become “%s”, whichever is here or began first', async (one, other, merged) => {
    for (const gapMs of [1000, -1000]) {
      const files = [eveningOf(one, now - 5000), eveningOf(other, now - 5000 + gapMs)];
      for (const order of [files, files.toReversed()]) {
        const userId = await site.newUser();
        for (const each of order) await importHere(userId, each);
        const [{ steps, startedAt }] = (await tablesOf(userId)).Evening;
        expect([steps, startedAt]).toEqual([stepsOf(merged), iso(now - 5000 + Math.min(0, gapMs))]);
        for (const each of order) await expectNoChange(userId, each);
      }
    }
  });

  test.each([
    ['an older copy does not end a further round', 'a:done b', 'a:done'],
    ['they do not grow beyond what a file may have', Array(101).fill('a:done').join(' '), 'b:done'],
  ])('%s', async (_, own, incoming) => {
    const userId = await site.newUser();
    await importHere(userId, eveningOf(own, now));
    await expectNoChange(userId, eveningOf(incoming, now));
  });
});

test('a newcomer with a few reviews takes the parameters, and their own cards follow them', async () => {
  const userId = await site.newUser();
  const own = 'recall-fencing-token';
  await grade(userId, own, now);
  await importHere(userId, fileWith({ Fit: tables.Fit }));
  expect((await findStates(userId, [own])).get(own)?.memory?.stability).toBe(5);
  const other = fileWith({ Fit: [{ ...tables.Fit![0], weights: tables.Fit![0]!.weights.with(2, 6) }] });
  expect(reasons(await importHere(userId, other))).toEqual(['Personal parameters, since you have reviews here']);
});

test('an import that was stopped completes when it is repeated', async () => {
  const userId = await site.newUser();
  let parts = 0;
  const throwIfAborted = (): void => {
    parts += 1;
    if (parts > 2) throw new Error('stopped');
  };
  await expect(importHere(userId, file, { signal: { throwIfAborted } as AbortSignal })).rejects.toThrow('stopped');
  expect(await tablesOf(userId)).toMatchObject({ OwnCard: tables.OwnCard, ReviewLog: [] });
  await importHere(userId, file);
  expect(await withoutMedia(userId)).toEqual({ ...progressIn(tables), Media: [] });
});

test('rows about things that are gone are listed, and the rest comes in', async () => {
  const userId = await site.newUser();
  const changed = (name: string, change: FileRow): FileRow[] => [{ ...tables[name]![0], ...change }];
  const report = await importHere(
    userId,
    fileWith({
      LessonRead: [...changed('LessonRead', { slug: 'gone' }), ...tables.LessonRead!],
      Note: [...changed('Note', { about: 'lesson:gone' }), ...changed('Note', { about: 'card:own_gone-0' })],
      QuizAnswer: [...changed('QuizAnswer', { quizId: 'gone' }), ...changed('QuizAnswer', { given: [19] })],
      Prediction: changed('Prediction', { demoId: 'gone' }),
      LevelResult: changed('LevelResult', { levelId: 'gone' }),
      ExerciseWork: changed('ExerciseWork', { exerciseId: 'gone' }),
      Attempt: changed('Attempt', { questionId: 'gone' }),
      ReviewLog: [...changed('ReviewLog', { cardId: 'gone' }), ...changed('ReviewLog', { cardId: 'own_gone-0' })],
      Badge: [{}],
    }),
  );
  expect((report as ImportReport).omitted).toMatchObject([
    { why: 'Unknown to this site', names: ['Badge'] },
    { why: 'No longer in the course', count: 9 },
    { why: 'History of a card that is not here', count: 1 },
    { why: 'Note on a card that is not here', count: 1 },
  ]);
  expect(Object.values(progressIn(await tablesOf(userId))).flat()).toEqual(progressIn(tables).LessonRead);
});

test('quotas hold over several imports, and the preview knows them', async () => {
  const userId = await site.newUser();
  const evenings = (from: number, length: number): FileRow[] =>
    Array.from({ length }, (_, at) => ({
      date: iso(now - (from + at) * dayMs).slice(0, 10),
      startedAt: iso(now),
      steps: [],
    }));
  await site.db.evening.createMany({
    data: evenings(0, 1850).map((row) => ({ ...row, userId, steps: '[]' })) as never,
  });
  const more = fileWith({ Evening: evenings(1850, 210) });
  for (const write of [false, true]) {
    expect(await importHere(userId, more, { write })).toMatchObject({
      progress: { Evening: 150 },
      omitted: [{ why: 'Over your limit of 2,000 evenings', count: 60 }],
    });
  }
});

test('a data file may be larger than a deck, and is refused at its first bytes if it is too large', async () => {
  const send = (text: string, megabytes: number) =>
    importFile(ada, Buffer.from(text), { statedSize: megabytes * megabyte });
  expect(await send(file, maxMegabytes.data + 1)).toMatchObject({ message: 'This data file is larger than 300 MB.' });
  expect(await send('a question,an answer', maxMegabytes.file + 1)).toMatchObject({ isTooLarge: true });
  expect(await send(`\ufeff${fileWith({})}`, maxMegabytes.file + 1)).toMatchObject({ kind: 'report' });
});

describe('the file of an earlier release', () => {
  const jsonColumns = [
    'value',
    'kept',
    'promised',
    'steps',
    'blanks',
    'ticked',
    'interview',
    'weights',
    'tags',
    'memory',
  ];

  /** As every release exports a column. */
  function exported(table: string, { name, type }: FileRow, value: never): unknown {
    const isJson =
      table === 'QuizAnswer' ? name === 'given' : jsonColumns.includes(name) && `${table}.${name}` !== 'Plan.interview';
    if (value === null) return null;
    if (type === 'BLOB') return Buffer.from(value).toString('base64');
    if (type === 'DATETIME') return new Date(value).toISOString();
    return type === 'BOOLEAN' ? Boolean(value) : isJson ? JSON.parse(value) : value;
  }

  /** Of the learner with the most reviews. */
  function tablesIn(sample: string): Tables {
    const db = new Sqlite(':memory:').exec(readFileSync(`prisma/formats/${sample}`, 'utf8'));
    const userId = db.prepare('SELECT userId FROM ReviewLog GROUP BY 1 ORDER BY count(*) DESC').pluck().get();
    const found = Object.keys(tables).flatMap((table) => {
      const columns = db.pragma(`table_info(${table})`) as FileRow[];
      if (!columns.some(({ name }) => name === 'userId')) return [];
      // An export has no tombstones.
      const where = `userId = ?${table === 'Draft' ? ' AND value IS NOT NULL' : ''}`;
      const rows = db.prepare(`SELECT * FROM ${table} WHERE ${where}`).all(userId) as Record<string, never>[];
      const others = columns.filter(({ name }) => name !== 'userId');
      return [
        [
          table,
          rows.map((row) => Object.fromEntries(others.map((one) => [one.name, exported(table, one, row[one.name]!)]))),
        ],
      ];
    });
    db.close();
    return Object.fromEntries(found);
  }

  test.each(readdirSync('prisma/formats').filter((name) => name.endsWith('.sql')))(
    '%s comes in whole',
    async (sample) => {
      const userId = await site.newUser();
      const old = tablesIn(sample);
      const later = Date.UTC(2027, 1);
      expect(await importHere(userId, fileWith(old), { now: later })).toMatchObject({ skipped: [], omitted: [] });
      const before = progressIn({ ...old, Media: [] });
      const after = await withoutMedia(userId);
      // No release reads it any more.
      for (const { interview } of before.Attempt!) delete interview?.lastMove;
      for (const [name, rows] of Object.entries(before)) {
        expect(after[name], name).toHaveLength(rows.length);
        expect(after[name], name).toEqual(expect.arrayContaining(rows.map((row) => expect.objectContaining(row))));
      }
      await expectNoChange(userId, fileWith(old), later);
    },
  );
});

test('a template gains its recalled words from a later file, and keeps them against an earlier one', async () => {
  const there = await site.newUser();
  const here = await site.newUser();
  const attempt = {
    id: crypto.randomUUID(),
    questionId: 'leader',
    level: 'mid',
    choices: { lock: 'etcd' },
    seconds: 1,
  };
  await storeAttempt(there, attempt, now);
  const earlier = await fileOf(there);
  await storeAttempt(there, { ...attempt, recalled: 'A lease.' }, now);
  for (const one of [earlier, await fileOf(there), earlier]) await importHere(here, one);
  expect((await tablesOf(here)).Attempt).toMatchObject([{ blanks: { recalled: 'A lease.' } }]);
});
