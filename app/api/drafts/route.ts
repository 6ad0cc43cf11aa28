// GET /api/drafts?from=PREFIX: the viewer's drafts whose names start like this. Never makes a guest.
import { releasedCode } from '#lib/node/server/code/released-code.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { listDrafts } from '#lib/node/store/drafts.ts';
import type { DraftsReply } from '#lib/sync/draft.ts';
import { draftFields } from '#lib/sync/draft-schema.ts';
import { visitorId } from '#lib/sync/operation.ts';

export const GET = jsonRoute(async (request): Promise<Response | DraftsReply> => {
  const prefix = draftFields.name.optional().safeParse(new URL(request.url).searchParams.get('from') || undefined);
  if (!prefix.success) return Response.json({ kind: 'bad-input' }, { status: 400 });
  const who = await viewer();
  if (!who) return { viewerId: visitorId, drafts: [] };
  const released = await releasedCode(who.id, prefix.data);
  return { viewerId: who.id, drafts: [...released, ...(await listDrafts(who.id, prefix.data))] };
});
