import { expect, onTestFinished, test, vi } from 'vitest';
import { step } from './steps.mjs';

test('a long step shows that it is alive, says that it happens once, and then is not repeated', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  let isDone = false;
  async function work() {
    vi.advanceTimersByTime(25_000);
    isDone = true;
  }
  for (const _ of ['first start', 'second start']) await step('Testing', () => isDone, work);
  vi.advanceTimersByTime(60_000);
  expect(log.mock.calls.flat()).toEqual([
    'Testing…',
    'Testing: 10 s so far. This happens only once, until you update or edit Fencepost.',
    'Testing: 20 s so far.',
    'Testing: done in 25 s',
  ]);
});
