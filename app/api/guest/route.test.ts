import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { newAccount } from '#lib/node/server/account/account.fixture.ts';
import { endSessions } from '#lib/node/server/account/changes.ts';
import { eraseUser } from '#lib/node/server/account/deletion.ts';
import { saveNote } from '#lib/node/server/cards/notes.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { viewer, viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { POST } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

const post = (body: unknown): Promise<Response> =>
  POST(new Request('http://localhost/api/guest', { method: 'POST', body: JSON.stringify(body) }));
const find = async (guest: object): Promise<{ kind: string; proof?: string }> => (await post(guest)).json();
const notesOf = async (userId: string): Promise<readonly string[]> =>
  (await site.db.note.findMany({ where: { userId } })).map(({ text }) => text).sort();

/** A guest with a note, whose cookie is gone. */
async function lostGuest(): Promise<{ id: string; proof: string | undefined }> {
  await saveNote({ about: 'lesson:fencing', text: 'first', seen: [''] });
  const { id } = await viewerOrGuest();
  const { proof } = await find({ id });
  site.cookies.clear();
  return { id, proof };
}

test('the proof opens its guest again, and an id opens nothing without its own proof', async () => {
  const guest = await lostGuest();
  const other = await lostGuest();
  for (const proof of [undefined, 'ü', other.proof])
    expect(await find({ id: guest.id, proof })).toEqual({ kind: 'lost' });
  expect(await viewer()).toBeNull();
  expect(await find(guest)).toEqual({ kind: 'found', proof: guest.proof });
  expect((await viewer())?.id).toBe(guest.id);
});

test('a guest who was made meanwhile joins the earlier one', async () => {
  const guest = await lostGuest();
  await saveNote({ about: 'lesson:leases', text: 'second', seen: [''] });
  await find(guest);
  expect([(await viewer())?.id, await notesOf(guest.id)]).toEqual([guest.id, ['first', 'second']]);
});

test('an account that has signed in meanwhile gets the work, and no proof', async () => {
  const guest = await lostGuest();
  const { id } = await newAccount(site);
  expect([await find(guest), await find({ id })]).toEqual([{ kind: 'signed-in' }, { kind: 'signed-in' }]);
  expect([(await viewer())?.id, await notesOf(id)]).toEqual([id, ['first']]);
});

test('an account learns that a guest without a proof was left behind, and gets none of the work', async () => {
  const guest = await lostGuest();
  const { id } = await newAccount(site);
  expect([await find({ id: guest.id }), await notesOf(id)]).toEqual([{ kind: 'left-behind' }, []]);
  await find(guest);
  expect(await find({ id: guest.id })).toEqual({ kind: 'signed-in' });
});

test.each([
  ['signed up', (id: string) => newAccount(site, id), { kind: 'signed-up' }],
  ['signed out', (userId: string) => endSessions({ userId, version: 0 }), { kind: 'lost', isSignedOut: true }],
  ['deleted their data', eraseUser, { kind: 'lost', isSignedOut: true }],
])('the proof ends once the guest has %s', async (_, end, reply) => {
  const guest = await lostGuest();
  await end(guest.id);
  site.cookies.clear();
  expect([await find(guest), site.cookies.size]).toEqual([reply, 0]);
});

test('bad input is refused', async () => {
  await lostGuest();
  const responses = [await post(null), await post({ id: 7 })];
  expect([responses.map(({ status }) => status), site.cookies.size]).toEqual([[400, 400], 0]);
});
