// The lessons that every learner reads, and those in depth.
import { breakLevels } from '#content/levels/index.ts';
import { path, pathQuestions } from '#content/path.ts';
import type { NamedLevel } from '#lib/plan/types.ts';
import { allLessons, type Lesson } from './lessons.ts';
import type { Question } from './practice/questions.ts';

/** The lessons that every learner reads, in the order of the path. */
export function pathLessons(): readonly Lesson[] {
  const lessons = allLessons();
  return path.map((slug) => {
    const lesson = lessons.find((one) => one.slug === slug);
    if (!lesson) throw new Error(`content/path.ts names a lesson that there is not: ${slug}`);
    return lesson;
  });
}

/** The lessons for reference, in the order of the course. */
export function lessonsInDepth(): readonly Lesson[] {
  return allLessons().filter(({ slug }) => !path.includes(slug));
}

/** Whether every learner should answer this practice question. */
export const isOnPath = ({ id }: Question): boolean => pathQuestions.includes(id);

/** Time to read the goal, look at the run and try a few moves. */
const minutesForLevel = 4;

/** The levels that an evening can end with. */
export const namedLevels: readonly NamedLevel[] = breakLevels.map(({ id, title }) => ({
  id,
  title,
  minutes: minutesForLevel,
}));

export type Place = {
  readonly onPath: boolean;
  /** From 1. */
  readonly number: number;
  readonly of: number;
  readonly before: Lesson | undefined;
  readonly next: Lesson | undefined;
};

/** The position of a lesson among those of its kind. */
export function placeOf(slug: string): Place {
  const onPath = path.includes(slug);
  const list = onPath ? pathLessons() : lessonsInDepth();
  const at = list.findIndex((lesson) => lesson.slug === slug);
  return { onPath, number: at + 1, of: list.length, before: list[at - 1], next: list[at + 1] };
}
