// Saves the puzzles that a learner wins. The server does not trust the page: it replays a break, and runs its own
// search for a claim or a repair.
import 'server-only';
import * as z from 'zod';
import { breakPuzzleById, repairPuzzleById } from '#content/puzzles/index.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveWin } from '#lib/node/store/puzzle-results.ts';
import { maxSteps, movesToBreak } from '#lib/puzzles/judgement.ts';
import { arePicks } from '#lib/puzzles/repair.ts';
import { costOf } from '#lib/puzzles/repair-judgement.ts';
import { action } from '../session/action.ts';
import { isRepaired, isUnbreakable } from './searches.ts';

export function storePuzzle(userId: string, puzzle: string, best: number, now: number): Promise<void> {
  return transact(userId, (tx) => saveWin(tx, puzzle, best, now));
}

/** `resultOf` gives the moves or the cost: null if the puzzle was not won, and undefined if it does not exist. */
function winning<Schema extends z.ZodType<{ level: string }>>(
  schema: Schema,
  resultOf: (input: z.output<Schema>) => Promise<number | null | undefined>,
) {
  return action(
    schema,
    async (viewer, input) => {
      await storePuzzle(viewer.id, input.level, (await resultOf(input))!, Date.now());
      return { kind: 'saved' } as const;
    },
    async (input) => {
      const result = await resultOf(input);
      return typeof result === 'number' ? null : { kind: result === null ? 'not-won' : 'no-such-level' };
    },
  );
}

/** Released pages post it as `level`. */
const puzzleId = z.string().min(1).max(80);

export const saveBreak = winning(
  z.strictObject({ level: puzzleId, script: z.array(z.string().min(1).max(200)).max(maxSteps) }),
  async (input) => {
    const found = breakPuzzleById(input.level);
    return found && movesToBreak(found, input.script);
  },
);

export const saveClaim = winning(z.strictObject({ level: puzzleId }), async (input) => {
  const found = breakPuzzleById(input.level);
  return found && ((await isUnbreakable(found)) ? 0 : null);
});

export const saveRepair = winning(
  z.strictObject({ level: puzzleId, picks: z.array(z.int().nonnegative().max(20)).max(20) }),
  async ({ level: puzzle, picks }) => {
    const found = repairPuzzleById(puzzle);
    if (!found) return undefined;
    return arePicks(found, picks) && (await isRepaired(found, picks)) ? (costOf(found, picks)?.total ?? null) : null;
  },
);
