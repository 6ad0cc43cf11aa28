// GET /api/me: what static pages need to know about the viewer, and the server's time. Never makes a guest.
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { loadChangeMarks, tabOf } from '#lib/node/server/sync/change-marks.ts';
import { loadMe, meQuery } from '#lib/node/server/sync/me.ts';

export const GET = jsonRoute(async (request) => {
  const asked = meQuery.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!asked.success) return Response.json({ kind: 'bad-input' }, { status: 400 });
  const who = await viewer();
  const tab = tabOf(request);
  const changes = tab ? await loadChangeMarks(who, tab) : undefined;
  // Read the clock last, because the browser compares it with its own when the response arrives.
  return { ...(await loadMe(who, asked.data)), changes, now: Date.now() };
});
