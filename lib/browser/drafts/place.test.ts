import { expect, test, vi } from 'vitest';
import { openTab } from '../browser.fixture.ts';

test('an open lesson follows a new place, but not while the learner is typing', async () => {
  const page = new EventTarget();
  vi.stubGlobal('document', Object.assign(page, { activeElement: page }));
  vi.stubGlobal('window', Object.assign(new EventTarget(), { localStorage }));
  await openTab();
  const { keepPlace, watchPlace } = await import('./place.ts');
  const followed: unknown[] = [];
  const stop = watchPlace('sql', ({ offset }) => followed.push(offset));
  keepPlace('sql', { heading: 'intro', offset: 1 });
  page.dispatchEvent(new Event('input'));
  keepPlace('sql', { heading: 'intro', offset: 2 });
  vi.setSystemTime(60_000);
  keepPlace('fencing', { heading: 'intro', offset: 3 });
  keepPlace('sql', { heading: 'intro', offset: 4 });
  stop();
  expect(followed).toEqual([1, 4]);
});
