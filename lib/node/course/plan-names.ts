import type { Names } from '#lib/plan/posts.ts';
import { allLessons } from './lessons.ts';
import { allQuestions } from './practice/questions.ts';

/** Titles of all lessons and questions that can be part of an evening. */
export function namesOfCourse(): Names {
  const lessons = allLessons().map(({ slug, title }) => [slug, title] as const);
  return Object.fromEntries([...lessons, ...allQuestions().map(({ id, title }) => [id, title] as const)]);
}
