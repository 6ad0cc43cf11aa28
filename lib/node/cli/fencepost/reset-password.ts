// Prints a link for a user who has forgotten their password, so the operator never learns the new one.
import { stop } from '#lib/node/install/report.mjs';
import { createResetLink, resetMinutes } from '#lib/node/server/account/reset.ts';
import type { Settings } from '#lib/node/settings/read.ts';
import { closeDatabase, setDatabase } from '#lib/node/store/database.ts';
import { migrate } from '#lib/node/store/sqlite/apply-migrations.ts';
import { checkExists } from '#lib/node/store/sqlite/backup.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';

export async function resetPassword({ databaseFile, NEXTAUTH_URL }: Settings, typed: string): Promise<void> {
  checkExists(databaseFile);
  await migrate(databaseFile);
  setDatabase(() => openSqlite(databaseFile));
  const email = typed.trim().toLowerCase();
  const link = await createResetLink(email, NEXTAUTH_URL, Date.now()).finally(closeDatabase);
  if (!link) stop(`No account in ${databaseFile} has the e-mail ${email}.`);
  console.log(`Send this link to ${email}. It works once, within ${resetMinutes} minutes.\n${link}`);
}
