import { beforeEach, expect, test, vi } from 'vitest';
import { openTab } from './browser.fixture.ts';

const guest = { id: 'guest', guest: true };
const account = (id) => ({ id, guest: false });

beforeEach(() => localStorage.removeItem('fencepost-user'));

test('a guest’s open page works for the account that they have made in another tab', async () => {
  await (await openTab()).switchUser(guest);
  const open = await openTab();
  await (await openTab()).switchUser(account(guest.id));
  open.writeNote({ viewerId: guest.id, about: 'lesson:fencing' }, '', 'a note');
  expect(open.outbox.waiting()).toMatchObject([{ owner: guest.id }]);
});

test.each([
  ['found', guest.id, false, true],
  ['signed-in', guest.id, false, true],
  ['signed-up', guest.id, true, false],
  ['unanswered', guest.id, false, false],
  ['lost', 'visitor', true, false],
])('a guest whom the server does not name, and who is %s, keeps their work', async (kind, owner, isTold, asksAgain) => {
  const tab = await openTab();
  await tab.switchUser(guest);
  vi.stubGlobal('fetch', async (address) => ({
    ok: address === '/api/guest' && kind !== 'unanswered',
    json: async () => ({ kind }),
  }));
  tab.writeNote({ viewerId: guest.id, about: 'lesson:fencing' }, '', 'a note');
  const askAgain = vi.fn();
  await tab.followServer({ id: 'visitor', guest: true }, askAgain);
  expect(tab.outbox.waiting()).toMatchObject([{ owner }]);
  expect([localStorage.getItem('fencepost-lost-guest') !== null, askAgain.mock.calls.length > 0]).toEqual([
    isTold,
    asksAgain,
  ]);
});

test('a guest who signs in keeps their proof until the server has seen it', async () => {
  const tab = await openTab();
  localStorage.setItem('fencepost-user', JSON.stringify({ ...guest, proof: 'signed' }));
  vi.stubGlobal('fetch', async () => ({ ok: false }));
  expect(await tab.followServer(account('ada'), vi.fn())).toBe(false);
  expect(localStorage.getItem('fencepost-user')).toContain('signed');
  vi.stubGlobal('fetch', async () => Response.json({ kind: 'signed-in' }));
  expect(await tab.followServer(account('ada'), vi.fn())).toBe(true);
});

test.each([
  ['a guest’s sign-out deletes', guest, guest.id, null],
  ['an account’s sign-out deletes', account('ada'), 'ada', null],
  ['a lost cookie keeps', guest, undefined, '{}'],
  ['a former user’s sign-out keeps', { id: 'visitor', guest: true }, 'ada', '{}'],
])('%s the drafts on another device', async (_, user, signedOutId, left) => {
  const tab = await openTab();
  await tab.switchUser(user);
  localStorage.setItem('fencepost.draft.answer', '{}');
  vi.stubGlobal('fetch', async () => Response.json({ kind: 'lost', isSignedOut: Boolean(signedOutId) }));
  await tab.followServer({ id: 'visitor', guest: true }, vi.fn(), { signedOutId });
  await vi.advanceTimersByTimeAsync(1);
  expect(tab.liveDrafts('answer')[0]?.value ?? null).toBe(left);
  expect(Object.keys(localStorage).some((key) => key.startsWith('fencepost.draft.'))).toBe(left !== null);
  expect(location.reload).toHaveBeenCalledTimes(left ? 0 : 1);
});

const visitor = { id: 'visitor', guest: true };
const newGuest = { id: 'new', guest: true };
const read = { kind: 'read', id: 'read', input: { slug: 'fencing' } };
const waitingIn = (tab) => new Set(tab.outbox.waiting().map(({ kind, owner }) => `${kind} ${owner}`));

/** A guest's tab with a draft that waits. Only these addresses answer. */
async function guestTab(replies) {
  vi.stubGlobal('fetch', async (address) => ({ ok: address in replies, json: async () => replies[address] }));
  const tab = await openTab();
  await tab.switchUser(guest);
  tab.saveDraftRows('answer', [{ writer: 'tab', at: 1, value: '{"text":"typed"}' }]);
  return tab;
}

test('a merged guest’s browser follows, also with what an open page writes two merges later', async () => {
  const tab = await guestTab({ '/api/guest': { kind: 'found', next: { id: 'second', proof: 'device.signed' } } });
  expect(await tab.followServer({ id: 'second', guest: true }, vi.fn())).toBe(true);
  expect(localStorage.getItem('fencepost-user')).toContain('device.signed');
  await tab.switchUser(newGuest);
  tab.outbox.push(read, { owner: guest.id });
  const later = await openTab();
  await later.switchUser(newGuest);
  expect(waitingIn(later)).toEqual(new Set(['draft new', 'read new']));
});

test.each([
  [undefined, false, ['draft ada', 'read ada']],
  [guest.id, false, ['draft ada', 'read ada']],
  [guest.id, true, ['read ada']],
])(
  'work of a guest who is now in an account waits for it alone (signed out: %s, deleted: %s)',
  async (signedOutId, isDeleted, left) => {
    const tab = await guestTab({ '/api/guest': { kind: 'signed-up', next: { id: 'ada' } } });
    tab.outbox.push(read, { owner: guest.id });
    await tab.followServer(visitor, vi.fn());
    await (await openTab()).followServer(visitor, vi.fn(), { signedOutId, isDeleted });
    for (const stranger of [newGuest, account('bob')]) {
      await (await openTab()).switchUser(stranger);
      const later = await openTab();
      expect([later.outbox.waiting(), later.liveDrafts('')]).toEqual([[], []]);
    }
    await (await openTab()).switchUser(account('ada'));
    expect(waitingIn(await openTab())).toEqual(new Set(left));
  },
);

test('a guest who was made after a deletion gets no draft', async () => {
  const tab = await guestTab({ '/api/guest': { kind: 'lost', isSignedOut: true } });
  await tab.followServer(newGuest, vi.fn());
  expect(JSON.stringify([localStorage, tab.outbox.waiting()])).not.toContain('typed');
});

test('signing out warns first of work that could not be sent', async () => {
  const tab = await guestTab({ '/api/guest': { kind: 'found' }, '/api/sign-out': { kind: 'signed-out' } });
  const { signOut } = await import('./account/sign-out.ts');
  expect([await signOut('here', true, []), tab.liveDrafts('').length]).toEqual(['unsent', 1]);
  expect(await signOut('here', true, ['unsent'])).toBeNull();
  expect(JSON.stringify(localStorage)).not.toContain('typed');
});

test('a visitor’s drafts go to the guest that their code makes', async () => {
  await (await guestTab({ '/api/phone': { user: newGuest } })).forgetSignedOut();
  const tab = await openTab();
  tab.saveDraftRows('place.fencing', [{ writer: 'tab', at: 1, value: '{"offset":2}' }]);
  await (await import('./account/phone.ts')).fetchOffer(true);
  expect(waitingIn(tab)).toEqual(new Set(['draft new']));
});

test.each([false, true])(
  'an account’s unsent draft outlasts a sign-out elsewhere, unless deleted: %s',
  async (isDeleted) => {
    const tab = await guestTab({});
    await tab.switchUser(account('ada'));
    await tab.followServer(visitor, vi.fn(), { signedOutId: 'ada', isDeleted });
    expect(tab.liveDrafts('')).toEqual([]);
    expect(JSON.stringify(localStorage).includes('typed')).toBe(!isDeleted);
  },
);

test('signing out warns of a draft that the server had no room for', async () => {
  await guestTab({
    '/api/guest': { kind: 'found' },
    '/api/reviews': { answers: [{ kind: 'drafts-full' }] },
    '/api/drafts?from=': { viewerId: guest.id, drafts: [] },
  });
  const { signOut } = await import('./account/sign-out.ts');
  expect(await signOut('here', true, [])).toBe('unsent');
});
