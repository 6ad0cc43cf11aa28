// The puzzles to break and to fix that a lesson lists at its end.
import { breakPuzzleById, repairPuzzleById } from '#content/puzzles/index.ts';
import { allPuzzles } from '#content/puzzles/list.ts';
import type { ListedPuzzle } from '#lib/puzzles/listed.ts';

export function puzzlesOfLesson(slug: string): readonly ListedPuzzle[] {
  return allPuzzles.filter(({ id }) => (breakPuzzleById(id) ?? repairPuzzleById(id))?.lesson === slug);
}
