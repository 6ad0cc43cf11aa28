import { expect, test, vi } from 'vitest';
import { openTab } from '../browser.fixture.ts';

test.each([
  ['is deleted', 'card.new.', { viewerId: 'ada', text: null }],
  ['is still there', 'card.own_1', { viewerId: 'ada', text: {} }],
  ['is unknown to another user', 'card.own_1', { viewerId: 'bob', text: null }],
  ['cannot be fetched', 'card.own_1', null],
])('the unsaved edit of a card that %s ends up as %s', async (_, name, reply) => {
  const tab = await openTab();
  const { recoverEdits } = await import('./cards.ts');
  const value = '{"front":"mine"}';
  tab.saveDraftRows('card.own_1', [{ writer: 'w', at: 1, value }]);
  vi.stubGlobal('fetch', async () => ({ ok: reply !== null, json: async () => ({ ...reply, drafts: [] }) }));
  await recoverEdits();
  expect(tab.liveDrafts('')).toMatchObject([{ name, value }]);
});
