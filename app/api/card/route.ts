// GET /api/card?id=ID: the text of one of the viewer's own cards, for an editor that is open. Never makes a guest.
import { isOwnId } from '#lib/cards/card.ts';
import { textOfCard } from '#lib/node/server/cards/texts.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { visitorId } from '#lib/sync/operation.ts';

export const GET = jsonRoute(async (request) => {
  const id = new URL(request.url).searchParams.get('id') ?? '';
  if (!isOwnId(id) || !/^[\w-]{1,80}$/.test(id)) return Response.json({ kind: 'bad-input' }, { status: 400 });
  const who = await viewer();
  const stored = who && (await textOfCard(who.id, id));
  return { viewerId: who?.id ?? visitorId, text: stored?.text ?? null };
});
