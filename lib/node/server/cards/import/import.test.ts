// Importing into a real database: what is stored, and what is never overwritten.
import { randomUUID } from 'node:crypto';
import { State } from 'ts-fsrs';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { fileTooLarge, type ImportChoices, type ImportResult, maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { fold } from '#lib/cards/schedule/fold.ts';
import { ankiPackage, clozeType, png, start, studied, type TestCard } from '#lib/node/anki/read/package.fixture.ts';
import { readFile } from '#lib/node/import-reader/file.ts';
import { findLog } from '#lib/node/store/review-log.ts';
import { memoryOf } from '#lib/node/store/rows.fixture.ts';
import { dayMs } from '#lib/time.ts';
import { mergeGuest } from '../../account/merge-guest.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { maxUploads } from '../../merge/upload.ts';
import { ownCardId } from '../cards.ts';
import { storeMedia } from '../media.ts';
import { appendEvent } from '../reviews.ts';
import { importFile } from './import.fixture.ts';

// Starting a process for each file would take most of the time.
vi.mock('#lib/node/import-reader/process.ts', () => ({
  readInProcess: async (job: Parameters<typeof readFile>[0]) => readFile(job),
}));
// Small limits are quicker to reach.
vi.mock('#lib/cards/own-card.ts', async (original) => ({ ...(await original()), maxOwnCards: 300 }));

Object.assign(maxMegabytes, { file: 2, allMedia: 1 });

let site: Site;
let userId: string;
beforeAll(async () => {
  site = await openSite();
});
beforeEach(async () => {
  userId = await site.newUser();
});
afterAll(() => site.close());

const cardId = ownCardId('guid0', 0);
const on = (days: number): number => start + days * dayMs;
const fileWith = (card: TestCard): Buffer =>
  ankiPackage([{ fields: ['q', '<img src=p>'], cards: [card] }], { media: { p: png } });
const forget = (days: number, id = cardId): Promise<unknown> =>
  appendEvent(userId, { id: randomUUID(), cardId: id, seenVersion: 'any', kind: 'grade', grade: 1 }, on(days));

async function expectState(expected: object): Promise<void> {
  const row = await site.db.cardState.findFirstOrThrow({ where: { userId, cardId } });
  const log = await findLog(userId, cardId);
  expect([memoryOf(row), row.version]).toEqual([fold(cardId, log, null), log.length]);
  expect({ ...row, ...memoryOf(row) }).toMatchObject(expected);
}

async function expectNoChange(file: Buffer): Promise<void> {
  const before = await site.everything();
  expect(await importFile(userId, file)).toMatchObject({ added: 0, updated: 0, reviews: 0 });
  expect(await site.everything()).toEqual(before);
}

test('a preview writes nothing and says what the import then does, once', { tags: 'slow' }, async () => {
  const file = fileWith({ ...studied([1, 5]), queue: -1 });
  const before = await site.everything();
  const preview = await importFile(userId, file, { write: false });
  expect(preview).toMatchObject({ added: 1, reviews: 2, media: 1, samples: [{ question: 'q' }] });
  expect(await site.everything()).toEqual(before);
  expect(await importFile(userId, file)).toEqual(preview);
  await expectState({ due: on(35.5), aside: true, version: 4 });
  await expectNoChange(file);
});

test('reviews from both sides count, whichever came last', { tags: 'slow' }, async () => {
  await importFile(userId, fileWith(studied([1, 5])));
  await forget(20);
  for (const older of [studied([1, 5]), studied([1]), {}]) await expectNoChange(fileWith(older));
  expect(await importFile(userId, fileWith(studied([1, 5, 10])))).toMatchObject({ updated: 1, reviews: 1 });
  await expectState({ state: State.Relearning, lastReview: on(20), reps: 4 });
  await importFile(userId, fileWith(studied([1, 5, 10, 30])));
  await expectState({ state: State.Review, lastReview: on(30), reps: 5, lapses: 1 });
  await expectNoChange(fileWith(studied([1, 5, 10, 30])));
});

test('a card is suspended, restored or moved only by a newer change in Anki', async () => {
  const changed = (days: number, change: TestCard): Buffer =>
    fileWith({ ...studied([1]), mod: on(days) / 1000, ...change });
  await importFile(userId, changed(2, { queue: -1 }));
  await appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'back' }, on(4));
  await expectNoChange(changed(3, { queue: -1 }));
  await importFile(userId, changed(5, { queue: -1 }));
  await expectState({ aside: true });
  await importFile(userId, changed(6, { due: 50, reviews: [{ id: on(1) }, { id: on(6), ease: 0, type: 4 }] }));
  await expectState({ aside: false, due: on(50.5) });
});

test('a file imported as a guest and in the account counts once after signing in', async () => {
  const guest = await site.newUser();
  const file = fileWith(studied([1, 5]));
  for (const who of [guest, userId]) await importFile(who, file);
  await mergeGuest(guest, userId);
  await expectState({ due: on(35.5), version: 3 });
});

test('the newer text wins, but does not drop a gap that was studied since', async () => {
  const text = (days: number, front: string): Buffer =>
    ankiPackage([{ fields: [front], mid: clozeType, mod: on(days) / 1000 }]);
  await importFile(userId, text(2, '{{c1::a}} {{c2::b}}'));
  await expectNoChange(text(1, '{{c1::old}} {{c2::b}}'));
  await forget(4, ownCardId('guid0', 2));
  await expectNoChange(text(3, '{{c1::a}}'));
  expect(await importFile(userId, text(5, '{{c1::a}} {{c3::c}}'))).toMatchObject({ added: 1, updated: 1 });
  expect(await site.db.ownCard.findMany({ where: { userId } })).toMatchObject([{ gap: 1 }, { gap: 3 }]);
  expect(await site.db.reviewLog.count({ where: { userId } })).toBe(0);
});

test('a corrected row updates its card, unless the card was edited here', async () => {
  await importFile(userId, Buffer.from('TTL,first'));
  expect(await importFile(userId, Buffer.from('TTL,second'))).toMatchObject({ added: 0, updated: 1 });
  await site.db.ownCard.updateMany({ where: { userId }, data: { back: 'mine', changedAt: new Date() } });
  await expectNoChange(Buffer.from('TTL,third'));
});

const importSheet = (name: string | undefined, text: string, more: ImportChoices = {}): Promise<ImportResult> =>
  importFile(userId, Buffer.from(text), { chosen: { name, ...more } });

async function answersAndTags(): Promise<string[]> {
  const rows = await site.db.ownCard.findMany({ where: { userId } });
  return rows.map(({ back, tags }) => `${back} ${JSON.parse(tags)}`).sort();
}

test('a second deck with the same question keeps both cards, and each file corrects its own', async () => {
  await importSheet('locks.csv', 'Lock?,keeps out');
  expect(await importSheet('canals.csv', 'Lock?,a chamber')).toMatchObject({
    added: 1,
    tag: 'file::canals',
    keptBoth: { count: 1, hasChoice: true, samples: [{ question: 'Lock?', here: 'keeps out', inFile: 'a chamber' }] },
  });
  expect(await importSheet('copy.csv', 'Lock?,a chamber')).toMatchObject({ unchanged: 1, tag: 'file::canals' });
  expect(await importSheet('canals.csv', 'Lock?,a basin')).toMatchObject({
    replaced: { count: 1, samples: [{ here: 'a chamber', inFile: 'a basin' }] },
  });
  expect(await answersAndTags()).toEqual(['a basin file::canals', 'keeps out file::locks']);
});

test('an unrelated file of the same name gets another tag, and keeps it when it grows', async () => {
  await importSheet('export.csv', 'q,1');
  expect(await importSheet('export.csv', 'r,2')).toMatchObject({ added: 1, tag: 'file::export-2' });
  await importSheet('export.csv', 'r,3\ns,4');
  expect(await answersAndTags()).toEqual(['1 file::export', '3 file::export-2', '4 file::export-2']);
});

test('an import stops, and says so, when its guest has signed in', async () => {
  const account = await site.newUser();
  const signIn = () => mergeGuest(userId, account).then(() => userId);
  const result = await importFile(userId, Buffer.from('q,1'), { userId: signIn });
  expect(result).toMatchObject({ kind: 'refused', message: expect.stringContaining('Import the file again') });
});

test('a renamed file with mostly the same rows corrects them, and the learner’s choice wins', async () => {
  await importSheet('a.csv', 'q,1\nr,2');
  expect(await importSheet('a (1).csv', 'q,1\nr,3')).toMatchObject({ added: 0, updated: 1 });
  await importSheet('b.csv', 'q,4', { sameQuestion: 'replace' });
  await importSheet('a.csv', 'r,5', { sameQuestion: 'keep' });
  expect(await answersAndTags()).toEqual(['3 file::a', '4 file::a', '5 file::a']);
});

test('a note that came in as plain text is mended in place when it comes again as Markdown', async () => {
  const note = '## What is a _lease_?\nIt **ends**.';
  await importSheet('locks.txt', note);
  const { id, front } = await site.db.ownCard.findFirstOrThrow({ where: { userId } });
  expect(front).toBe('What is a \\_lease\\_?');
  expect(await importSheet('locks.md', note)).toMatchObject({ added: 0, replaced: { count: 1 } });
  expect(await site.db.ownCard.findMany({ where: { userId } })).toMatchObject([{ id, front: 'What is a _lease_?' }]);
});

test('a file that an earlier release imported makes no duplicates, and its garbled cards are mended', async () => {
  // The guids, texts and tags that release 41f25f4 stored for these files.
  const stored = [
    { guid: 'TYg8nIHiRTuG59eVGD0f', front: 'TTL', back: 'time' },
    { guid: 'XMOmVRYFoLTpwzNPXrVV', front: '1', back: 'Lease?\n\nends' },
  ];
  const rest = { userId, gap: 0, tags: '["imported"]', createdAt: new Date(), changedAt: new Date('2000-01-01') };
  await site.db.ownCard.createMany({ data: stored.map((row) => ({ ...row, ...rest, id: ownCardId(row.guid, 0) })) });
  expect(await importSheet('old.csv', 'TTL,time')).toMatchObject({ unchanged: 1, tag: 'imported' });
  expect(await importSheet('numbered.csv', '1,Lease?,ends')).toMatchObject({ added: 0, replaced: { count: 1 } });
  expect(await importSheet('numbered.csv', '1,Lease?,ends')).toMatchObject({ unchanged: 1 });
  expect(await answersAndTags()).toEqual(['ends imported', 'time imported']);
});

test('others get the database between batches, and a stopped import goes on in order up to the limit', {
  tags: 'slow',
}, async () => {
  const fronts = Array.from({ length: 310 }, (_, at) => `q${at}`);
  const file = ankiPackage(fronts.map((front) => ({ fields: [front, 'a'] })));
  const stop = new AbortController();
  const running = importFile(userId, file, { signal: stop.signal });
  while ((await site.db.ownCard.count({ where: { userId } })) === 0) await new Promise(setImmediate);
  stop.abort();
  await expect(running).rejects.toThrow('aborted');
  expect(await importFile(userId, file)).toMatchObject({
    skipped: [{ why: 'Over your limit of 300 cards', count: 10 }],
  });
  const rows = await site.db.ownCard.findMany({ where: { userId }, orderBy: { createdAt: 'asc' } });
  expect(rows.map(({ front }) => front)).toEqual(fronts.slice(0, 300));
});

test('too many uploads at once are refused', async () => {
  const results = await Promise.all(
    Array.from({ length: maxUploads + 1 }, () => importFile(userId, Buffer.from('x,y'))),
  );
  expect(results.filter(({ kind }) => kind === 'refused')).toMatchObject([
    { message: expect.stringContaining('busy') },
  ]);
  expect(await site.db.ownCard.count({ where: { userId } })).toBe(1);
});

test('an endless upload is cut off', async () => {
  function* endless(): Generator<Buffer> {
    for (;;) yield Buffer.alloc(megabyte);
  }
  expect(await importFile(userId, png, { body: endless() })).toMatchObject({ message: fileTooLarge });
});

test('media past the quota is refused, until no card shows the old files', async () => {
  await importFile(userId, Buffer.from('x,/api/media/big.png'));
  await site.db.media.create({ data: { userId, name: 'big.png', bytes: Buffer.alloc(megabyte) } });
  expect(await importFile(userId, fileWith({}))).toMatchObject({ message: expect.stringContaining('would pass 1 MB') });
  await site.db.ownCard.updateMany({ where: { userId }, data: { back: 'y' } });
  expect(await importFile(userId, fileWith({}))).toMatchObject({ added: 1 });
  expect(await site.db.media.count({ where: { userId } })).toBe(1);
});

test('a file that a card has begun to show is not dropped for room', async () => {
  await site.db.media.create({ data: { userId, name: 'late.png', bytes: png } });
  await importFile(userId, Buffer.from('x,/api/media/late.png'));
  await storeMedia(userId, { folder: '', added: [], dropped: ['late.png'] });
  expect(await site.db.media.count({ where: { userId } })).toBe(1);
});
