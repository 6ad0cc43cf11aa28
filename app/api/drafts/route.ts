// GET /api/drafts?from=PREFIX: the viewer's drafts whose names start like this. Never makes a guest.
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
  return { viewerId: who?.id ?? visitorId, drafts: who ? await listDrafts(who.id, prefix.data) : [] };
});
