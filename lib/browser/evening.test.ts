import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ShownEvening, ShownStep } from '#lib/plan/shown.ts';
import { type EndedStep, endCurrentStep, enterSession, leaveSession, sendStepsBy, takeOver } from './evening.ts';
import { TONIGHT_KEY } from './storage/evening-script.ts';

const storage = new Map<string, string>();
const step = (id: string): ShownStep => ({
  ...{ kind: 'lesson', id, title: id, name: id, about: '', href: `/lessons/${id}`, until: null },
  ...{ minutes: 10, isLearnt: false, state: 'open', done: 0 },
});
const evening = (): ShownEvening => ({
  date: '2026-12-18',
  ends: Date.now() + 3_600_000,
  steps: [step('one'), step('two')],
});
const kept = () =>
  JSON.parse(storage.get(TONIGHT_KEY) ?? 'null') as { evening: ShownEvening; unsent: EndedStep[] } | null;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: (key: string, value: string) => void storage.set(key, value),
    removeItem: (key: string) => void storage.delete(key),
  });
});
afterEach(async () => {
  sendStepsBy(async () => ({ kind: 'saved' }));
  await vi.runAllTimersAsync();
  leaveSession();
  await vi.runAllTimersAsync();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test('a step ends at once, even offline, and is sent when the server answers', async () => {
  const sent: EndedStep[] = [];
  let isThere = false;
  sendStepsBy(async (ended) => {
    if (!isThere) throw new Error('no answer');
    sent.push(ended);
    return { kind: 'saved' };
  });
  enterSession(evening());
  expect(await endCurrentStep('done')).toBe('/lessons/two');
  await vi.advanceTimersByTimeAsync(20_000);
  expect(kept()?.unsent).toEqual([{ date: '2026-12-18', at: 0, outcome: 'done' }]);
  isThere = true;
  await vi.advanceTimersByTimeAsync(20_000);
  expect(sent).toEqual([{ date: '2026-12-18', at: 0, outcome: 'done' }]);
  expect(kept()?.unsent).toEqual([]);
});

test('the last step leads to the home page, once the server has been told', async () => {
  const order: string[] = [];
  sendStepsBy(async ({ at }) => {
    order.push(`saved ${at}`);
    return { kind: 'saved' };
  });
  enterSession(evening());
  await endCurrentStep('done');
  expect(await endCurrentStep('moved')).toBeNull();
  order.push('home');
  expect(order).toEqual(['saved 0', 'saved 1', 'home']);
});

test('the store takes the state of a device that is further, but keeps unsent steps', async () => {
  const further = evening();
  const ahead = { ...further, steps: [{ ...further.steps[0]!, state: 'done', done: 1 } as const, further.steps[1]!] };
  enterSession(evening());
  takeOver(ahead);
  expect(kept()?.evening.steps.map(({ state }) => state)).toEqual(['done', 'open']);
  sendStepsBy(() => Promise.reject(new Error('no answer')));
  void endCurrentStep('done');
  takeOver(ahead);
  expect(kept()?.evening.steps.map(({ state }) => state)).toEqual(['done', 'done']);
  takeOver(null);
  expect(kept()).not.toBeNull();
});
