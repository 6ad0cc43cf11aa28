import { expect, test } from 'vitest';
import { extras, mainLessons, placement } from '#content/path.ts';
import { cardById } from './cards.ts';
import { allLessons } from './lessons.ts';
import { dealtOf, lessonsInDepth, pathLessons, pathPlaceOf } from './path.ts';
import { allIdeas } from './practice/ideas.ts';

test('the path has twelve chapters, none twice, and every other lesson is reference', () => {
  const slugs = pathLessons().map(({ slug }) => slug);
  expect(slugs.length).toBe(12);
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
  for (let slug: string | undefined = pathLessons()[0]?.slug; slug; slug = pathPlaceOf(slug).next?.slug)
    walked.push(slug);
  expect(walked).toEqual(pathLessons().map(({ slug }) => slug));
  expect(pathPlaceOf('etcd')).toMatchObject({ onPath: false });
});

test('no extra is dealt with a chapter or comes twice', () => {
  const names = [
    ...mainLessons.flatMap(dealtOf),
    ...extras.flatMap((one) => one.sections?.map((anchor) => `${one.lesson}#${anchor}`) ?? JSON.stringify(one)),
  ];
  expect(names).toEqual([...new Set(names)]);
});

test('the placement test names quizzes and ideas that exist, and cards that the chapters ask', () => {
  const onPages = allLessons().flatMap(({ quizzes }) => quizzes.map(({ id }) => id));
  expect(placement.filter(({ quiz }) => !onPages.includes(quiz))).toEqual([]);
  expect(allIdeas().map(({ id }) => id)).toEqual(expect.arrayContaining(placement.flatMap((one) => one.ideas)));
  const isAsked = (card) => card?.core && mainLessons.includes(card.lesson);
  expect(placement.flatMap(({ cards }) => cards).filter((id) => !isAsked(cardById(id)))).toEqual([]);
});
