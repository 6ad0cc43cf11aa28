import { missedPointsOf } from '#lib/node/course/practice/missed-points.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { listScores } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';

export const dynamic = 'force-dynamic';

/** The viewer's lines for the cheat sheet. Never makes a guest. */
export async function GET(): Promise<Response> {
  const who = await viewer();
  const points = who ? missedPointsOf(await listScores(who.id), await findDepth(who.id)) : [];
  return Response.json(points, { headers: { 'Cache-Control': 'private, no-store' } });
}
