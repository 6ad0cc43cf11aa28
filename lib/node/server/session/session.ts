// The session cookie is next-auth's own signed and encrypted token. Guests get the same kind of cookie as accounts, so
// signing up changes only the user's row. A cookie names the user's session version, and a new number ends all their
// cookies. It also names its device, which can sign out alone.
import 'server-only';
import { createHmac, randomInt, randomUUID, timingSafeEqual } from 'node:crypto';
import { decode, encode, type JWT } from 'next-auth/jwt';
import { makeMemo } from '#lib/memo.ts';
import { env } from '#lib/node/settings/schema.ts';
import { dayMs, daySeconds } from '#lib/time.ts';
import { cookieJar } from '../request/this-request.ts';

/**
 * Half a year, in seconds: preparing for an interview takes weeks, and a guest has no other access to their progress.
 */
export const sessionSeconds = 180 * daySeconds;

export type Session = { readonly userId: string; readonly version: number };
export type DeviceSession = Session & { readonly device: string };
type StartedSession = DeviceSession & { readonly startedAtMs: number };

const isSecure = (): boolean => env().NEXTAUTH_URL.startsWith('https://');

export const signatureOf = (text: string): string =>
  createHmac('sha256', env().NEXTAUTH_SECRET).update(text).digest('base64url');

export function isSignatureOf(text: string, signature: string): boolean {
  const given = Buffer.from(signature);
  const expected = Buffer.from(signatureOf(text));
  return given.length === expected.length && timingSafeEqual(given, expected);
}

/** Each request needs the names several times. */
const siteIds = makeMemo<string>(2);
const siteId = (): string => siteIds(env().NEXTAUTH_SECRET, () => signatureOf('cookie names').slice(0, 8));

/**
 * A browser sends a host's cookies to all its ports, so each site has names of its own. They come from the session key,
 * which the processes of a site share and which a backup holds.
 */
export const cookieName = (purpose: string, securePrefix = '__Secure-'): string =>
  `${isSecure() ? securePrefix : ''}fencepost-${siteId()}.${purpose}`;

export const cookieOptions = () => ({ httpOnly: true, sameSite: 'lax', secure: isSecure(), path: '/' }) as const;

export const sessionName = (): string => cookieName('session-token');
/** Earlier releases used next-auth's default, as other apps on the host may. */
const oldSessionName = (): string => `${isSecure() ? '__Secure-' : ''}next-auth.session-token`;

export const readCookie = async (name: string): Promise<string> => (await cookieJar()).get(name)?.value ?? '';

/** Random, because a counter would repeat after a restore and make ended cookies valid again. */
export const newVersion = (): number => randomInt(1, 2 ** 31);

/** The same seed gives the same id, so a repeated request adds no device. */
export const deviceId = (seed: string = randomUUID()): string => signatureOf(`device ${seed}`).slice(0, 16);

/**
 * For a device that came with a cookie or a proof of an earlier release, which name no device. The token's id stands
 * for one, so a copy from before its last renewal counts as another device. Those releases gave all of a guest's
 * devices one proof. It ends when one of them signs out, and the others get a new one with their cookie.
 */
export const oldDeviceId = (seed?: string): string => `old-${deviceId(seed)}`;
export const isOldDevice = (id: string): boolean => id.startsWith('old-');

/** For a session that has declined the browser's guest. The id carries that through each renewal of the cookie. */
export const decliningDeviceId = (): string => `declining-${deviceId()}`;

/** Such a session takes no guest's or visitor's work, whichever tab sends it. */
export const hasDeclinedGuest = async (): Promise<boolean> =>
  (await session())?.device.startsWith('declining-') ?? false;

export const claimsOf = ({ userId, version }: Session, device = deviceId()): JWT => ({ sub: userId, version, device });

/** A request asks for its session several times, and each would decrypt the same token. */
const decoded = makeMemo<Promise<JWT | null>>(1000);

/** The session in a token. Its user may no longer exist, or have ended it: see viewer.ts. */
export async function sessionIn(token: string | undefined): Promise<StartedSession | null> {
  if (!token) return null;
  // Decoding fails for a cookie that has ended, was changed, or comes from another installation.
  const claims = await decoded(token, () => decode({ token, secret: env().NEXTAUTH_SECRET }).catch(() => null));
  if (!claims?.sub || Number(claims.exp) * 1000 <= Date.now()) return null;
  return {
    userId: claims.sub,
    // Cookies from before sessions had versions belong to the first one.
    version: Number(claims.version ?? 0),
    // next-auth gives each token a random `jti`.
    device: typeof claims.device === 'string' ? claims.device : oldDeviceId(String(claims.jti)),
    startedAtMs: Number(claims.iat ?? 0) * 1000,
  };
}

export async function session(): Promise<StartedSession | null> {
  // First, since asking for cookies ends the build's attempt at a page, and the build has no key for the names.
  const jar = await cookieJar();
  return sessionIn(jar.get(sessionName())?.value || jar.get(oldSessionName())?.value);
}

/** Moves an earlier release's cookie to this site's name. Only if its user is found: else it may be another app's. */
export async function takeOverSession(): Promise<void> {
  if (await readCookie(sessionName())) return;
  await setCookie(sessionName(), await readCookie(oldSessionName()), sessionSeconds);
  await setCookie(oldSessionName(), '', 0);
}

const renewAfterMs = dayMs;

/** Renews the cookie once a day, so that a session ends half a year after the last visit, not after the first. */
export async function renewSession(current: StartedSession | null, now: number): Promise<void> {
  if (!current) return;
  await takeOverSession();
  if (Math.abs(now - current.startedAtMs) > renewAfterMs)
    await startSession(current.userId, current.version, current.device);
}

/** Only a server action or a route handler may set a cookie. */
export async function setCookie(name: string, value: string, maxAge: number): Promise<void> {
  (await cookieJar()).set(name, value, { ...cookieOptions(), maxAge });
}

/** Signs this browser in as the user. */
export async function startSession(userId: string, version = 0, device?: string): Promise<void> {
  const token = claimsOf({ userId, version }, device);
  const value = await encode({ token, secret: env().NEXTAUTH_SECRET, maxAge: sessionSeconds });
  await setCookie(sessionName(), value, sessionSeconds);
}

export async function dropSession(): Promise<void> {
  await takeOverSession();
  await setCookie(sessionName(), '', 0);
}
