// Apart from design.ts, so that pages do not load zod.
import * as z from 'zod';
import { checks, type Design, locks, maxLeaseSeconds, maxServers, minLeaseSeconds } from './design.ts';

const seconds = z.number().min(minLeaseSeconds).max(maxLeaseSeconds);
const servers = z.int().min(1).max(maxServers);

export const designSchema: z.ZodType<Design, Design> = z.object({
  lock: z.enum(locks),
  leaseSeconds: z.union([seconds, z.literal('forever'), z.null()]),
  renews: z.boolean(),
  renewSeconds: seconds.optional(),
  workSeconds: seconds.optional(),
  quorum: z
    .object({ needs: servers, of: servers })
    .refine(({ needs, of }) => needs <= of)
    .optional(),
  check: z.enum(checks),
  // Older attempts quote the learner's words here.
  said: z.string().max(200).nullish(),
});
