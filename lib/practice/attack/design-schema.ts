// Apart from design.ts, so that pages do not load zod.
import { z } from 'zod';
import { checks, type Design, locks, maxLeaseSeconds, maxQuote, minLeaseSeconds } from './design.ts';

export const designSchema: z.ZodType<Design, Design> = z.object({
  lock: z.enum(locks),
  leaseSeconds: z.union([z.number().min(minLeaseSeconds).max(maxLeaseSeconds), z.literal('forever'), z.null()]),
  renews: z.boolean(),
  check: z.enum(checks),
  said: z.string().max(maxQuote).nullable(),
});
