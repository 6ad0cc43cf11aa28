// GET /api/returns?card=ID: when each grade brings back a card of a static page. Never makes a guest.
import { cardById } from '#lib/node/course/cards.ts';
import { loadReturns } from '#lib/node/server/cards/review/lesson-returns.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { visitorId } from '#lib/sync/operation.ts';

export const GET = jsonRoute(async (request) => {
  const card = cardById(new URL(request.url).searchParams.get('card') ?? '');
  if (!card) return Response.json({ kind: 'bad-input' }, { status: 400 });
  const now = Date.now();
  return { returns: await loadReturns((await viewer())?.id ?? visitorId, card, now, await learnerDay(now)) };
});
