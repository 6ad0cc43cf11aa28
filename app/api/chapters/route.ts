// GET /api/chapters: the viewer's marks, for the static pages of lessons. Never makes a guest.
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { emptyMarks, loadMarks } from '#lib/node/server/progress/chapters.ts';
import { loadOverview } from '#lib/node/server/progress/overview.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';

export const GET = jsonRoute(async () => {
  const who = await viewer();
  if (!who) return emptyMarks();
  const now = Date.now();
  const day = await learnerDay(now);
  return loadMarks(who.id, await loadOverview(who.id, [], now, day), day);
});
