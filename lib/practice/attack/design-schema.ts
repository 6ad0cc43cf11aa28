// Apart from design.ts, so that pages do not load zod.
import { z } from 'zod';
import { checks, type Design, locks, longestLeaseSeconds, longestQuote, shortestLeaseSeconds } from './design.ts';

export const designSchema: z.ZodType<Design, Design> = z.object({
  lock: z.enum(locks),
  leaseSeconds: z.union([
    z.number().min(shortestLeaseSeconds).max(longestLeaseSeconds),
    z.literal('forever'),
    z.null(),
  ]),
  renews: z.boolean(),
  check: z.enum(checks),
  said: z.string().max(longestQuote).nullable(),
});
