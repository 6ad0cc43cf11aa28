// Brings the database up to date before the site opens it.
import { newSecret } from '#lib/node/settings/data-folder.ts';
import { UserError } from '../sqlite/user-error.ts';
import { applyMissing, beginAlone, listApplied, migratePostgres } from './apply-migrations.ts';
import { withClient } from './clients.ts';
import { nameOf } from './failures.ts';
import { findSecret, saveSecret } from './session-key.ts';

export const checkPostgres = (url: string): Promise<void> => withClient(url, async () => {});

/** Returns the session key. Of processes that start together, one migrates and makes the key, and the others wait. */
export function preparePostgres(url: string): Promise<string> {
  return withClient(url, async (client) => {
    await beginAlone(client);
    const isNew = (await listApplied(client)).length === 0;
    const applied = await applyMissing(client, url);
    const found = await findSecret(client);
    const secret = found ?? newSecret();
    if (!found) await saveSecret(client, secret);
    await client.query('COMMIT');
    console.log(`Database: ${nameOf(url)}${isNew ? ' (new)' : ''}`);
    if (!isNew) for (const name of applied) console.log(`Applied migration ${name}`);
    return secret;
  });
}

export const noDatabaseAt = (url: string): UserError =>
  new UserError(`There is no Fencepost database at ${nameOf(url)}. Use the same DATABASE_URL as the site.`);

export async function updatePostgres(url: string): Promise<void> {
  if ((await withClient(url, listApplied)).length === 0) throw noDatabaseAt(url);
  await migratePostgres(url);
}
