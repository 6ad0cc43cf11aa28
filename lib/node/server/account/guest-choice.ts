// Reads the answer to “Is the progress in this browser yours?”. Released pages send none, which counts as yes.
import 'server-only';
import * as z from 'zod';
import { guestChoices } from '#lib/sync/me.ts';
import { cookieName, readCookie, setCookie } from '../session/session.ts';

/** A sign-in with GitHub or Google ends in another request. This outlasts next-auth's own cookies for that. */
const cookieSeconds = 3600;

export const guestChoiceSchema = z.enum(guestChoices, 'Say whether the progress in this browser is yours.').nullable();

/** Whether the guest is to be left alone, or null for an unknown answer. `path` is what follows /api/auth. */
export async function declinesGuest(path: readonly string[], posted: URLSearchParams | null): Promise<boolean | null> {
  const name = cookieName('declines-guest');
  if (!posted) return path[0] === 'callback' && (await readCookie(name)) !== '';
  const choice = guestChoiceSchema.safeParse(posted.get('guest'));
  if (!choice.success) return null;
  const declines = choice.data === 'leave';
  if (path[0] === 'signin') await setCookie(name, declines ? 'yes' : '', declines ? cookieSeconds : 0);
  return declines;
}
