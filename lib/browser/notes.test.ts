import { expect, test, vi } from 'vitest';
import { openTab, server } from './browser.fixture.ts';

const key = { viewerId: 'ada', about: 'lesson:fencing' };

test('typing is sent once after a pause, and outlasts the page before that', async () => {
  const tab = await openTab();
  tab.writeNote(key, 'old', 'n');
  tab.writeNote(key, 'n', 'new');
  expect((await openTab()).writtenText(key.about)).toBe('new');
  await vi.runAllTimersAsync();
  expect(server.received).toMatchObject([{ input: { text: 'new', seen: ['old'] } }]);
  expect(tab.statusOf(key.about)).toBe('saved');
});

test('a note that is too long stays in the browser until it is shortened', async () => {
  server.answer = ({ input }) => ({ kind: input.text.length > 5 ? 'too-long' : 'saved' });
  (await openTab()).writeNote(key, 'old', 'far too long');
  await vi.runAllTimersAsync();
  const later = await openTab();
  expect([later.writtenText(key.about), later.statusOf(key.about)]).toEqual(['far too long', 'too-long']);
  later.writeNote(key, 'far too long', 'short');
  await vi.runAllTimersAsync();
  expect(server.received.at(-1).input).toMatchObject({ text: 'short', seen: ['old'] });
  expect((await openTab()).writtenText(key.about)).toBeUndefined();
});
