// The registry of the puzzles to break and to fix.
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import type { RepairPuzzle } from '#lib/puzzles/repair.ts';
import { fencing } from './fencing.ts';
import { firstLocks } from './first-locks.ts';
import { leases } from './leases.ts';
import { lockServices, redlocks } from './lock-services.ts';
import { puzzleOrder } from './order.ts';
import { releases } from './releases.ts';
import { repairPuzzles } from './repairs.ts';

export const breakPuzzles: readonly BreakPuzzle[] = [firstLocks, leases, releases, lockServices, redlocks, fencing]
  .flat()
  .sort((a, b) => puzzleOrder.indexOf(a.id) - puzzleOrder.indexOf(b.id));

export { repairPuzzles };

export function breakPuzzleById(id: string): BreakPuzzle | undefined {
  return breakPuzzles.find((puzzle) => puzzle.id === id);
}

export function repairPuzzleById(id: string): RepairPuzzle | undefined {
  return repairPuzzles.find((puzzle) => puzzle.id === id);
}
