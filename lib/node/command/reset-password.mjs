// @ts-check
// Prints a link for a user who has forgotten their password, so the operator never learns the new one.
import Sqlite from 'better-sqlite3';
import { newResetLink, resetMinutes } from '#lib/node/reset-link.mjs';
import { migrate } from '#prisma/apply-migrations.mjs';
import { checkExists } from './backup.mjs';
import { stop } from './report.mjs';

/** @type {(settings: import('./settings.mjs').Settings, typed: string) => Promise<void>} */
export async function resetPassword({ databaseFile, siteUrl }, typed) {
  checkExists(databaseFile);
  await migrate(databaseFile);
  const email = typed.trim().toLowerCase();
  const { link, sql, values } = newResetLink(email, siteUrl, Date.now());
  const db = new Sqlite(databaseFile);
  const { changes } = db.prepare(sql).run(values);
  db.close();
  if (changes === 0) stop(`No account in ${databaseFile} has the e-mail ${email}.`);
  console.log(`Send this link to ${email}. It works once, within ${resetMinutes} minutes.\n${link}`);
}
