import { expect, test } from 'vitest';
import { learnersPage, topicPages } from './manual.ts';

test('the learners’ page is short, and leads to every other page', () => {
  const { body } = learnersPage();
  expect(body.split(/\s+/).length).toBeLessThan(500);
  expect(topicPages().filter(({ slug }) => !body.includes(`(/manual/${slug})`))).toEqual([]);
});
