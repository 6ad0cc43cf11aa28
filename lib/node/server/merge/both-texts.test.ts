// A guest's move keeps every text of both learners. An import keeps it too, or names it in the preview and the result.
// @module-tag slow
import Sqlite from 'better-sqlite3';
import * as fc from 'fast-check';
import { unzipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { type ImportChoices, type ImportReport, shortened } from '#lib/cards/import.ts';
import { aboutCard, maxJoinedNote } from '#lib/cards/note.ts';
import { zipped } from '#lib/node/anki/read/package.fixture.ts';
import { courseGuidPrefix } from '#lib/node/anki/round-trip.ts';
import { fieldsOf } from '#lib/node/anki/write/fields.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { readFile } from '#lib/node/import-reader/file.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { findOwnCards, listOwnCards } from '#lib/node/store/own-cards.ts';
import { findLog } from '#lib/node/store/review-log.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { ownCardId, secondGuidOf } from '../cards/cards.ts';
import { importFile } from '../cards/import/import.fixture.ts';
import { findNote, storeNote } from '../cards/notes.ts';
import { appendEvent } from '../cards/reviews.ts';
import { storeText } from '../cards/texts.ts';
import { exported, now, studiedLearner } from '../export/export.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { fileOf, fileWith, tablesOf } from './merge.fixture.ts';

// Starting a process for each file would take most of the time.
vi.mock('#lib/node/import-reader/process.ts', () => ({
  readInProcess: async (job: Parameters<typeof readFile>[0]) => readFile(job),
}));

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const course = cardById('fencing-who-checks')!;
const courseGuid = courseGuidPrefix + course.id;
const minute = (at: number): number => now + (at - 10) * 60_000;
const write = (userId: string, back: string, at: number, front = 'Lease?', tags: string[] = []) =>
  storeText(userId, { guid: 'g', front, back, tags, lesson: null, changedAt: null }, minute(at));
const note = async (userId: string, id: string, text: string, at = 0) =>
  storeNote(userId, aboutCard(id), { text, seen: [await findNote(userId, aboutCard(id))] }, minute(at));
const grade = (userId: string, cardId: string) =>
  appendEvent(userId, { id: crypto.randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 3 }, minute(0));
const answersOf = async (userId: string) => (await listOwnCards(userId)).map(({ answer }) => answer).sort();
const textsOf = async (userId: string) => ({ answers: await answersOf(userId), notes: await findNotes(userId) });

/** Also checks that the preview says the same, and that a second import changes no text. */
async function imported(userId: string, file: string | Buffer, chosen: ImportChoices = {}): Promise<ImportReport> {
  const send = (isWritten: boolean) => importFile(userId, Buffer.from(file), { write: isWritten, chosen, now });
  const preview = await send(false);
  expect(await send(true)).toEqual(preview);
  const texts = await textsOf(userId);
  expect(await send(true)).toMatchObject({ added: 0, replaced: { count: 0 }, keptBoth: { count: 0 } });
  expect(await textsOf(userId)).toEqual(texts);
  return preview as ImportReport;
}

const browserEntities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/** Anki's editor saves every note at minute `at`, in a browser's HTML. `edits` has fields by guid and place. */
function savedInAnki(file: Buffer, at: number, edits: Record<string, Record<number, string>> = {}): Buffer {
  const entries = unzipSync(file);
  const db = new Sqlite(Buffer.from(entries['collection.anki2']!));
  db.function('saved', (guid: string, fields: string) =>
    Object.assign(fields.split('\x1f'), edits[guid])
      .join('\x1f')
      .replaceAll('&quot;', '"')
      .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code).replace(/[&<>]/, (sign) => browserEntities[sign]!)),
  );
  const bytes = db.exec(`UPDATE notes SET flds = saved(guid, flds), mod = ${minute(at) / 1000}`).serialize();
  db.close();
  return zipped({ ...entries, 'collection.anki2': bytes });
}

const nothingNamed = { skipped: [], omitted: [], replaced: { count: 0 }, keptBoth: { count: 0 } };

describe('a guest’s move', () => {
  test('makes a second card of another text, with its history and note', async () => {
    const guest = await site.newUser();
    const account = await site.newUser();
    const front = 'A {{c2::lease}}';
    await write(guest, 'phone', 0, front);
    await note(guest, ownCardId('g', 2), 'Mine');
    await grade(guest, ownCardId('g', 2));
    await write(account, 'laptop', 1);
    await mergeGuest(guest, account);
    const second = ownCardId(secondGuidOf({ guid: 'g', front, back: 'phone' }), 2);
    expect(await textsOf(account)).toEqual({ answers: ['laptop', 'phone'], notes: { [aboutCard(second)]: 'Mine' } });
    expect(await findLog(account, second)).toMatchObject([{ kind: 'bring' }, { kind: 'grade' }]);
  });

  test('joins the tags of one text', async () => {
    const guest = await site.newUser();
    const account = await site.newUser();
    await write(guest, 'same', 0, 'Lease?', ['phone']);
    await write(account, 'same', 1, 'Lease?', ['laptop']);
    await mergeGuest(guest, account);
    expect(await listOwnCards(account)).toMatchObject([{ tags: ['laptop', 'phone'] }]);
  });
});

describe('a deck that comes back from Anki', () => {
  test('has no edits if it was only saved again, even with an earlier wording of the course', async () => {
    const userId = await studiedLearner(site);
    await write(userId, '"a" & _b_ [sound:c] \\(x < 1\\)', 0, '- {{c1::"A"}} `<lease>`');
    const diagram = { question: { text: 'A -> "B"' }, answer: { text: 'B & A' } } as never;
    const earlier = fieldsOf({ ...course, question: 'Is `a < b` "safe"?', diagram }, { 0: 'Say <this>\nfirst' });
    const file = savedInAnki(await exported(userId), 9, { [courseGuid]: earlier });
    expect(await imported(userId, file)).toMatchObject({ ...nothingNamed, added: 0, updated: 0 });
  });

  test.each([
    ['joins a note', { 2: 'Anki &amp;<div><a href="b">a</a></div>' }, 'Here\n\nAnki &\na (b)', []],
    ['names a picture in a note', { 2: 'Here<br><img src=p>' }, 'Here\n[p]', ['Picture or sound in a note']],
    ['keeps a note that was cleared', { 2: '' }, 'Here', []],
    ['names an edited Front of the course', { 0: 'Mine' }, 'Here', ['Your edit of a course card']],
    ['names an edited Back of the course', { 1: 'Mine' }, 'Here', ['Your edit of a course card']],
    ['names a field that was added', { 4: 'Mine' }, 'Here', ['Field that was added in Anki']],
  ])('%s', async (_, fields, text, reasons) => {
    const userId = await site.newUser();
    await grade(userId, course.id);
    await note(userId, course.id, 'Here');
    const { omitted } = await imported(userId, savedInAnki(await exported(userId), 1, { [courseGuid]: fields }));
    expect([await findNote(userId, aboutCard(course.id)), omitted.map(({ why }) => why)]).toEqual([text, reasons]);
  });

  test.each([
    ['replaces the text that was edited there', 'old', { 1: 'Anki' }, 3, undefined, ['Anki']],
    ['keeps it on request', 'old', { 1: 'Anki' }, 3, 'keep', ['Anki', 'old']],
    ['keeps both edits if that one is newer', 'here', { 1: 'Anki' }, 3, undefined, ['Anki', 'here']],
    ['keeps both edits if this one is newer', 'here', { 1: 'Anki' }, 1, undefined, ['here', 'Anki']],
    ['replaces an edit on request', 'here', { 1: 'Anki' }, 3, 'replace', ['Anki']],
    ['does not undo an edit for a newer note', 'here', { 2: 'A note' }, 3, undefined, ['here']],
  ] as const)('%s', async (_, here, fields, at, sameQuestion, answers) => {
    const userId = await site.newUser();
    await write(userId, 'old', 0);
    const file = savedInAnki(await exported(userId), at, { g: fields });
    await write(userId, here, 2);
    await imported(userId, file, { sameQuestion });
    expect(await answersOf(userId)).toEqual(answers.toSorted());
    expect(await findOwnCards(userId, [ownCardId('g', 0)])).toMatchObject([{ answer: answers[0], tags: [] }]);
  });
});

test('rows that differ only in a later column are two cards', async () => {
  const userId = await site.newUser();
  const sheet = 'Lease?,ends,soon\nLease?,ends,late\nLease?,ends,late';
  const { skipped } = await imported(userId, sheet, { columns: ['question', 'answer', 'answer'] });
  expect(await answersOf(userId)).toEqual(['ends\n\nlate', 'ends\n\nsoon']);
  expect(skipped).toEqual([{ why: 'Twice in the file', count: 1, names: ['Lease?'] }]);
});

test('an import names the tags that it replaces, and a second answer to one card', async () => {
  const userId = await site.newUser();
  await write(userId, 'same', 0, '{{c1::a}} {{c2::b}}', ['mine']);
  const [one, two] = (await tablesOf(userId)).OwnCard!;
  const file = fileWith({
    OwnCard: [
      { ...one, tags: [], changedAt: new Date(now) },
      { ...two, back: 'other' },
    ],
  });
  expect(await imported(userId, file)).toMatchObject({
    replaced: { samples: [{ here: 'Tags: mine', inFile: 'Tags: none' }] },
    omitted: [{ why: 'A second answer to one card' }],
  });
});

describe('whatever two places have written', async () => {
  const words = fc.constantFrom('safe', 'unsafe', 'not unsafe', 'TTL');
  const long = fc.constantFrom('a', 'b').map((letter) => letter.repeat(maxJoinedNote - 5));
  const lines = fc.array(words, { minLength: 1, maxLength: 2 }).map((some) => some.join('\n'));
  const side = fc.record({
    gap: fc.constantFrom(1, 1, 1, 2),
    back: fc.constantFrom('safe', 'unsafe'),
    text: fc.oneof({ arbitrary: lines, weight: 12 }, { arbitrary: long, weight: 1 }),
    at: fc.constantFrom(1, 2, 3),
    isEdit: fc.boolean(),
  });
  // Each case is one card, since a merge of many costs little more than a merge of one. Its texts end in its number.
  const cases = (await fc.sample(fc.tuple(side, side), { numRuns: 90 })).map((sides, number) =>
    sides.map((one) => ({
      ...one,
      guid: `${number}`,
      name: `${number} lease`,
      back: `${one.back} ${number}`,
      text: one.text.replace(/$/gm, ` ${number}`),
    })),
  );
  const here = cases.map(([one]) => one!);
  const there = cases.map(([, other]) => other!);

  async function learnerWith(sides: typeof here): Promise<string> {
    const userId = await site.newUser();
    const rows = sides.map(({ guid, gap, back, text, at, isEdit }) => {
      const id = ownCardId(guid, gap);
      const shared = { userId, changedAt: new Date(minute(at)) };
      const createdAt = new Date(minute(isEdit ? 0 : at));
      const card = { ...shared, id, guid, gap, front: `${guid} {{c${gap}::lease}}`, back, createdAt };
      return { card, note: { ...shared, about: aboutCard(id), text } };
    });
    await site.db.ownCard.createMany({ data: rows.map((row) => row.card) });
    await site.db.note.createMany({ data: rows.map((row) => row.note) });
    return userId;
  }

  const hasLines = (texts: readonly string[], text: string): boolean =>
    texts.some((one) => text.split('\n').every((line) => one.split('\n').includes(line)));

  test('a move keeps it all, once, in a form that is exported and imported again', async () => {
    const account = await learnerWith(here);
    await mergeGuest(await learnerWith(there), account);
    const { answers, notes } = await textsOf(account);
    const tooLong = (await listOwnCards(account)).flatMap(({ own, answer }) => (own?.gap ? [] : answer));
    expect(tooLong).not.toEqual([]);
    for (const { back, text, name } of cases.flat()) {
      expect(answers).toContain(back);
      expect(hasLines([...Object.values(notes), ...tooLong], text), name).toBe(true);
    }
    await mergeGuest(await learnerWith(there), account);
    const elsewhere = await site.newUser();
    expect(await importFile(elsewhere, Buffer.from(await fileOf(account)))).toMatchObject(nothingNamed);
    expect(await textsOf(elsewhere)).toEqual({ answers, notes });
  });

  async function editedInAnki(): Promise<Buffer> {
    const before = here.map((one) => ({ ...one, back: one.isEdit ? 'first' : one.back, text: 'first' }));
    const edits = there.map(({ guid, gap, back, text }) => [
      guid,
      [`${guid} {{c${gap}::lease}}`, back, text.replaceAll('\n', '<br>')],
    ]);
    return savedInAnki(await exported(await learnerWith(before)), 2, Object.fromEntries(edits));
  }

  test.each([
    ['a data file', async () => fileOf(await learnerWith(there))],
    ['a package', async () => exported(await learnerWith(there))],
    ['a package that was edited in Anki', editedInAnki],
  ])('%s keeps it or names it', async (_, makeFile) => {
    const userId = await learnerWith(here);
    const { omitted, replaced } = await imported(userId, await makeFile());
    const { answers, notes } = await textsOf(userId);
    const named = (about: RegExp): string[] => omitted.flatMap(({ why, names }) => (about.test(why) ? names : []));
    for (const { back, text, name, isEdit } of here) {
      expect(hasLines(Object.values(notes), text), name).toBe(true);
      expect([...answers, ...(isEdit ? [] : replaced.samples.map((one) => one.here))]).toContain(back);
    }
    for (const { back, text, name } of there) {
      const isNamed = named(/^Note|of your note/).some((one) => [name, shortened(text)].includes(one));
      expect(hasLines(Object.values(notes), text) || isNamed, name).toBe(true);
      expect(answers.includes(back) || named(/^Text|of a card that you have/).includes(name), name).toBe(true);
    }
  });
});
