// Gives a test file its own migrated database in a temporary folder, and no cookies.
import 'server-only';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { closeDatabase, database, setDatabase } from '#lib/node/store/database.ts';
import type { PrismaClient } from '#lib/node/store/generated/client.ts';
import { migrate } from '#lib/node/store/sqlite/apply-migrations.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';
import { prismaOn } from '#lib/node/store/sqlite/prisma.fixture.ts';
import { jar } from './request/next-headers.fixture.ts';

export const sessionCookie = 'next-auth.session-token';

export type Site = {
  readonly db: PrismaClient;
  readonly file: string;
  readonly cookies: Map<string, string>;
  newUser(): Promise<string>;
  /** Every row of every table, to compare what is stored at two moments. */
  everything(): Promise<Readonly<Record<string, readonly unknown[]>>>;
  close(): Promise<void>;
};

/** Creates a database as `npm start` does. */
export async function migratedFile(folder: string): Promise<string> {
  const file = path.join(folder, 'test.db');
  await migrate(file);
  return file;
}

// Test files that share modules also share this address, because the site reads its environment once.
const folder = path.join(os.tmpdir(), `fencepost-site-${process.pid}`);
let migrated: Buffer | undefined;

export async function openSite(): Promise<Site> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const file = path.join(folder, 'test.db');
  if (migrated) writeFileSync(file, migrated);
  else migrated = readFileSync(await migratedFile(folder));
  process.env.DATABASE_URL = `file:${file}`;
  process.env.NEXTAUTH_SECRET = 'a secret that only the tests know';
  process.env.NEXTAUTH_URL = 'http://localhost:3000';
  jar.clear();
  setDatabase(() => openSqlite(file));
  await database();
  const db = prismaOn(file);
  // Tests date reviews in the past, but expect today's rules.
  await db.ruleChange.updateMany({ data: { since: new Date(0) } });
  return {
    db,
    file,
    cookies: jar,
    newUser: async () => (await db.user.create({ data: { id: randomUUID() } })).id,
    async everything() {
      const tables = await db.$queryRawUnsafe<{ name: string }[]>(
        `SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND name NOT LIKE '_prisma%' ORDER BY name`,
      );
      const dump: Record<string, readonly unknown[]> = {};
      for (const { name } of tables) {
        dump[name] = await db.$queryRawUnsafe<unknown[]>(`SELECT * FROM "${name}" ORDER BY rowid`);
      }
      return dump;
    },
    async close() {
      await db.$disconnect();
      await closeDatabase();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
