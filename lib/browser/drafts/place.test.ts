import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { emptyStorage, openTab } from '../browser.fixture.ts';

const passages = Array(12).fill('intro');

async function openLesson() {
  const page = new EventTarget();
  vi.stubGlobal('document', Object.assign(page, { activeElement: page }));
  vi.stubGlobal('window', Object.assign(new EventTarget(), { localStorage }));
  await openTab();
  return { page, ...(await import('./place.ts')) };
}

test('an open lesson follows a new place, but not while the learner is typing', async () => {
  const { page, openPlace } = await openLesson();
  const followed: number[] = [];
  const stop = openPlace('sql', passages).watch((screen) => followed.push(screen));
  const other = openPlace('sql', passages);
  other.keep(1);
  page.dispatchEvent(new Event('input'));
  other.keep(2);
  vi.setSystemTime(60_000);
  other.keep(4);
  openPlace('fencing', passages).keep(3);
  other.keep(3);
  stop();
  expect(followed).toEqual([1, 4, 3]);
});

test('presses on a stale screen never move the place back, and one that has caught up does', async () => {
  const { openPlace, keptScreen } = await openLesson();
  const screens = fc.array(fc.nat(8), { minLength: 1, maxLength: 5 });
  const property = fc.property(screens, (presses) => {
    emptyStorage();
    const [laptop, phone] = [0, 1].map(() => openPlace('sql', passages));
    phone.keep(9);
    for (const screen of presses) laptop.keep(screen);
    expect(keptScreen('sql', passages)).toBe(9);
    openPlace('sql', passages).keep(0);
    expect(keptScreen('sql', passages)).toBe(0);
  });
  await fc.assert(property, { numRuns: 20 });
});

test('a press in an earlier part of a lesson leaves the place in a later one', async () => {
  const { openPlace, keptScreen } = await openLesson();
  openPlace('sql', ['locks', 'locks']).keep(1);
  openPlace('sql', passages).keep(2);
  expect([keptScreen('sql', ['locks', 'locks']), keptScreen('sql', passages)]).toEqual([1, 2]);
});

test('a page that is read to its end does not follow a stale one', async () => {
  const { openPlace } = await openLesson();
  const [laptop, phone] = [0, 1].map(() => openPlace('sql', passages));
  const follow = vi.fn();
  const stop = phone.watch(follow);
  phone.keep(9);
  phone.finish();
  laptop.keep(1);
  stop();
  expect(follow).not.toHaveBeenCalled();
});
