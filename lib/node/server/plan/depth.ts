// The level of interview that a learner prepares for.
import 'server-only';
import { type Depth, depths } from '#lib/cards/card.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { reader } from '../reader.ts';

/** The level of their plan, or a newcomer's level. */
export async function depthOf(userId: string): Promise<Depth> {
  const [plan] = (await reader())<[string]>('SELECT level FROM Plan WHERE userId = :userId', { userId });
  return depths.find((depth) => depth === plan?.[0]) ?? defaultDepth;
}
