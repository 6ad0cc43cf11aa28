import { beforeEach, expect, test, vi } from 'vitest';
import { openTab, server } from './browser.fixture.ts';

const visitor = { id: 'visitor', guest: true };
const guest = { id: 'guest', guest: true, proof: 'device.signed' };
const [ada, bob] = ['ada', 'bob'].map((id) => ({ id, guest: false }));
const about = 'lesson:fencing';
const setUser = (user) => localStorage.setItem('fencepost-user', JSON.stringify(user));

beforeEach(() => {
  server.isUp = false;
});

async function write(words: string): Promise<void> {
  const tab = await openTab();
  tab.saveDraftRows('answer', [{ writer: 'tab', at: 1, value: JSON.stringify(words) }]);
  tab.writeNote({ viewerId: 'visitor', about }, '', words);
}

async function shown(): Promise<unknown[]> {
  const tab = await openTab();
  return [tab.readDraft('answer'), tab.writtenText(about) ?? null];
}

const follow = async (user, me = {}) => (await openTab()).followServer(user, vi.fn(), me);

const waysOut = {
  'signs out': async () => (await openTab()).forgetSignedOut(),
  'is deleted': async () => (await openTab()).forgetDeleted(),
  'loses its session': () => follow(visitor),
  'is signed out elsewhere': () => follow(visitor, { signedOutId: bob.id }),
};

test.each([guest, visitor].flatMap((user) => Object.keys(waysOut).map((way) => [user.id, way, user])))(
  'a declined %s has the browser and their unsent words back when the account %s',
  async (_, way, user) => {
    setUser(user);
    await write('the guest’s');
    await follow(bob, { hasDeclinedGuest: true });
    expect(await shown()).toEqual([null, null]);
    await write('Bob’s');
    await waysOut[way]();
    expect(await shown()).toEqual(['the guest’s', 'the guest’s']);
    expect(JSON.parse(localStorage.getItem('fencepost-user')) ?? visitor).toMatchObject(user);
    expect(JSON.stringify(localStorage).includes('Bob’s')).toBe(way !== 'is deleted');
  },
);

test('a guest who gets the browser back has their cookie before any tab loads again, and then loads once', async () => {
  setUser(guest);
  await follow(bob, { hasDeclinedGuest: true });
  await vi.runOnlyPendingTimersAsync();
  const leaving = await openTab();
  const other = await openTab();
  vi.mocked(location.reload).mockClear();
  const found = Promise.withResolvers();
  vi.stubGlobal('fetch', async () => ({ ok: true, json: () => found.promise }));
  const left = leaving.forgetSignedOut();
  other.reloadIfOutdated();
  await vi.advanceTimersByTimeAsync(500);
  expect([document.body.hidden, vi.mocked(location.reload).mock.calls]).toEqual([true, []]);
  const openedMeanwhile = await openTab();
  expect(openedMeanwhile.isTabOutdated()).toBe(false);
  found.resolve({ kind: 'found', proof: guest.proof });
  await left;
  expect(openedMeanwhile.isTabOutdated()).toBe(true);
  // As at the storage's event.
  other.reloadIfOutdated();
  await vi.advanceTimersByTimeAsync(100);
  await follow({ id: guest.id, guest: true });
  await vi.advanceTimersByTimeAsync(100);
  expect(location.reload).toHaveBeenCalledTimes(2);
});

test('an account’s unsent words outlast its sign-out and the next person’s, and are sent for it alone', async () => {
  await write('Ada’s');
  for (const next of [bob, ada]) {
    await waysOut['signs out']();
    await follow(next);
  }
  const { outbox } = await openTab();
  expect(outbox.waiting().map(({ kind, owner }) => `${kind} ${owner}`)).toEqual(['draft ada', 'note ada']);
});

test('a note that was too long is hidden from the next person, and is back for its owner', async () => {
  Object.assign(server, { isUp: true, answer: () => ({ kind: 'too-long' }) });
  (await openTab()).writeNote({ viewerId: ada.id, about }, '', 'far too long');
  await vi.runAllTimersAsync();
  await follow(bob);
  expect(await shown()).toEqual([null, null]);
  await follow(ada);
  expect(await shown()).toEqual([null, 'far too long']);
});

test('a slow reply to an old tab does not bring its user back', async () => {
  const old = await openTab();
  await waysOut['signs out']();
  expect(await old.followServer(ada, vi.fn())).toBe(false);
  expect(localStorage.getItem('fencepost-user')).toBeNull();
});

test('a browser that stores nothing does not reload for a declined guest', async () => {
  vi.stubGlobal('localStorage', undefined);
  expect(await follow(bob, { hasDeclinedGuest: true })).toBe(true);
  await vi.runAllTimersAsync();
  expect(location.reload).not.toHaveBeenCalled();
});

async function useCode(reply): Promise<void> {
  await openTab();
  vi.stubGlobal('fetch', async () => Response.json({ kind: 'carried', ...reply }));
  await (await import('./account/phone.ts')).redeemCode('code', false);
}

const personal = ['fencepost.voice-consent', 'fencepost-depth', 'fencepost-setting-of-a-later-release'];
const lasting = ['fencepost-theme', 'another-site', 'fenceposts'];

async function keysAfter(change: () => Promise<unknown>): Promise<string[]> {
  for (const key of [...personal, ...lasting]) localStorage.setItem(key, 'allowed');
  await change();
  return [...personal, ...lasting].filter((key) => localStorage.getItem(key));
}

test.each([
  ...Object.entries(waysOut).map(([way, change]) => [`an account ${way}`, bob, change]),
  ['another account signs in', bob, () => follow(ada)],
  ['an account declines the guest', guest, () => follow(bob, { hasDeclinedGuest: true })],
  ['an account follows a visitor, who has no progress to ask about', visitor, () => follow(bob)],
  ['a code opens a guest', visitor, () => useCode(guest)],
])('consent and every unlisted setting end when %s', async (_, user, change) => {
  setUser(user);
  expect(await keysAfter(change)).toEqual(lasting);
});

test.each([
  ['a visitor becomes a guest', visitor, guest],
  ['a guest signs up', guest, { id: guest.id, guest: false }],
  ['a guest adds their progress to their account', guest, ada],
])('the settings stay when %s', async (_, user, next) => {
  setUser(user);
  expect(await keysAfter(async () => (await openTab()).switchUser(next))).toEqual([...personal, ...lasting]);
});

test.each([
  ['fencepost-outbox-ada', [{ kind: 'grade', reviewId: 'unsent-work', cardId: 'card' }]],
  ['fencepost.note.ada', { viewerId: 'ada', about, text: 'unsent-work' }],
  ['fencepost-tonight', { unsent: [{ date: 'unsent-work' }] }],
  ['fencepost.draft.cron', { text: 'unsent-work' }],
  ['fencepost.draft.code.draft.sale', { source: 'unsent-work', at: 1 }],
])('what an earlier release left under %s waits for its owner after a sign-out', async (key, value) => {
  localStorage.setItem(key, JSON.stringify(value));
  await waysOut['signs out']();
  expect((await openTab()).outbox.waiting()).toEqual([]);
  await follow(ada);
  expect(JSON.stringify((await openTab()).outbox.waiting())).toContain('unsent-work');
});
