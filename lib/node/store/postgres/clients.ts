// Connections to PostgreSQL, for prepared statements and for Prisma. They keep no settings between transactions.
import { PrismaPg } from '@prisma/adapter-pg';
import pg from 'pg';
import type { PrismaClient } from '../generated/client.ts';
import { UserError } from '../sqlite/user-error.ts';
import { explainer } from './failures.ts';
import { PrismaClient as PostgresClient } from './generated/client.ts';
import { withoutNul } from './statements.ts';

/** By this name a restore sees that a site is running. */
export const siteName = 'fencepost site';

export function openPool(url: string, options: pg.PoolConfig): pg.Pool {
  const pool = new pg.Pool({
    connectionString: url,
    application_name: siteName,
    connectionTimeoutMillis: 5_000,
    idleTimeoutMillis: 300_000,
    keepAlive: true,
    ...options,
  });
  // A lost connection fails its query, and the pool makes a new one. Without listeners it would end the process too.
  return pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
}

/** Both clients come from the same models, so the store knows only the types of one. */
export function prismaOn(pool: pg.Pool, url: string, schema: string): PrismaClient {
  const explain = explainer(url);
  const client = new PostgresClient({ adapter: new PrismaPg(pool, { schema }), errorFormat: 'minimal' });
  return client.$extends({
    query: { $allOperations: ({ args, query }) => query(withoutNul(args)).catch(explain) },
  }) as unknown as PrismaClient;
}

/** Prisma's addresses often end in ?schema=public. The driver would ignore another one, and use the wrong tables. */
async function checkSchema(client: pg.PoolClient, url: string): Promise<void> {
  const schema = new URL(url).searchParams.get('schema');
  if (schema && schema !== (await client.query('SELECT current_schema() AS name')).rows[0].name) {
    throw new UserError(`In DATABASE_URL, write options=-csearch_path%3D${schema} in place of schema=${schema}.`);
  }
}

/** The driver reads times and numbers from text, and needs PostgreSQL's default forms. */
async function checkFormats(client: pg.PoolClient): Promise<void> {
  const sql = `SELECT current_setting('DateStyle') LIKE 'ISO%' AND current_setting('extra_float_digits')::int > 0 AS ok`;
  if ((await client.query(sql)).rows[0].ok) return;
  throw new UserError(
    'PostgreSQL writes dates or numbers in another form. Run: ' +
      'ALTER ROLE CURRENT_USER SET DateStyle = ISO; ALTER ROLE CURRENT_USER SET extra_float_digits = 1',
  );
}

/** For a command: one connection, for as long as the work takes. What it has not committed is rolled back. */
export async function withClient<Result>(
  url: string,
  work: (client: pg.PoolClient) => Promise<Result>,
): Promise<Result> {
  const pool = openPool(url, { application_name: 'fencepost command' });
  const client = await pool.connect().catch(explainer(url));
  try {
    return await checkSchema(client, url)
      .then(() => checkFormats(client))
      .then(() => work(client))
      .catch(explainer(url));
  } finally {
    client.release(true);
    await pool.end();
  }
}
