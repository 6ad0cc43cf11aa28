// A new password for a user who has forgotten theirs. The link comes by mail, or from the operator if the site sends
// none.
import 'server-only';
import { createHash, randomBytes } from 'node:crypto';
import { env } from '#lib/node/settings/schema.ts';
import { transact } from '#lib/node/store/database.ts';
import { findLoginByEmail, findLoginByReset, findProfile, saveUser } from '#lib/node/store/users.ts';
import { mayMail } from '../session/limits.ts';
import type { Permit } from './changes.ts';
import { sendMail } from './mail.ts';

export const resetMinutes = 60;

const hashOfToken = (token: string): string => createHash('sha256').update(token).digest('hex');

/** Null if the e-mail has no account. The database holds only a hash of the token, so a backup opens no account. */
export async function createResetLink(email: string, siteUrl: string, now: number): Promise<string | null> {
  const user = await findLoginByEmail(email);
  const token = randomBytes(32).toString('base64url');
  return (
    user &&
    transact(user.id, async (tx) => {
      if ((await findProfile(tx))?.email !== email) return null;
      await saveUser(tx, { resetHash: hashOfToken(token), resetUntil: new Date(now + resetMinutes * 60_000) });
      return new URL(`/reset-password?token=${token}`, siteUrl).href;
    })
  );
}

export const sendsMail = (): boolean => env().SMTP_URL !== undefined;

/**
 * Does nothing for an e-mail without an account. A failure goes to the log only, so that no answer shows who has one.
 */
export async function mailResetLink(email: string, now: number): Promise<void> {
  const { SMTP_URL, MAIL_FROM, NEXTAUTH_URL } = env();
  if (!SMTP_URL || !(await mayMail(email, now))) return;
  try {
    const link = await createResetLink(email, NEXTAUTH_URL, now);
    if (!link) return;
    await sendMail(SMTP_URL, {
      from: MAIL_FROM,
      to: email,
      subject: 'Choose a new Fencepost password',
      text: `Choose a new password here:\n\n${link}\n\nThe link works once, within ${resetMinutes} minutes. If you did not ask for it, ignore this mail.\n`,
    });
  } catch (error) {
    console.error(`fencepost: A mail was not sent: ${(error as Error).message}. Check SMTP_URL and MAIL_FROM.`);
  }
}

/** The account that a link's token opens; null if the link is unknown, used or too old. */
export async function accountOfToken(
  token: string,
  now: number,
): Promise<(Permit & { readonly email: string }) | null> {
  const resetHash = hashOfToken(token);
  const user = await findLoginByReset(resetHash, now);
  return user?.email ? { userId: user.id, version: user.sessionVersion, email: user.email, resetHash } : null;
}
