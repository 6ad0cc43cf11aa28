import { expect, test, vi } from 'vitest';
import { begin, pick, play, rubric, say } from '#lib/practice/interview/interview.fixture.ts';
import { openTab, server } from './browser.fixture.ts';

const interview = begin('lock-alone');
const open = async () => (await openTab()).openInterview(rubric, interview, { questionId: 'booking', attemptId: 'a' });
const [first, second] = interview.whatIfs.map(({ gap }) => gap);
const reply = { kind: 'say', to: first, text: 'a reply' };

test('without a network a reply counts as given but unread, also after a reload, and every move arrives', async () => {
  server.isUp = false;
  const store = await open();
  expect(await store.say(reply)).toBeNull();
  store.press({ kind: 'next', to: second });
  store.press(pick('expiring-hold'));
  vi.clearAllTimers();
  const shown = { stage: 'follow-up', replies: [{ turn: { text: 'a reply' } }, { turn: null }], picks: [{}] };
  for (const one of [store, await open()]) expect(one.read()).toMatchObject({ isUnread: true, interview: shown });
  server.isUp = true;
  await (await openTab()).outbox.flush();
  expect(server.received.map(({ input }) => `${input.at} ${input.move.kind}`)).toEqual(['0 say', '1 next', '2 choose']);
});

test('a page catches up, and neither an older copy nor a failed request takes that back', async () => {
  const store = await open();
  const further = play(interview, say('phone'));
  vi.stubGlobal(
    'fetch',
    vi
      .fn()
      .mockResolvedValueOnce({ ok: true, json: () => ({ interview: further }) })
      .mockRejectedValue(new TypeError()),
  );
  await store.catchUp();
  store.receive(interview);
  await store.catchUp();
  expect(store.read()).toEqual({ interview: further, isSaved: true, isUnread: false });
});

test('a reply that says too little is refused while its field is open, and saved once the page has gone on', async () => {
  server.answer = ({ waited }) => ({ kind: waited ? 'saved' : 'too-little' });
  const store = await open();
  expect(await store.say(reply)).toMatch(/^Say what/);
  expect(store.read().interview.replies).toEqual([]);

  const quick = fetch;
  vi.stubGlobal('fetch', (...request) => new Promise((wake) => setTimeout(wake, 4000)).then(() => quick(...request)));
  const said = store.say(reply);
  await vi.advanceTimersByTimeAsync(3000);
  expect(await said).toBeNull();
  await vi.advanceTimersByTimeAsync(2000);
  expect(store.read().interview.replies).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(4000);
  expect(server.received.map(({ waited }) => waited)).toEqual([false, false, true]);
});
