// Checks a password, at sign-in and before a change to the account.
import 'server-only';
import { findLoginByEmail } from '#lib/node/store/users.ts';
import { takeGuess } from '../session/limits.ts';
import type { Session } from '../session/session.ts';
import { knownBrowser } from './known-browser.ts';
import { verifyPassword } from './password.ts';

export type SignInResult = ({ readonly kind: 'signed-in' } & Session) | { readonly kind: 'wrong' | 'throttled' };

/** Does not say whether the e-mail or the password was wrong. */
export async function checkPassword(email: string, password: string, now: number): Promise<SignInResult> {
  // The version is read with the hash, so a password that is changed during the check opens no session.
  const user = await findLoginByEmail(email);
  const wasRight = await takeGuess(email, await knownBrowser(user?.id ?? ''), now);
  if (!wasRight) return { kind: 'throttled' };
  if (!(await verifyPassword(password, user?.passwordHash ?? null)) || !user) return { kind: 'wrong' };
  await wasRight();
  return { kind: 'signed-in', userId: user.id, version: user.sessionVersion };
}
