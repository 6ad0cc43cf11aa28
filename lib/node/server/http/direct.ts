// Runs a route handler without Next. Next's own work for a request costs more processor time than saving a grade does.
import 'server-only';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import { parse, serialize } from 'cookie';
import { reportFailure } from '../health/health.ts';
import type { PlainRequest } from '../request/posted-json.ts';
import type { CookieJar, ThisRequest } from '../request/this-request.ts';

/** Returns the value to send as JSON, or a `Response` to refuse. Making one costs a fifth of a grade. */
export type DirectRoute = (request: PlainRequest) => Promise<object>;

const minCompressed = 1024;

export const acceptsGzip = ({ headers }: IncomingMessage): boolean =>
  /\bgzip\b(?!;\s*q=0(?!\.0*[1-9]))/.test(`${headers['accept-encoding']}`);

function jarOf(request: IncomingMessage, response: ServerResponse): CookieJar {
  const values = new Map(Object.entries(parse(request.headers.cookie ?? '')));
  return {
    get: (name) => (values.has(name) ? { value: values.get(name) ?? '' } : undefined),
    set(name, value, options) {
      values.set(name, value);
      response.appendHeader('Set-Cookie', serialize(name, value, options));
    },
  };
}

function failure(error: unknown, { isLimited }: ThisRequest): Response {
  if (!isLimited) reportFailure(error);
  return Response.json({ kind: 'try-later' }, { status: isLimited ? 429 : 503 });
}

export async function answerDirectly(
  route: DirectRoute,
  request: IncomingMessage,
  response: ServerResponse,
  context: ThisRequest,
): Promise<void> {
  context.jar = jarOf(request, response);
  const headers = { get: (name: string) => request.headers[name]?.toString() ?? null };
  const answer = await route({ url: `http://localhost${request.url}`, headers, body: request }).catch((error) =>
    failure(error, context),
  );
  const isRefusal = answer instanceof Response;
  let body = Buffer.from(isRefusal ? await answer.text() : JSON.stringify(answer));
  response.setHeader('Content-Type', 'application/json').setHeader('Cache-Control', 'private, no-store');
  if (body.length >= minCompressed && acceptsGzip(request)) {
    body = gzipSync(body, { level: 1 });
    response.setHeader('Content-Encoding', 'gzip').setHeader('Vary', 'Accept-Encoding');
  }
  response.statusCode = isRefusal ? answer.status : 200;
  response.end(body);
}
