import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { inBrowser, newAccount } from '#lib/node/server/account/account.fixture.ts';
import { signUp } from '#lib/node/server/account/account.ts';
import { endSessions } from '#lib/node/server/account/changes.ts';
import { eraseUser, finishDepartures } from '#lib/node/server/account/deletion.ts';
import { finishMove, mergeGuest } from '#lib/node/server/account/merge-guest.ts';
import { makePhoneCode } from '#lib/node/server/account/phone-code.ts';
import { saveNote } from '#lib/node/server/cards/notes.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { withRequest } from '#lib/node/server/request/this-request.ts';
import { viewer, viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { transact } from '#lib/node/store/database.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { beginDeparture } from '#lib/node/store/whole-user/departures.ts';
import { GET as getMe } from '../me/route.ts';
import { POST } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const post = (body: unknown, headers = {}): Promise<Response> =>
  POST(new Request('http://localhost/api/phone', { method: 'POST', headers, body: JSON.stringify(body) }));
const ask = async (body: object) => (await post({ pressId: randomUUID(), ...body })).json();
const preview = (code: string) => ask({ kind: 'preview', code });
const redeem = (code: string, more = {}) => ask({ kind: 'redeem', code, keepsPlan: false, ...more });
const notesOf = async (id: string) => Object.values(await findNotes(id)).sort();

/** A new browser, whose guest has a note on this lesson, and a plan if it has minutes. */
async function newGuest(lesson: string, minutes?: number): Promise<string> {
  site.cookies.clear();
  await saveNote({ about: `lesson:${lesson}`, text: lesson, seen: [''] });
  const { id } = await viewerOrGuest();
  if (minutes)
    await site.db.plan.create({ data: { userId: id, minutes, level: 'mid', zone: 'UTC', changedAt: new Date() } });
  return id;
}

/** Gets this browser's code, and goes on in a new browser. */
async function scan(): Promise<string> {
  const { code } = await ask({ kind: 'offer' });
  site.cookies.clear();
  return code;
}

async function expectRefused(code: string, kind: string): Promise<void> {
  const before = [await site.everything(), new Map(site.cookies)];
  expect([await preview(code), await redeem(code)]).toEqual([{ kind }, { kind }]);
  expect([await site.everything(), site.cookies]).toEqual(before);
}

test('a code opens its guest once, at the press and not before, and is not stored', { tags: 'slow' }, async () => {
  const id = await newGuest('fencing');
  const code = await scan();
  expect(await preview(code)).toEqual({ kind: 'ready', account: null, phone: 'new', plans: null });
  expect(await viewer()).toBeNull();
  expect(await redeem(code)).toEqual({ kind: 'carried', id, guest: true });
  expect((await viewer())?.id).toBe(id);
  expect(JSON.stringify([await site.db.user.findMany(), await site.db.throttle.findMany()])).not.toContain(
    code.slice(-20),
  );
  await newGuest('leases');
  await expectRefused(code, 'used');
});

test('a visitor who only loads the page gets no code, and stays a visitor', async () => {
  site.cookies.clear();
  expect([(await ask({ kind: 'offer' })).code, await viewer()]).toEqual([null, null]);
});

test('a visitor who asks for a code gets the progress of their phone', async () => {
  site.cookies.clear();
  const headers = { origin: 'http://laptop.test', host: 'laptop.test' };
  const { code } = await (await post({ kind: 'offer', guestKey: randomUUID() }, headers)).json();
  const { id } = await viewer();
  await newGuest('leases');
  await redeem(code);
  expect(await notesOf(id)).toEqual(['leases']);
});

test('of several presses at once, one gets the learner', async () => {
  await newGuest('fencing');
  const code = await scan();
  const replies = await Promise.all([code, code, code].map((one) => redeem(one)));
  expect(replies.map(({ kind }) => kind).sort()).toEqual(['carried', 'used', 'used']);
});

test('a press whose reply was lost can be repeated', async () => {
  const id = await newGuest('fencing');
  const code = await scan();
  await newGuest('leases');
  const pressId = randomUUID();
  await inBrowser(new Map(site.cookies), () => redeem(code, { pressId }));
  await redeem(code, { pressId });
  expect([(await viewer())?.id, await notesOf(id)]).toEqual([id, ['fencing', 'leases']]);
});

test.each([
  [25, 40, false, 25],
  [25, 40, true, 40],
  [undefined, 40, false, 40],
  [25, undefined, true, 25],
])(
  'work is merged, and plans of %s and %s minutes with keepsPlan %s leave %s',
  { tags: 'slow' },
  async (laptop, phone, keepsPlan, left) => {
    const id = await newGuest('fencing', laptop);
    const code = await scan();
    await newGuest('leases', phone);
    const plans = { ofCode: expect.stringContaining('25 minutes'), ofPhone: expect.stringContaining('40 minutes') };
    expect(await preview(code)).toMatchObject({ phone: 'guest', plans: laptop && phone ? plans : null });
    await redeem(code, { keepsPlan });
    expect([await notesOf(id), (await findSettings(id))?.minutes]).toEqual([['fencing', 'leases'], left]);
  },
);

test('a code of an account names it, is refused by another account, and then still works', async () => {
  const { id, email } = await newAccount(site);
  const code = await scan();
  await newAccount(site);
  await expectRefused(code, 'other-account');
  await newGuest('leases');
  expect(await preview(code)).toMatchObject({ account: email });
  await redeem(code);
  expect([(await viewer())?.email, await notesOf(id)]).toEqual([email, ['leases']]);
});

test('a learner who opens their own code loses nothing', async () => {
  const id = await newGuest('fencing', 25);
  const { code } = await ask({ kind: 'offer' });
  const before = await site.everything();
  expect(await preview(code)).toMatchObject({ phone: 'same-learner', plans: null });
  expect([(await redeem(code, { keepsPlan: true })).id, await site.everything()]).toEqual([id, before]);
});

test('a place that a page of an earlier release sends is ignored', async () => {
  const id = await newGuest('fencing');
  const place = { page: '/lessons/fencing intro', heading: 'intro', offset: 2 };
  const { code } = await ask({ kind: 'offer', place });
  expect(await redeem(code, { place })).toEqual({ kind: 'carried', id, guest: true });
});

test('a code lasts five minutes', async () => {
  await newGuest('fencing');
  const [young, old] = await Promise.all([4, 5].map((minutes) => makePhoneCode(Date.now() - minutes * 60_000)));
  site.cookies.clear();
  await expectRefused(old, 'expired');
  expect((await redeem(young)).kind).toBe('carried');
});

test('an altered code gives nothing', async () => {
  const other = await newGuest('leases');
  const id = await newGuest('fencing');
  const code = await scan();
  const altered = ['', '\0.a.b', code.slice(0, -1), `${code}.`, code.replace(id, other), code.replace('.', '.0')];
  for (const one of altered) await expectRefused(one, 'invalid');
});

test.each([
  ['signs out', (userId: string) => endSessions({ userId, version: 0 })],
  ['signs up', (id: string) => signUp(id, `${id}@example.org`, 'correct horse battery')],
  ['deletes their data', eraseUser],
])('a guest who %s ends the phone’s session and an open code', { tags: 'slow' }, async (how, end) => {
  const id = await newGuest('fencing');
  await redeem(await scan());
  const open = await makePhoneCode(Date.now() + 1);
  await end(id);
  expect(await viewer()).toBeNull();
  await expectRefused(open, 'invalid');
  expect(JSON.stringify(await site.everything()).includes(id), 'has rows').toBe(how === 'signs up');
  const { signedOutId, isDeleted } = await (await getMe(new Request('http://localhost/api/me'))).json();
  expect([signedOutId, isDeleted]).toEqual(how === 'signs up' ? [undefined, undefined] : [id, true]);
});

test('the key that made a guest does not open them after they sign out', async () => {
  site.cookies.clear();
  const request = { address: '192.0.2.1', guestKey: randomUUID() };
  const { id } = await withRequest(request, viewerOrGuest);
  await endSessions({ userId: id, version: 0 });
  expect((await withRequest(request, viewerOrGuest)).id).not.toBe(id);
});

test('two guests who scan each other’s codes at once keep all their work', async () => {
  const laptop = await newGuest('fencing');
  const phone = await newGuest('leases');
  await transact(phone, (tx) => beginDeparture(tx, laptop));
  await mergeGuest(laptop, phone);
  await finishDepartures();
  expect(await notesOf(laptop)).toEqual(['fencing', 'leases']);
});

test('the phone’s work follows a laptop that signs in during the move', async () => {
  const laptop = await newGuest('fencing');
  const phone = await newGuest('leases');
  const { id } = await newAccount(site);
  await transact(phone, (tx) => beginDeparture(tx, laptop));
  await transact(laptop, (tx) => beginDeparture(tx, id));
  await finishMove(phone, laptop);
  await finishDepartures();
  expect(await notesOf(id)).toEqual(['fencing', 'leases']);
});

test('bad input is refused', async () => {
  expect((await post({ kind: 'redeem', code: 7 })).status).toBe(400);
});
