// The levels that belong to a lesson, as its page lists them. This file never searches: the server renders a lesson
// again when a new reader saves something, and a search would delay all other requests.
import { breakLevels, repairLevels } from '#content/levels/index.ts';
import type { ListedLevel } from '#lib/levels/level.ts';

export function levelsOfLesson(slug: string): readonly ListedLevel[] {
  return [
    ...breakLevels
      .filter(({ lesson }) => lesson === slug)
      .map((level) => ({
        id: level.id,
        title: `Break it: ${level.title}`,
        goal: level.goal,
        href: `/demos/break/${level.id}`,
      })),
    ...repairLevels
      .filter(({ lesson }) => lesson === slug)
      .map((level) => ({
        id: level.id,
        title: `Fix it: ${level.title}`,
        goal: level.story,
        href: `/demos/fix/${level.id}`,
      })),
  ];
}
