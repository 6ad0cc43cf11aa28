// The registry of the campaign, in playing order.
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import type { RepairPuzzle } from '#lib/puzzles/repair.ts';
import { fencing } from './fencing.ts';
import { firstLocks } from './first-locks.ts';
import { leases } from './leases.ts';
import { lockServices, redlocks } from './lock-services.ts';
import { releases } from './releases.ts';
import { repairPuzzles } from './repairs.ts';

type Chapter = { readonly title: string; readonly puzzles: readonly BreakPuzzle[] };

export const chapters: readonly Chapter[] = [
  { title: 'A lock, and a pause', puzzles: firstLocks },
  { title: 'Leases and timing', puzzles: leases },
  { title: 'Releasing the lock', puzzles: releases },
  { title: 'The lock service fails, too', puzzles: lockServices },
  { title: 'Redlock', puzzles: redlocks },
  { title: 'Protecting the resource', puzzles: fencing },
];

export const breakPuzzles: readonly BreakPuzzle[] = chapters.flatMap(({ puzzles }) => puzzles);

export { repairPuzzles };

export function breakPuzzleById(id: string): BreakPuzzle | undefined {
  return breakPuzzles.find((puzzle) => puzzle.id === id);
}

export function repairPuzzleById(id: string): RepairPuzzle | undefined {
  return repairPuzzles.find((puzzle) => puzzle.id === id);
}
