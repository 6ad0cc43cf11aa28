import { expect, test } from 'vitest';
import { readingPlaceOf, screenAt } from './reading-place.ts';

const passages = ['intro', 'intro', 'two', 'fold', 'two', 'three'];

test('the place of each screen leads back to it', () => {
  for (const at of passages.keys()) expect(screenAt(passages, readingPlaceOf(passages, at))).toBe(at);
});

test('a place outlasts changes to the lesson, and an older release’s place leads to its heading', () => {
  expect(screenAt(passages.slice(1), readingPlaceOf(passages, 4))).toBe(3);
  expect(screenAt(passages, { heading: 'two' })).toBe(2);
  expect(screenAt(passages, { heading: 'two', offset: 9 })).toBe(4);
  expect(screenAt(passages, { heading: 'gone', offset: 1 })).toBe(0);
});

test('a place in a section that has left leads to the text that followed it', () => {
  const shown = ['intro', 'cron-jobs-the-job-that-ran-twice', 'how-to-say-it-in-the-interview'];
  expect(screenAt(shown, { heading: 'the-six-cases', offset: 1 })).toBe(1);
  expect(screenAt(shown, { heading: 'design-your-own-lock-service', offset: 3 })).toBe(2);
});
