// Saves the levels that a learner wins. The server does not trust the page: it replays a break, and runs its own
// search for a claim or a repair.
import 'server-only';
import { z } from 'zod';
import { breakLevelById, repairLevelById } from '#content/levels/index.ts';
import { maxSteps, movesToBreak, verdictOn } from '#lib/levels/judgement.ts';
import { arePicks } from '#lib/levels/repair.ts';
import { costOf, judge } from '#lib/levels/repair-judgement.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveWin } from '#lib/node/store/level-results.ts';
import { action } from '../session/action.ts';

export function storeLevel(userId: string, level: string, best: number, now: number): Promise<void> {
  return transact(userId, (tx) => saveWin(tx, level, best, now));
}

/** `resultOf` gives the moves or the cost: null if the level was not won, and undefined if it does not exist. */
function winning<Schema extends z.ZodType<{ level: string }>>(
  schema: Schema,
  resultOf: (input: z.output<Schema>) => number | null | undefined,
) {
  return action(
    schema,
    async (viewer, input) => {
      await storeLevel(viewer.id, input.level, resultOf(input)!, Date.now());
      return { kind: 'saved' } as const;
    },
    (input) => {
      const result = resultOf(input);
      return typeof result === 'number' ? null : { kind: result === null ? 'not-won' : 'no-such-level' };
    },
  );
}

const level = z.string().min(1).max(80);

export const saveBreak = winning(
  z.strictObject({ level, script: z.array(z.string().min(1).max(200)).max(maxSteps) }),
  (input) => {
    const found = breakLevelById(input.level);
    return found && movesToBreak(found, input.script);
  },
);

export const saveClaim = winning(z.strictObject({ level }), (input) => {
  const found = breakLevelById(input.level);
  return found && (verdictOn(found).kind === 'holds' ? 0 : null);
});

export const saveRepair = winning(
  z.strictObject({ level, picks: z.array(z.int().nonnegative().max(20)).max(20) }),
  ({ level, picks }) => {
    const found = repairLevelById(level);
    if (!found) return undefined;
    return arePicks(found, picks) && judge(found, picks).kind === 'holds'
      ? (costOf(found, picks)?.total ?? null)
      : null;
  },
);
