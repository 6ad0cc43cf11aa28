import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { ownCardId } from '#lib/node/server/cards/cards.ts';
import { storeText } from '#lib/node/server/cards/texts.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { GET, POST } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

const address = 'http://localhost/api/notes?about=lesson:fencing';
const read = async (): Promise<{ viewerId: string; text: string }> => (await GET(new Request(address))).json();
async function write(text: string, seen: string[], more: object = {}): Promise<{ kind: string; text?: string }> {
  const body = JSON.stringify({ viewerId: visitorId, about: 'lesson:fencing', text, seen, ...more });
  return (await POST(new Request(address, { method: 'POST', body }))).json();
}

test('notes from two devices are joined once, and an emptied note is deleted', async () => {
  await write('laptop', ['']);
  for (const _ of [1, 2]) expect((await write('phone', [''])).text).toBe('laptop\n\nphone');
  expect((await write('tablet', ['phone'])).text).toBe('laptop\n\ntablet');
  await write('', [(await read()).text]);
  expect(await site.db.note.count()).toBe(0);
});

test('a note belongs to its writer alone', async () => {
  await write('mine', []);
  const { viewerId } = await read();
  await startSession(await site.newUser());
  expect(await write('late', [], { viewerId })).toEqual({ kind: 'somebody-else' });
  expect((await read()).text).toBe('');
});

test('a note on nothing is refused without making a guest, and so is junk; a huge note is not stored', async () => {
  for (const about of ['lesson:nowhere', 'card:own_1', 'fencing']) {
    expect(await write('x', [], { about })).toEqual({ kind: 'no-such-subject' });
  }
  expect((await write('x', [], { text: 1 })).kind).toBe('bad-input');
  expect(site.cookies.size).toBe(0);
  expect(await write('x'.repeat(30_001), [])).toEqual({ kind: 'too-long' });
});

test('a note that waited while its gap was taken away goes to another card of that text', async () => {
  const viewerId = await site.newUser();
  await startSession(viewerId);
  await storeText(viewerId, { guid: 'g', front: 'Q', back: 'A', tags: [], lesson: null, changedAt: null }, Date.now());
  const send = (guid: string) => write('Waited', [''], { viewerId, about: `card:${ownCardId(guid, 2)}` });
  expect([await send('g'), await send('other')]).toMatchObject([{ kind: 'saved' }, { kind: 'no-such-subject' }]);
  expect(await findNotes(viewerId)).toEqual({ [`card:${ownCardId('g', 0)}`]: 'Waited' });
});
