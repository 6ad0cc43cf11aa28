import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { eveningAsPlanned } from '#lib/node/server/plan/tonight.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { numberIn } from '#lib/quiz/address.ts';

/** For the step bar: the evening that the viewer has begun today, or on the day of `?at=`. Null if there is none. */
export const GET = jsonRoute(async (request) => {
  const who = await viewer();
  const at = numberIn(new URL(request.url).searchParams.get('at') ?? '', 0, Date.now()) ?? Date.now();
  return who ? eveningAsPlanned(who.id, await learnerDay(at)) : null;
});
