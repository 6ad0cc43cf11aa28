import { runningEvening } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';

export const dynamic = 'force-dynamic';

/** The evening that the viewer has begun today, for the step bar; null if there is none. */
export async function GET() {
  const who = await viewer();
  const evening = who ? await runningEvening(who.id, await learnerDay(Date.now())) : null;
  return Response.json(evening, { headers: { 'Cache-Control': 'private, no-store' } });
}
