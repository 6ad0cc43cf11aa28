// The session cookie is next-auth's own signed and encrypted token. Guests get the same kind of cookie as accounts, so signing up changes
// only the user's row.
import 'server-only';
import { cookies } from 'next/headers';
import { decode, encode, type JWT } from 'next-auth/jwt';
import { env } from '#lib/node/env.ts';
import { makeMemo } from '#lib/study/memo.ts';

/** Half a year, in seconds: preparing for an interview takes weeks, and a guest has no other access to their progress. */
export const sessionSeconds = 180 * 24 * 60 * 60;

function cookieName(): string {
  return `${isSecure() ? '__Secure-' : ''}next-auth.session-token`;
}

function isSecure(): boolean {
  return env().NEXTAUTH_URL.startsWith('https://');
}

type Session = { readonly userId: string; readonly startedAtMs: number };

/** Decrypting derives a key each time, and a browser sends the same token all day. */
const decoded = makeMemo<Promise<JWT | null>>(1000);

async function session(): Promise<Session | null> {
  const token = (await cookies()).get(cookieName())?.value;
  if (!token) return null;
  try {
    const claims = await decoded(token, () => decode({ token, secret: env().NEXTAUTH_SECRET }));
    if (Number(claims?.exp) * 1000 <= Date.now()) return null;
    return claims?.sub ? { userId: claims.sub, startedAtMs: Number(claims.iat ?? 0) * 1000 } : null;
  } catch {
    // The cookie comes from another installation, or was changed.
    return null;
  }
}

/** The user id in the request's cookie, or null. That user may no longer exist. */
export async function sessionUserId(): Promise<string | null> {
  return (await session())?.userId ?? null;
}

const renewAfterMs = 24 * 60 * 60_000;

/** Renews the cookie once a day, so that a session ends half a year after the last visit, not after the first. */
export async function renewSession(now: number): Promise<void> {
  const current = await session();
  if (current && now - current.startedAtMs > renewAfterMs) await startSession(current.userId);
}

/** Signs this browser in as the user. Only a server action or a route handler may call it. */
export async function startSession(userId: string): Promise<void> {
  const token = await encode({ token: { sub: userId }, secret: env().NEXTAUTH_SECRET, maxAge: sessionSeconds });
  (await cookies()).set(cookieName(), token, {
    httpOnly: true,
    sameSite: 'lax',
    secure: isSecure(),
    path: '/',
    maxAge: sessionSeconds,
  });
}
