import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { eraseUser } from '#lib/node/server/account/deletion.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { fileOf, importHere } from '#lib/node/server/merge/merge.fixture.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { saveDraft } from '#lib/node/server/sync/drafts.ts';
import { maxDraftLength, maxDrafts } from '#lib/sync/draft.ts';
import { GET } from './route.ts';

let site: Site;
let userId: string;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(async () => {
  userId = await site.newUser();
  await startSession(userId);
});

const get = (from: string) => GET(new Request(`http://localhost/api/drafts?from=${encodeURIComponent(from)}`));
const read = async (from = '') => (await (await get(from)).json()).drafts;
const row = (writer: string, at: number, text: string | null) => ({ writer, at, value: text && JSON.stringify(text) });
const write = async (name: string, ...rows) => (await saveDraft({ name, rows })).kind;
const texts = async (from = '') => (await read(from)).flatMap(({ value }) => JSON.parse(value) ?? []);

test('a text that was typed on after another device took it over stays, in any order and with repeats', async () => {
  const requests = [
    [row('laptop', 1, 'a')],
    [row('phone', 3, 'a b'), row('laptop', 1, null)],
    [row('laptop', 2, 'a c')],
    [row('tablet', 4, 'sent')],
    [row('tablet', 4, null)],
  ];
  const orders = await fc.sample(fc.shuffledSubarray([...requests, ...requests], { minLength: 10 }), { numRuns: 6 });
  for (const [number, order] of orders.entries()) {
    for (const rows of order) await write(`answer.${number}`, ...rows);
    expect(await texts(`answer.${number}`)).toEqual(['a c', 'a b']);
  }
});

test('only its owner reads a draft, by the start of its name, with its exact time and text', async () => {
  const mine = row('laptop', 1_798_437_072_853, '鍵 \0 \ud800 <b>');
  for (const name of ['a_%.é', 'ab', 'A_%']) await write(name, mine);
  expect(await read('a_%')).toEqual([{ name: 'a_%.é', ...mine }]);
  await startSession(await site.newUser());
  expect(await read()).toEqual([]);
});

test('bad input is refused without making a guest', async () => {
  site.cookies.clear();
  expect(await write('a\0', row('w', 1, 'a'))).toBe('bad-input');
  for (const bad of [{ value: '{' }, { value: '['.repeat(99) + ']'.repeat(99) }, { at: 1e18 }, { writer: 'a b' }])
    expect(await write('a', { ...row('w', 1, 'a'), ...bad })).toBe('bad-input');
  expect(await write('a', row('w', 1, 'a'.repeat(maxDraftLength)))).toBe('too-long');
  expect((await get('\0')).status).toBe(400);
  expect(await read()).toEqual([]);
  expect(site.cookies.size).toBe(0);
});

test.each([
  ['number', maxDrafts.count, 'a'],
  ['length', 20, 'a'.repeat(maxDrafts.characters / 20 - 2)],
])(
  'at the limit of their %s, no draft is deleted for a new one, and each can still change',
  async (_, length, text) => {
    expect(await write('old', ...Array.from({ length }, (_, at) => row(`w${at}`, 1, text)))).toBe('saved');
    expect(await write('new', row('w', 1, 'b'))).toBe('drafts-full');
    expect(await write('old', row('next', 2, text), row('w0', 1, null))).toBe('saved');
    expect(await texts()).toHaveLength(length);
    await write('old', row('w1', 1, null));
    expect(await write('new', row('w', 1, 'b'))).toBe('saved');
  },
);

test('only the newest tombstones are kept', { tags: 'slow' }, async () => {
  await write('kept', row('w', 0, 'a'));
  for (let at = 1; at <= 5; at += 1)
    await write(`sent.${at}`, ...Array.from({ length: 500 }, (_, writer) => row(`w${writer}`, at, null)));
  await write('kept', row('v', 0, 'b'));
  expect(await read('sent.')).toHaveLength(maxDrafts.tombstones);
  expect(await read('sent.1')).toEqual([]);
  expect(await texts()).toEqual(['b', 'a']);
});

test('drafts, places and tombstones go with their owner', async () => {
  await write('answer', row('w', 1, 'a'), row('v', 1, null));
  await write('place.sql', row('latest', 1, 'a'));
  expect(await site.db.draft.count({ where: { userId } })).toBe(3);
  await eraseUser(userId);
  expect(await site.db.draft.count({ where: { userId } })).toBe(0);
});

test('an import names the drafts that it leaves out, in its preview too', { tags: 'slow' }, async () => {
  await write('answer', row('u', 1, 'sent'), row('v', 1, 'fits'), row('w', 1, 'one too many'));
  const file = await fileOf(userId);
  const other = await site.newUser();
  await startSession(other);
  await write('answer', row('u', 1, null));
  await write('own', ...Array.from({ length: maxDrafts.count - 1 }, (_, at) => row(`w${at}`, 1, 'a')));
  for (const isWriting of [false, true]) {
    expect((await importHere(other, file, { write: isWriting })).omitted).toEqual([
      { why: 'Draft that you have since changed, sent or deleted', count: 1, names: ['sent'] },
      { why: 'Over the limit for drafts', count: 1, names: ['one too many'] },
    ]);
  }
  expect(await texts('answer')).toEqual(['fits']);
});
