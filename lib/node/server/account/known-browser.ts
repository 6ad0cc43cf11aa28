// A cookie that proves that this browser has signed in to an account before. It grants nothing but its own count of
// wrong passwords, which matters where the owner shares an address with a guesser: in an office, or behind a proxy that
// does not pass addresses on. Source:
// https://owasp.org/www-community/Slow_Down_Online_Guessing_Attacks_with_Device_Cookies
import 'server-only';
import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { env } from '#lib/node/settings/schema.ts';
import { cookieJar } from '../request/this-request.ts';
import { sessionSeconds, setCookie } from '../session/session.ts';

const cookieName = 'fencepost-browser';

const signed = (id: string, userId: string): string =>
  `${id}.${createHmac('sha256', env().NEXTAUTH_SECRET).update(`browser ${id} ${userId}`).digest('base64url')}`;

export const rememberBrowser = (userId: string): Promise<void> =>
  setCookie(cookieName, signed(randomBytes(12).toString('base64url'), userId), 2 * sessionSeconds);

export const forgetBrowser = (): Promise<void> => setCookie(cookieName, '', 0);

/** The browser's id, or null unless it has signed in as this user. */
export async function knownBrowser(userId: string): Promise<string | null> {
  const value = (await cookieJar()).get(cookieName)?.value ?? '';
  const [id = ''] = value.split('.');
  const [given, expected] = [Buffer.from(value), Buffer.from(signed(id, userId))];
  return given.length === expected.length && timingSafeEqual(given, expected) ? id : null;
}
