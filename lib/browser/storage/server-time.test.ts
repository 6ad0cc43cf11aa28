// The server's time in a browser with a wrong clock.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const minute = 60_000;
const real = Date.UTC(2026, 11, 18, 20);

beforeEach(() => {
  vi.resetModules();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** A page that has just been opened, in a browser whose clock is ahead by this much. */
async function pageWith(offMs: number) {
  vi.setSystemTime(real + offMs);
  return import('./server-time.ts');
}

test.each([-365 * 24 * 60, -60, -0.75, 0, 5, 2 * 24 * 60])(
  'a clock that is %d minutes off does not matter, before and after the server has said its time',
  async (minutes) => {
    const { noteServerTime, serverTime } = await pageWith(minutes * minute);
    // The page took a second to arrive.
    expect(serverTime(real - 1_000)).toBe(real - 1_000);
    const sentAt = Date.now();
    vi.advanceTimersByTime(400);
    noteServerTime(real + 200, sentAt, Date.now());
    expect(serverTime(real - 1_000)).toBe(real + 400);
    vi.advanceTimersByTime(10 * minute);
    expect(serverTime()).toBe(real + 400 + 10 * minute);
  },
);

test('a slow answer, or one that seems to arrive before its request because the clock was set back, is ignored', async () => {
  const { noteServerTime, serverTime } = await pageWith(0);
  noteServerTime(real, Date.now(), Date.now());
  noteServerTime(real + 60 * minute, real - minute, real);
  noteServerTime(real + 60 * minute, real, real - minute);
  expect(serverTime()).toBe(real);
});

test('it is never earlier than the page itself', async () => {
  const { noteServerTime, serverTime } = await pageWith(0);
  noteServerTime(real, Date.now(), Date.now());
  expect(serverTime(real + 5_000)).toBe(real + 5_000);
});

test('a start without a network uses the last measurement, and time does not go back with the clock', async () => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  (await pageWith(90 * minute)).noteServerTime(real, Date.now(), Date.now());
  vi.resetModules();
  expect((await pageWith(100 * minute)).serverTime()).toBe(real + 10 * minute);
  vi.resetModules();
  const { catchUpTo, serverTime } = await pageWith(-real);
  expect(serverTime()).toBe(real);
  catchUpTo(real + minute);
  vi.advanceTimersByTime(minute);
  expect(serverTime()).toBe(real + 2 * minute);
  vi.unstubAllGlobals();
});
