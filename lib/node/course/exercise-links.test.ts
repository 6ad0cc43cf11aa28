import { expect, test } from 'vitest';
import { allExercises } from '#content/puzzles/exercises.ts';
import { cardById } from './cards.ts';
import { lessonBySlug } from './lessons.ts';

test.each(allExercises)('the exercise $id names a passage and a card that exist', ({ lesson, review }) => {
  const [slug = '', anchor] = lesson.split('#');
  expect(lessonBySlug(slug)?.headings.map((heading) => heading.anchor)).toContain(anchor);
  if (review) expect(cardById(review.card)?.id).toBe(review.card);
});
