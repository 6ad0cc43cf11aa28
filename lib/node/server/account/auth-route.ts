// Answers /api/auth/… with next-auth, and mends what it gets wrong about requests and addresses.
import 'server-only';
import { NextRequest } from 'next/server';
import NextAuth from 'next-auth';
import { env } from '#lib/node/settings/schema.ts';
import { hadOutageSince } from '#lib/node/store/database.ts';
import { readBody } from '../request/posted-json.ts';
import { thisRequest } from '../request/this-request.ts';
import { takeOverSession } from '../session/session.ts';
import { viewer } from '../session/viewer.ts';
import { authOptions, pathOnSite } from './auth.ts';
import { declinesGuest } from './guest-choice.ts';

type Context = { params: Promise<{ nextauth: string[] }> };

const maxBytes = 10_000;

const badInput = (): Response => Response.json({ kind: 'bad-input' }, { status: 400 });

/** The sign-in form reads the reason from `url`. */
const tryLater = (): Response =>
  Response.json({ kind: 'try-later', url: `${env().NEXTAUTH_URL}/sign-in?error=TryLater` }, { status: 503 });

/** next-auth answers 500 to a body or a `callbackUrl` that it cannot read. Null for such a body. */
async function readable(request: NextRequest): Promise<NextRequest | null> {
  const { method, headers } = request;
  const url = new URL(request.url);
  const callbackUrl = url.searchParams.get('callbackUrl');
  if (callbackUrl !== null) url.searchParams.set('callbackUrl', pathOnSite(callbackUrl));
  if (method !== 'POST') return new NextRequest(url, { method, headers });
  try {
    const text = await readBody(request, maxBytes);
    if (text === null) return null;
    const fields = headers.get('content-type')?.includes('application/json') ? JSON.parse(text) : text;
    return new NextRequest(url, { method, body: new URLSearchParams(fields ?? '') });
  } catch {
    return null;
  }
}

/** next-auth leads to NEXTAUTH_URL, which is localhost unless set. A visitor at another address stays there. */
async function atVisitorsHost(response: Response): Promise<Response> {
  const site = new URL(env().NEXTAUTH_URL);
  const headers = new Headers(response.headers);
  const location = headers.get('location');
  if (location?.startsWith(site.origin)) headers.set('location', location.slice(site.origin.length) || '/');
  const body = (await response.text()).replace(
    `{"url":"${site.origin}`,
    `{"url":"${thisRequest()?.origin ?? site.origin}`,
  );
  return new Response(body || null, { status: response.status, headers });
}

export async function answerAuth(request: NextRequest, context: Context): Promise<Response> {
  const path = (await context.params).nextauth;
  // Here next-auth would write whatever a visitor sends into the log.
  if (path[0] === '_log') return new Response(null, { status: 204 });
  const read = await readable(request);
  if (!read) return badInput();
  const declines = await declinesGuest(
    path,
    read.method === 'POST' ? new URLSearchParams(await read.clone().text()) : null,
  );
  if (declines === null) return badInput();
  let failure: Error | undefined;
  const logger = {
    error(code: string, details: Error | { readonly error: Error }): void {
      const error = 'error' in details ? details.error : details;
      if (code === 'SIGNOUT_ERROR') failure = error;
      // The second is a cookie that has ended.
      else if (code !== 'JWT_SESSION_ERROR') console.error(`fencepost: Signing in failed (${code}): ${error.message}`);
    },
  };
  const startedAt = performance.now();
  const who = await viewer();
  // next-auth reads the session under one name only.
  if (who) await takeOverSession();
  const options = { ...authOptions(who?.id ?? null, declines), logger };
  const response: Response | null = await NextAuth(read, context, options).catch(() => null);
  // next-auth would report success, although the user's other cookies still work.
  if (failure) throw failure;
  // next-auth would show the database's error to the visitor, as the reason why they are not signed in.
  const isRefused = response?.status === 401 || /[?&]error=/.test(response?.headers.get('location') ?? '');
  if (isRefused && hadOutageSince(startedAt)) return tryLater();
  // Its settings are checked at the start, so what is left for it to fail on is an odd address or cookie.
  return !response || response.status === 500 ? badInput() : atVisitorsHost(response);
}
