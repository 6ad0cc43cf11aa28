import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { givingWayAfter } from './give-way.ts';

test('many short pieces of work in a row let other work in', async () => {
  await nextTurn();
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const otherRanAt = nextTurn().then(() => now);
  while (now < 100) await givingWayAfter(async () => now++);
  expect(await otherRanAt).toBeLessThan(50);
});
