// Reads the viewer's newest code for one exercise, for tabs of earlier releases. Never makes a guest.
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findCodeDraft } from '#lib/node/store/exercise-work.ts';
import { visitorId } from '#lib/sync/operation.ts';

export const dynamic = 'force-dynamic';

const headers = { 'Cache-Control': 'private, no-store' };

export async function GET(request: Request): Promise<Response> {
  const exercise = new URL(request.url).searchParams.get('exercise') ?? '';
  const who = await viewer();
  const draft = who && (await findCodeDraft(who.id, exercise));
  return Response.json({ viewerId: who?.id ?? visitorId, draft }, { headers });
}
