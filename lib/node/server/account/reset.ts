// A new password for a user who has forgotten theirs. The link comes by mail, or from the operator if the site sends none.
import 'server-only';
import { env } from '#lib/node/env.ts';
import { hashOfToken, newResetLink, resetMinutes } from '#lib/node/reset-link.mjs';
import { database } from '../db.ts';
import { mayMail } from '../session/limits.ts';
import type { Session } from '../session/session.ts';

export const sendsMail = (): boolean => env().SMTP_URL !== undefined;

/** Does nothing for an e-mail without an account. A failure goes to the log only, so that no answer shows who has one. */
export async function mailResetLink(email: string, now: number): Promise<void> {
  const { SMTP_URL, MAIL_FROM, NEXTAUTH_URL } = env();
  if (!SMTP_URL || !mayMail(email, now)) return;
  try {
    const { link, sql, values } = newResetLink(email, NEXTAUTH_URL, now);
    if ((await (await database()).direct.write(({ run }) => run(sql, values))) === 0) return;
    const { createTransport } = await import('nodemailer');
    await createTransport(SMTP_URL).sendMail({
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
): Promise<(Session & { readonly email: string }) | null> {
  const db = await database();
  const user = await db.user.findFirst({ where: { resetHash: hashOfToken(token), resetUntil: { gt: new Date(now) } } });
  return user?.email ? { userId: user.id, version: user.sessionVersion, email: user.email } : null;
}
