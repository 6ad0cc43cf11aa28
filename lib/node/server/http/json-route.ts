// Makes a route handler that answers with a learner's JSON, and sends it only if the browser does not have it.
import 'server-only';
import { createHash } from 'node:crypto';
import { stringifyChunked } from '@discoveryjs/json-ext';
import { givingWay } from '#lib/node/give-way.ts';
import { reportFailure } from '../health/health.ts';
import { streamOf } from '../request/body-stream.ts';
import { thisRequest } from '../request/this-request.ts';

const chunkLength = 256 * 1024;

async function jsonResponse(value: unknown, request: Request): Promise<Response> {
  const hash = createHash('sha1');
  const chunks: Buffer[] = [];
  // A deck can have hundreds of megabytes, and `JSON.stringify` would block other requests for seconds.
  for await (const text of givingWay(stringifyChunked(value, { highWaterMark: chunkLength }))) {
    const chunk = Buffer.from(text);
    hash.update(chunk);
    chunks.push(chunk);
  }
  const headers = { 'Content-Type': 'application/json', ETag: `W/"${hash.digest('base64url')}"` };
  if (request.headers.get('if-none-match') === headers.ETag) return new Response(null, { status: 304, headers });
  if (chunks.length > 1) return new Response(streamOf(chunks), { headers });
  // With its length, a short answer is not compressed.
  const body = Buffer.concat(chunks);
  return new Response(body, { headers: { ...headers, 'Content-Length': String(body.length) } });
}

/** The outbox keeps its work after this answer, and sends it again. */
function tryLater(error: unknown): Response {
  const isLimited = thisRequest()?.isLimited;
  if (!isLimited) reportFailure(error);
  return Response.json({ kind: 'try-later' }, { status: isLimited ? 429 : 503 });
}

/** `answer` returns a value to send as JSON, or a `Response` that refuses. */
export function jsonRoute(
  answer: (request: Request) => Promise<object | null>,
): (request: Request) => Promise<Response> {
  return async (request) => {
    const context = thisRequest();
    if (context) context.canSetCookies = true;
    const result = await answer(request).catch(tryLater);
    const response = result instanceof Response ? result : await jsonResponse(result, request);
    // Next would compress even the short answer to a save, which then waits behind other requests several times.
    response.headers.set('Cache-Control', `private, no-store${request.method === 'POST' ? ', no-transform' : ''}`);
    return response;
  };
}
