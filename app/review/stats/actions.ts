'use server';
import * as z from 'zod';
import { fitParameters, resetParameters } from '#lib/node/server/cards/stats/fit.ts';
import { action } from '#lib/node/server/session/action.ts';

export const changeParameters = action(
  z.strictObject({ to: z.enum(['personal', 'standard']) }),
  (who, { to }) => (to === 'personal' ? fitParameters(who.id, Date.now()) : resetParameters(who.id)),
  (_, who) => (who ? null : ({ kind: 'signed-out' } as const)),
);
