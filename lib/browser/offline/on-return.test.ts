import { afterEach, expect, test, vi } from 'vitest';
import { minPauseMs, onReturn } from './on-return.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** How often the listener was called after each of these pauses, which end in an event of this type. */
function countsAfter(pauses: number[], type: string): number[] {
  vi.useFakeTimers();
  for (const name of ['window', 'document']) vi.stubGlobal(name, new EventTarget());
  const listener = vi.fn();
  onReturn(listener);
  return pauses.map((pauseMs) => {
    vi.advanceTimersByTime(pauseMs);
    window.dispatchEvent(new Event(type));
    vi.advanceTimersByTime(1);
    return listener.mock.calls.length;
  });
}

test.each(['pointermove', 'pointerdown', 'wheel', 'keydown'])('only the first %s after a pause is a return', (type) => {
  expect(countsAfter([minPauseMs - 2, minPauseMs - 2, minPauseMs, 100, minPauseMs], type)).toEqual([0, 0, 1, 1, 2]);
});
