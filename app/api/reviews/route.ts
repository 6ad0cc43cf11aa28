// POST /api/reviews: what the outbox of a browser sends.
import * as z from 'zod';
import { givingWay } from '#lib/node/give-way.ts';
import { finishMovesTo } from '#lib/node/server/account/merge-guest.ts';
import { reportFailure } from '#lib/node/server/health/health.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { postedJson } from '#lib/node/server/request/posted-json.ts';
import { thisRequest } from '#lib/node/server/request/this-request.ts';
import { refuseOthers, wrongUserResponse } from '#lib/node/server/session/action.ts';
import { renewSession, session } from '#lib/node/server/session/session.ts';
import { findViewer, pinViewer, viewer } from '#lib/node/server/session/viewer.ts';
import { loadChangeMarks, tabOf } from '#lib/node/server/sync/change-marks.ts';
import { loadMe, meQuery } from '#lib/node/server/sync/me.ts';
import { saveOperation } from '#lib/node/server/sync/save-operation.ts';
import { writingAs } from '#lib/node/store/write-mark.ts';
import { maxBatch } from '#lib/sync/operation.ts';

// Operations are parsed one by one, so that a damaged one does not block the rest.
const batch = z.object({
  viewerId: z.string().min(1).max(80),
  guestKey: z.uuid().optional(),
  operations: z.array(z.unknown()).max(maxBatch.operations),
  me: meQuery.optional(),
});

/** What the page would ask for next. */
async function loadNews(tab: string | null, asked: z.output<typeof meQuery> | undefined): Promise<object> {
  const context = thisRequest();
  // From here on, the parts of the reply can share their reads.
  if (context) context.isReadOnly = true;
  const who = await viewer();
  return {
    ...(tab && { changes: await loadChangeMarks(who, tab) }),
    ...(asked && { me: await loadMe(who, asked) }),
  };
}

/** Saves operations in order and answers each. A route, because the id of a server action changes with each build. */
export const POST = jsonRoute(async (request) => {
  const posted = await postedJson(request, batch, maxBatch.bytes);
  if (posted instanceof Response) return posted;
  const current = await session();
  const who = await findViewer(current);
  if (await refuseOthers(posted, who)) return wrongUserResponse();
  if (who) await renewSession(current, Date.now());
  // A merged guest's work may be about rows that have not moved yet.
  if (who && (who.id !== posted.viewerId || who.id !== current?.userId)) await finishMovesTo(who.id);
  const context = thisRequest();
  if (context) context.guestKey = posted.guestKey;
  if (context && who) pinViewer(context, who);
  const answers = [];
  const tab = tabOf(request);
  for await (const operation of givingWay(posted.operations)) {
    const topic = Object(operation).kind === 'draft' ? 'drafts' : 'work';
    answers.push(await writingAs({ tab, topic }, () => saveOperation(who, operation, Date.now())));
  }
  // A guest who is merged meanwhile takes their cards along. The browser then keeps the batch for their next user.
  const isRefused = answers.some(({ kind }) => kind !== 'saved');
  if (who && isRefused && (await findViewer(current))?.id !== who.id) return wrongUserResponse();
  // The work is saved, so its receipts must not depend on the rest.
  const news = tab || posted.me ? await loadNews(tab, posted.me).catch(reportFailure) : undefined;
  return { kind: 'answered', answers, ...news };
});
