// @ts-check
// The link with which a user chooses a new password. The site mails it, and the operator's command prints it. The database holds only a
// hash of its token, so a backup opens no account.
import { createHash, randomBytes } from 'node:crypto';

export const resetMinutes = 60;

/** @type {(token: string) => string} */
export const hashOfToken = (token) => createHash('sha256').update(token).digest('hex');

/**
 * A new link, and the statement that makes it valid. The statement changes no row if the e-mail has no account.
 *
 * @type {(email: string, siteUrl: string, now: number) => { link: string, sql: string, values: Record<string, string> }}
 */
export function newResetLink(email, siteUrl, now) {
  const token = randomBytes(32).toString('base64url');
  const until = new Date(now + resetMinutes * 60_000).toISOString().replace('Z', '+00:00');
  return {
    link: new URL(`/reset-password?token=${token}`, siteUrl).href,
    sql: 'UPDATE User SET resetHash = :hash, resetUntil = :until WHERE email = :email',
    values: { hash: hashOfToken(token), until, email },
  };
}
