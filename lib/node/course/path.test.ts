import { expect, test } from 'vitest';
import { allLessons } from './lessons.ts';
import { lessonsInDepth, pathLessons, placeOf } from './path.ts';

test('the path has 11 or 12 lessons, none twice, and every other lesson is in depth', () => {
  const slugs = pathLessons().map(({ slug }) => slug);
  expect([11, 12]).toContain(new Set(slugs).size);
  expect(slugs.length).toBe(new Set(slugs).size);
  const all = [...slugs, ...lessonsInDepth().map(({ slug }) => slug)];
  expect(all.toSorted()).toEqual(
    allLessons()
      .map(({ slug }) => slug)
      .toSorted(),
  );
});

test('“next” leads along the path to its end, without a lesson that is in depth', () => {
  const walked: string[] = [];
  for (let slug: string | undefined = pathLessons()[0]?.slug; slug; slug = placeOf(slug).next?.slug) walked.push(slug);
  expect(walked).toEqual(pathLessons().map(({ slug }) => slug));
  expect(placeOf('chubby')).toMatchObject({ onPath: false });
});
