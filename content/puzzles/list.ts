// The one list of puzzles: break it, fix it and find the bug. It never searches: the server renders a lesson again when
// a new reader saves something, and a search would delay all other requests.
import type { ListedPuzzle, PuzzlePlace } from '#lib/puzzles/listed.ts';
import { exerciseById } from './exercises.ts';
import { breakPuzzleById, repairPuzzleById } from './index.ts';
import { puzzleOrder } from './order.ts';

function listed(id: string, index: number): ListedPuzzle {
  const place = { id, number: index + 1 };
  const toBreak = breakPuzzleById(id);
  if (toBreak) return { ...place, kind: 'break', title: toBreak.title, goal: toBreak.goal, href: `/demos/break/${id}` };
  const toFix = repairPuzzleById(id);
  if (toFix) return { ...place, kind: 'fix', title: toFix.title, goal: toFix.goal, href: `/demos/fix/${id}` };
  const code = exerciseById(id);
  if (code) return { ...place, kind: 'bug', title: code.title, goal: code.task, href: `/practice/code/${id}` };
  throw new Error(`there is no puzzle '${id}'`);
}

export const allPuzzles: readonly ListedPuzzle[] = puzzleOrder.map(listed);

export function puzzlePlaceOf(id: string): PuzzlePlace {
  const { kind, number } = listed(id, puzzleOrder.indexOf(id));
  return { kind, id, number, of: allPuzzles.length, nextHref: allPuzzles[number]?.href ?? null };
}
