import type { Names } from '#lib/plan/posts.ts';
import { pathLessons } from './path.ts';
import { allQuestions } from './practice/questions.ts';

/** Titles of all lessons, questions and levels that can be part of an evening. */
export function namesOfCourse(): Names {
  const lessons = pathLessons().map(({ slug, title }) => [slug, title] as const);
  return Object.fromEntries([...lessons, ...allQuestions().map(({ id, title }) => [id, title] as const)]);
}
