// An address works as a provider hands it out, a refusal has its reason, and a restore sees every running site.
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { needs } from '../../../../e2e/support/programs.ts';
import { migratePostgres } from './apply-migrations.ts';
import { backUpPostgres } from './backup.ts';
import { withClient } from './clients.ts';
import { type HostedPostgres, startHostedPostgres } from './hosted.fixture.ts';
import { renewLease } from './lease.ts';
import { checkPostgres, openWithLease } from './prepare.ts';
import { restorePostgres } from './restore.ts';

describe('hosted PostgreSQL', needs('postgres', 'pgbouncer', 'openssl'), () => {
  let hosted: HostedPostgres;
  let urls: Awaited<ReturnType<HostedPostgres['newDatabase']>>;
  let folder: string;
  beforeAll(async () => {
    hosted = await startHostedPostgres();
    urls = await hosted.newDatabase();
    folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-hosted-'));
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });
  afterAll(async () => {
    await hosted.stop();
    rmSync(folder, { recursive: true });
  });

  const fill = (pattern: string): string =>
    pattern
      .replace('DIRECT', urls.direct)
      .replace('POOLED', urls.pooled)
      .replace('BY_IP', urls.direct.replace('localhost', '127.0.0.1'))
      .replace('PLAIN', urls.direct.replace('owner', 'plain'))
      .replace('TYPO', urls.direct.replace('word@', 'wort@'))
      .replace('NO_TLS', process.env.TEST_POSTGRES!)
      .replace('FILE', hosted.authority);
  const run = (url: string, sql: string) => withClient(url, async (client) => (await client.query(sql)).rows);

  test.each([
    ['Neon', 'DIRECT?sslmode=require&channel_binding=require'],
    ['Neon’s pooler', 'POOLED?sslmode=require&channel_binding=require'],
    ['Supabase for Prisma', 'POOLED?pgbouncer=true&connection_limit=1'],
    ['Supabase on Vercel', 'POOLED?sslmode=require&supa=base-pooler.x'],
    ['Heroku and Render', 'DIRECT'],
    ['DigitalOcean', 'POOLED?sslmode=require'],
    ['an own authority', 'DIRECT?sslmode=verify-full&sslrootcert=FILE'],
    ['an own authority without a mode', 'DIRECT?sslrootcert=FILE'],
    ['an own authority and another name', 'BY_IP?sslmode=verify-ca&sslrootcert=FILE'],
    ['the driver’s own mode', 'DIRECT?sslmode=no-verify'],
    ['the driver’s own switch', 'DIRECT?uselibpqcompat=true&sslmode=require#note'],
    ['a role that may not use TLS', 'PLAIN'],
    ['a server without TLS', 'NO_TLS?sslmode=prefer'],
  ])('the address of %s connects without a warning: %s', async (_, pattern) => {
    const warn = vi.spyOn(process, 'emitWarning');
    expect(await run(fill(pattern), 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    expect(warn).not.toHaveBeenCalled();
  });

  test.each([
    ['BY_IP?sslmode=verify-full&sslrootcert=FILE', /for another name.* Reason: Hostname\/IP does not match/],
    ['DIRECT?options=-csearch_path%3DSchool', /needs double quotes.* Reason: no schema has been selected/],
    ['POOLED?options=-csearch_path%3Dschool', /refuses the connection.* Reason: unsupported startup parameter/],
    ['DIRECT?sslrootcert=system', /not trusted.* Reason: self.signed certificate/],
    ['DIRECT?sslmode=require&sslrootcert=system', /not trusted/],
    ['DIRECT?sslmode=verify-ca', /not trusted/],
    ['DIRECT?sslmode=verify-full', /not trusted/],
    ['DIRECT?ssl=true', /not trusted/],
    ['DIRECT?sslmode=disable', /Reason: no pg_hba.conf entry .* no encryption/],
    ['TYPO', /refuses this user.* Reason: password authentication failed/],
    ['NO_TLS?sslmode=require', /offers no TLS/],
    ['NO_TLS?channel_binding=require', /offers no TLS/],
  ])('%s is refused in one line, without its password', async (pattern, reason) => {
    const { message } = await migratePostgres(fill(pattern)).catch((error) => error);
    expect(message).toMatch(reason);
    expect(message).not.toMatch(/\n|p%40ss|p@ss/);
  });

  test('PGSSLMODE counts unless the address has a mode', async () => {
    vi.stubEnv('PGSSLMODE', 'verify-full');
    await expect(checkPostgres(urls.direct)).rejects.toThrow('not trusted');
    await checkPostgres(`${urls.direct}?sslmode=require`);
  });

  /** A database with tables and a key, and its backup. */
  async function backedUp(): Promise<typeof urls & { readonly file: string }> {
    vi.spyOn(console, 'log').mockImplementation(() => {});
    vi.stubEnv('NEXTAUTH_SECRET', '');
    const { direct, pooled } = await hosted.newDatabase();
    const file = path.join(mkdtempSync(`${folder}/`), 'monday.db');
    await migratePostgres(pooled);
    await run(pooled, `INSERT INTO _fencepost_key VALUES ('key'); INSERT INTO "User" (id) VALUES ('ada')`);
    await run(pooled, `INSERT INTO "Fit" VALUES ('ada', '[]', 1, 0.1::float8 + 0.2, 0, now())`);
    await backUpPostgres(pooled, file);
    return { direct, pooled, file };
  }

  test('a backup has every digit, also where the server prints only 15', async () => {
    const { pooled, file } = await backedUp();
    await restorePostgres(pooled, file);
    expect(await run(pooled, 'SELECT FROM "Fit" WHERE "lossBefore" = 0.1::float8 + 0.2')).toHaveLength(1);
  });

  test('a restore is refused while a site runs under any name or role, or without a connection', async () => {
    vi.stubEnv('PGAPPNAME', 'other');
    const { direct, pooled, file } = await backedUp();
    for (const url of [`${direct}?application_name=x`, direct.replace('owner', 'plain'), pooled]) {
      const site = await openWithLease(url);
      const others = 'FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()';
      await run(direct, `SELECT pg_terminate_backend(pid) ${others} AND backend_type = 'client backend'`);
      await expect(restorePostgres(direct, file).finally(site.close)).rejects.toThrow('is in use');
    }
    // The pooler still has the connections that the site used.
    await restorePostgres(pooled, file);
  });

  test('a restore is refused while an earlier release runs, which holds no lease', async () => {
    const { direct, file } = await backedUp();
    const restored = withClient(`${direct}?application_name=fencepost%20site`, () => restorePostgres(direct, file));
    await expect(restored).rejects.toThrow('is in use');
  });

  test('a backup of a running site has no lease, so a restored site is free', async () => {
    const { pooled, file } = await backedUp();
    await withClient(pooled, renewLease);
    await backUpPostgres(pooled, `${file}.running`);
    await run(pooled, 'DELETE FROM "Throttle"');
    await restorePostgres(pooled, `${file}.running`);
    expect(await run(pooled, 'SELECT FROM "Throttle"')).toEqual([]);
  });

  test('a restore waits for the lease of a process that has crashed', async () => {
    const { pooled, file } = await backedUp();
    await withClient(pooled, renewLease);
    const [{ end }] = await run(
      pooled,
      `UPDATE "Throttle" SET until = until - interval '13 s' RETURNING until::text AS end`,
    );
    await restorePostgres(pooled, file);
    expect(await run(pooled, `SELECT WHERE now() AT TIME ZONE 'UTC' > '${end}'`)).toHaveLength(1);
  });
});
