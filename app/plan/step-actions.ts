'use server';

// Ends a step of an evening. In a separate file, since every page includes it.

import { z } from 'zod';
import { isDate } from '#lib/day.ts';
import { endStep as keepEnd } from '#lib/node/server/plan/evenings.ts';
import { addMissedPointCards } from '#lib/node/server/practice/interviews.ts';
import { action } from '#lib/node/server/session/action.ts';
import { transact } from '#lib/node/store/database.ts';

const ended = z.strictObject({
  date: z.string().refine(isDate),
  at: z.int().min(0).max(100),
  outcome: z.enum(['done', 'moved']),
});

const runEnd = action(
  ended,
  async (viewer, input) => {
    const result = await keepEnd(viewer.id, input, Date.now());
    if (result.kind === 'saved') await transact(viewer.id, (tx) => addMissedPointCards(tx, Date.now()));
    return result;
  },
  // Without a viewer there is no evening.
  (_, who) => (who ? null : ({ kind: 'no-such-step' } as const)),
);

export async function endStep(input: z.input<typeof ended>) {
  return runEnd(input);
}
