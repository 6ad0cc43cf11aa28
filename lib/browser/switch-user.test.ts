import { expect, test, vi } from 'vitest';
import { openTab } from './browser.fixture.ts';

vi.mock('./deck-copy.ts', () => ({ forgetCopy: async () => {} }));
vi.mock('./offline/media.ts', () => ({ forgetMedia: async () => {} }));

const guest = { id: 'guest', guest: true };
const account = (id) => ({ id, guest: false });

test.each([
  ['signed in', [account('ada'), account('ada')], 'ada'],
  ['signed up, before another user signed in', [account('guest'), account('bob')], 'guest'],
])('a guest’s open page works for the right user after another tab has %s', async (_name, users, owner) => {
  const open = await openTab();
  const other = await openTab();
  for (const user of [guest, ...users]) await other.switchUser(user);
  open.writeNote({ viewerId: guest.id, about: 'lesson:fencing' }, '', 'a note');
  expect(open.outbox.waiting()).toMatchObject([{ owner }]);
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
  vi.stubGlobal('fetch', async () => Response.json({ kind: 'lost' }));
  vi.stubGlobal('location', { reload: vi.fn() });
  await tab.followServer({ id: 'visitor', guest: true }, vi.fn(), signedOutId);
  expect(tab.liveDrafts('answer')[0]?.value ?? null).toBe(left);
  expect(Object.keys(localStorage).some((key) => key.startsWith('fencepost.draft.'))).toBe(left !== null);
  expect(location.reload).toHaveBeenCalledTimes(left ? 0 : 1);
});
