import { AtLevel } from '#components/lessons/at-level.tsx';
import type { ListedChapter } from '#components/progress/chapter-list.tsx';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { pathLessons } from '#lib/node/course/path.ts';

/** What the list of chapters says to every reader, in Lessons and in Progress. */
export const listedChapters = (): readonly ListedChapter[] =>
  pathLessons().map(({ slug, title, question, passages }) => ({
    id: slug,
    title,
    question,
    minutes: <AtLevel text={(depth) => `${minutesAt(passages, depth)} min`} />,
  }));
