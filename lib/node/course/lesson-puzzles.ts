// The puzzles that belong to a lesson, as its page lists them. This file never searches: the server renders a lesson
// again when a new reader saves something, and a search would delay all other requests.
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import type { ListedPuzzle } from '#lib/puzzles/puzzle.ts';

export function puzzlesOfLesson(slug: string): readonly ListedPuzzle[] {
  return [
    ...breakPuzzles
      .filter(({ lesson }) => lesson === slug)
      .map((puzzle) => ({
        id: puzzle.id,
        title: `Break it: ${puzzle.title}`,
        goal: puzzle.goal,
        href: `/demos/break/${puzzle.id}`,
      })),
    ...repairPuzzles
      .filter(({ lesson }) => lesson === slug)
      .map((puzzle) => ({
        id: puzzle.id,
        title: `Fix it: ${puzzle.title}`,
        goal: puzzle.story,
        href: `/demos/fix/${puzzle.id}`,
      })),
  ];
}
