import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { eveningAsPlanned } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';

/** The evening that the viewer has begun today, for the step bar; null if there is none. */
export const GET = jsonRoute(async () => {
  const who = await viewer();
  return who ? eveningAsPlanned(who.id, await learnerDay(Date.now())) : null;
});
