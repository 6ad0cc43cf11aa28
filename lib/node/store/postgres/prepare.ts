// Brings the database up to date before the site opens it.
import { newSecret } from '#lib/node/settings/data-folder.ts';
import { UserError } from '../sqlite/user-error.ts';
import { applyMissing, beginAlone, listApplied, migratePostgres } from './apply-migrations.ts';
import { withClient } from './clients.ts';
import { nameOf } from './failures.ts';
import { findSecret, saveSecret } from './session-key.ts';

export async function checkPostgres(url: string): Promise<void> {
  // Prisma's own addresses often end in ?schema=public. The driver would ignore another one, and use the wrong tables.
  const schema = new URL(url).searchParams.get('schema');
  const current = await withClient(
    url,
    async (client) => (await client.query('SELECT current_schema() AS name')).rows[0].name,
  );
  if (schema && schema !== current) {
    throw new UserError(`In DATABASE_URL, write options=-csearch_path%3D${schema} in place of schema=${schema}.`);
  }
}

/** Returns the session key. Of processes that start together, one migrates and makes the key, and the others wait. */
export function preparePostgres(url: string): Promise<string> {
  return withClient(url, async (client) => {
    await beginAlone(client);
    const isNew = (await listApplied(client)).length === 0;
    const applied = await applyMissing(client, url);
    if (!(await findSecret(client))) await saveSecret(client, newSecret());
    const secret = (await findSecret(client)) ?? '';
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
