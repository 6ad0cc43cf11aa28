import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { emptyStorage } from '../browser.fixture.ts';
import { minPauseMs } from './on-return.ts';

const server = { marks: { work: 'a', drafts: 'a' }, isUp: true, questions: 0 };
let tab: typeof import('./on-change.ts');

beforeEach(async () => {
  for (const name of ['window', 'document']) vi.stubGlobal(name, new EventTarget());
  emptyStorage();
  Object.assign(server, { marks: { work: 'a', drafts: 'a' }, isUp: true, questions: 0 });
  vi.stubGlobal('fetch', async () => {
    server.questions += 1;
    return { ok: server.isUp, json: async () => ({ now: Date.now(), changes: server.marks }) };
  });
  vi.resetModules();
  tab = await import('./on-change.ts');
});
afterEach(() => vi.resetModules());

/** Two parts of a page that has just been loaded. Returns how often each has fetched. */
function openPage(): () => number[] {
  tab.noteChanges(server.marks);
  const parts = (['work', 'drafts'] as const).map((topic) => {
    const fetchAgain = vi.fn(async () => server.isUp);
    tab.onChange(fetchAgain, { topic, isCurrent: true });
    return fetchAgain;
  });
  return () => parts.map(({ mock }) => mock.calls.length);
}

async function comeBack(type = 'pointermove', pauseMs = minPauseMs): Promise<void> {
  vi.advanceTimersByTime(pauseMs);
  window.dispatchEvent(new Event(type));
  await vi.advanceTimersByTimeAsync(1);
}

test('a return asks one question, and only the parts whose topic has changed fetch again', async () => {
  const fetches = openPage();
  await comeBack();
  expect([server.questions, fetches()]).toEqual([1, [0, 0]]);
  server.marks = { work: 'a', drafts: 'b' };
  await comeBack();
  expect(fetches()).toEqual([0, 1]);
  server.marks = { work: 'b', drafts: 'b' };
  await comeBack();
  await comeBack();
  expect([server.questions, fetches()]).toEqual([4, [1, 2]]);
});

test('a save’s reply lets the page catch up, and a touch soon after it asks nothing', async () => {
  const fetches = openPage();
  tab.noteSaved({ work: 'b', drafts: 'a' });
  await vi.advanceTimersByTimeAsync(1);
  expect(fetches()).toEqual([1, 1]);
  await comeBack();
  expect([server.questions, fetches()]).toEqual([0, [1, 1]]);
  await comeBack('pointermove', tab.restAfterSaveMs);
  expect(server.questions).toBe(1);
});

test('a change of window, entering a field and a key in it ask also just after a save', async () => {
  openPage();
  tab.noteSaved(server.marks);
  await comeBack('focus');
  await comeBack('pointermove');
  Object.assign(document, { activeElement: { nodeName: 'TEXTAREA' } });
  await comeBack('focusin', 0);
  expect(server.questions).toBe(2);
  await comeBack('keydown');
  expect(server.questions).toBe(3);
});

test('after a failure the parts fetch once more, although the marks are the same', async () => {
  const fetches = openPage();
  server.isUp = false;
  await comeBack();
  server.isUp = true;
  await comeBack('online');
  await comeBack();
  expect(fetches()).toEqual([2, 2]);
});

test('the parts fetch once after a new start of the server, and not for its older processes', async () => {
  const fetches = openPage();
  const loadedAt = Date.now();
  for (const afterMs of [-2, -1, 1, -2, 1]) {
    server.marks = { ...server.marks, startedAt: loadedAt + afterMs };
    await comeBack();
  }
  expect(fetches()).toEqual([1, 1]);
});

test('a page that had no marks when it was loaded takes its first ones for a change', async () => {
  const fetchAgain = vi.fn(async () => true);
  tab.onChange(fetchAgain, { isCurrent: true });
  await comeBack();
  expect(fetchAgain).toHaveBeenCalledOnce();
});
