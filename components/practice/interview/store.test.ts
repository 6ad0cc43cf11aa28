import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { hearing, subject } from '#lib/practice/interview/interview.fixture.ts';
import { beginInterview } from '#lib/practice/interview/interview.ts';
import type { MoveResult, SentMove } from '#lib/practice/interview/moves.ts';
import { createStore } from './store.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const interview = beginInterview('an answer', hearing('lock-alone'));
const server = (kind: 'saved' | 'stale') => vi.fn(async (_: SentMove): Promise<MoveResult> => ({ kind, interview }));

test('presses show at once while the server is away, and reach it later in their order', async () => {
  const send = server('saved').mockRejectedValue(new Error('offline'));
  const store = createStore(subject, interview, send);
  store.press({ kind: 'correct', id: 'lock-alone', said: false });
  store.press({ kind: 'next' });
  expect(store.read().interview.stage).toBe('follow-up');
  expect(await store.say('a reply')).toMatch(/^Not saved/);
  expect(store.read()).toMatchObject({ isSaved: false, trouble: 'offline' });
  send.mockReset();
  await vi.runAllTimersAsync();
  expect(send.mock.calls.map(([{ version, move }]) => `${version} ${move.kind}`)).toEqual(['0 correct', '1 next']);
  expect(store.read()).toMatchObject({ isSaved: true, trouble: null });
});

test('a page that is behind takes the server’s state and sends nothing that was based on its own', async () => {
  const send = server('stale');
  const store = createStore(subject, interview, send);
  store.press({ kind: 'next' });
  expect(await store.say('a reply')).toMatch(/another window/);
  expect(send).toHaveBeenCalledOnce();
  expect(store.read().interview).toBe(interview);
});

test('a reply that is sent again keeps its id', async () => {
  const send = server('saved').mockRejectedValueOnce(new Error('lost'));
  const store = createStore(subject, interview, send);
  await store.say('a reply');
  expect(await store.say('a reply')).toBeNull();
  expect(send.mock.calls[1]).toEqual(send.mock.calls[0]);
});
