// Devices that join and leave, through the routes that a browser uses.
import { randomUUID } from 'node:crypto';
import { encode } from 'next-auth/jwt';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { inBrowser, newAccount } from '#lib/node/server/account/account.fixture.ts';
import { userOfOAuth } from '#lib/node/server/account/account.ts';
import { authOptions } from '#lib/node/server/account/auth.ts';
import { eraseUser } from '#lib/node/server/account/deletion.ts';
import { mergeGuest } from '#lib/node/server/account/merge-guest.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { withRequest } from '#lib/node/server/request/this-request.ts';
import { renewSession, session, sessionName, signatureOf, startSession } from '#lib/node/server/session/session.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { database, transact } from '#lib/node/store/database.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import { beginDeparture } from '#lib/node/store/whole-user/departures.ts';
import { dayMs } from '#lib/time.ts';
import { POST as guest } from '../guest/route.ts';
import { POST as phone } from '../phone/route.ts';
import { POST as reviews } from '../reviews/route.ts';
import { POST as signOut } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const browser = (cookies = new Map()) => ({ cookies: new Map(cookies) });

const on = (device, work) =>
  inBrowser(device.cookies, async () => {
    const result = await withRequest({ address: randomUUID() }, work);
    device.cookies = new Map(site.cookies);
    return result;
  });

const request = (body) => new Request('http://localhost/api', { method: 'POST', body: JSON.stringify(body) });
const post = (device, route, body) => on(device, async () => (await route(request(body))).json());
const userOf = async (device) => (await on(device, viewer))?.id;
const leave = async (device, seen = 'last-device') => (await post(device, signOut, { seen })).kind;
const notesOf = async (id) => Object.values(await findNotes(id)).sort();
const note = (text) => ({ kind: 'note', reviewId: randomUUID(), input: { about: `lesson:${text}`, text, seen: [''] } });
const save = (device, viewerId, lesson, guestKey?) =>
  post(device, reviews, { viewerId, guestKey, operations: [note(lesson)] });
const signUp = (id) => userOfOAuth({ provider: 'github', providerAccountId: id, name: 'Ada' }, id);

async function newGuest(lesson = 'fencing', guestKey = randomUUID()) {
  const device = browser();
  await save(device, 'visitor', lesson, guestKey);
  const id = await userOf(device);
  const { proof } = await post(device, guest, { id });
  return { ...device, id, guestKey, stored: { id, proof } };
}

async function pressFor(shownOn) {
  const { code } = await post(shownOn, phone, { kind: 'offer' });
  return { kind: 'redeem', code, pressId: randomUUID(), keepsPlan: false };
}
const scan = async (device, shownOn) => post(device, phone, await pressFor(shownOn));

/** The users that copies of a device's cookie, proof and key open. */
async function openedBy({ cookies, stored, guestKey }) {
  const byProof = browser();
  await post(byProof, guest, stored);
  return [await userOf(browser(cookies)), await userOf(byProof), (await newGuest('fencing', guestKey)).id];
}

describe('a merged guest', { tags: 'slow' }, () => {
  test.each(['01 02', '01 12', '01 20', '01 21', '01 10 02'])('leads on after the scans %s', async (scans) => {
    const devices = [await newGuest(), await newGuest('leases'), await newGuest('clocks')];
    const copies = structuredClone(devices);
    for (const [one, other] of scans.split(' ')) await scan(devices[one], devices[other]);
    const id = await userOf(devices[0]);
    for (const copy of copies) expect(await openedBy(copy)).toEqual([id, id, id]);
    await save(copies[0], copies[0].id, 'sql');
    expect(await notesOf(id)).toEqual(['clocks', 'fencing', 'leases', 'sql']);
  });

  test('leads on during the move, also with a code from before it', async () => {
    const first = await newGuest();
    const second = await newGuest('leases');
    const press = await pressFor(first);
    await transact(first.id, (tx) => beginDeparture(tx, second.id));
    await save(first, first.id, 'sql');
    expect(await notesOf(second.id)).toEqual(['fencing', 'leases', 'sql']);
    expect(await post(browser(), phone, press)).toMatchObject({ id: second.id });
    const { next } = await post(first, guest, first.stored);
    expect([next.id, (await post(browser(), guest, next)).kind]).toEqual([second.id, 'found']);
  });

  async function signIn(id) {
    const { id: userId } = await newAccount(site);
    await mergeGuest(id, userId);
    return { userId, version: 0 };
  }

  test.each([
    ['up', signUp],
    ['in', signIn],
  ])('opens nothing once the survivor signs %s, and only that account takes their work', async (_, sign) => {
    const first = await newGuest();
    const second = await newGuest('leases');
    const press = await pressFor(first);
    await mergeGuest(first.id, second.id);
    const { userId, version } = await sign(second.id);
    expect(await openedBy(first)).not.toContain(userId);
    expect(await post(browser(), phone, press)).toEqual({ kind: 'invalid' });
    const stranger = browser();
    await on(stranger, () => newAccount(site));
    for (const device of [first, stranger]) {
      expect(await post(device, guest, first.stored)).toEqual({ kind: 'signed-up', next: { id: userId } });
      expect(await save(device, first.id, 'clocks')).toEqual({ kind: 'somebody-else' });
    }
    await on(first, () => startSession(userId, version));
    await save(first, first.id, 'sql');
    expect(await notesOf(userId)).toEqual(['fencing', 'leases', 'sql']);
  });

  async function everywhere({ cookies }) {
    const { events, jwt } = authOptions(null);
    await events.signOut({ token: await jwt.decode({ token: cookies.get(sessionName()) }) });
  }

  test.each([
    ['a sign-out everywhere', everywhere],
    ['a deletion', async (device) => eraseUser(await userOf(device))],
  ])('is gone after %s, and each device learns why', async (_, end) => {
    const devices = [await newGuest(), await newGuest()];
    await mergeGuest(devices[0].id, devices[1].id);
    await end(devices[0]);
    for (const device of devices) {
      expect(await post(browser(), guest, device.stored)).toEqual({ kind: 'lost', isSignedOut: true });
      expect(await openedBy(device)).not.toContain(device.id);
      expect(JSON.stringify(await site.everything())).not.toContain(device.id);
    }
  });

  test('makes no new guest if the session ends within a batch', async () => {
    const device = await newGuest();
    const db = await database();
    const spy = vi.spyOn(db, 'transact').mockImplementationOnce(async (...args) => {
      spy.mockRestore();
      await signUp(device.id);
      return db.transact(...args);
    });
    await post(device, reviews, { viewerId: device.id, operations: [note('leases'), note('sql')] });
    expect([await userOf(device), await notesOf(device.id)]).toEqual([undefined, ['fencing', 'leases', 'sql']]);
  });
});

describe('signing out', { tags: 'slow' }, () => {
  test('ends all that this device had, also after a later merge, and nothing of another device', async () => {
    const borrowed = await newGuest();
    const laptop = await newGuest('leases');
    const third = await newGuest('clocks');
    const copy = structuredClone(borrowed);
    const used = await pressFor(laptop);
    await post(borrowed, phone, used);
    const shown = await pressFor(borrowed);
    expect(await leave(borrowed)).toBe('signed-out');
    expect(await openedBy(copy)).not.toContain(laptop.id);
    await scan(laptop, third);
    expect(await openedBy(copy)).not.toContain(third.id);
    for (const press of [used, shown]) await post(borrowed, phone, press);
    expect([await userOf(borrowed), await userOf(laptop)]).toEqual([undefined, third.id]);
    await scan(borrowed, third);
    expect([await userOf(borrowed), await userOf(copy)]).toEqual([third.id, undefined]);
  });

  test('warns a guest again if their other device has left meanwhile, and deletes nothing', async () => {
    const first = await newGuest();
    const second = await newGuest('leases');
    // This phone never shows that it got its cookie.
    await scan(browser(), first);
    expect(await leave(first, null)).toBe('last-device');
    await scan(first, second);
    expect([await leave(first, null), await leave(second, 'other-device')]).toEqual(['other-device', 'signed-out']);
    expect([await leave(first, 'other-device'), await userOf(first)]).toEqual(['last-device', second.id]);
    expect([await leave(first), await leave(first, null)]).toEqual(['signed-out', 'signed-out']);
    expect(await notesOf(second.id)).toEqual(['fencing', 'leases']);
  });

  test('of an account needs no warning, and ends a cookie that next-auth has renewed', async () => {
    const { id } = await newAccount(site);
    const here = browser(site.cookies);
    const there = browser();
    await scan(there, here);
    const { jwt, callbacks, secret } = authOptions(null);
    const token = await callbacks.jwt({ token: await jwt.decode({ token: here.cookies.get(sessionName()) }) });
    const renewed = browser([[sessionName(), await encode({ token, secret })]]);
    expect(await leave(here, null)).toBe('signed-out');
    expect([await userOf(renewed), await userOf(there)]).toEqual([undefined, id]);
  });

  test('ends the cookie of a guest who was made while the first cookie was lost', async () => {
    const lost = await newGuest();
    const meanwhile = await newGuest('leases');
    const device = browser(meanwhile.cookies);
    await post(device, guest, lost.stored);
    expect(await leave(device, null)).toBe('last-device');
    await leave(device);
    for (const copy of [lost, meanwhile]) expect(await openedBy(copy)).not.toContain(lost.id);
  });

  test('ends a cookie and the proof of an earlier release, and leaves another device of that release', async () => {
    const { id, guestKey } = await newGuest();
    const { secret } = authOptions(null);
    const oldBrowser = async () => browser([[sessionName(), await encode({ token: { sub: id }, secret })]]);
    const here = await oldBrowser();
    const there = await oldBrowser();
    const copy = { ...here, guestKey, stored: { id, proof: signatureOf(`guest ${id}`) } };
    expect(await openedBy(copy)).toEqual([id, id, id]);
    await on(here, async () => renewSession(await session(), Date.now() + 2 * dayMs));
    await leave(here);
    expect(await openedBy(copy)).not.toContain(id);
    const { proof } = await post(there, guest, copy.stored);
    expect((await post(browser(), guest, { id, proof })).kind).toBe('found');
  });
});

test('bad input is refused', async () => {
  expect((await signOut(request({}))).status).toBe(400);
});
