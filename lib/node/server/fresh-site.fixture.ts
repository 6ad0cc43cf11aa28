// Gives a test file its own migrated database, and no cookies. In the project `postgres` that is a schema of the test
// run's server, and otherwise a file in a temporary folder.
import 'server-only';
import '#lib/testing/quick-hashes.mjs';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { closeDatabase, type Database, database, setDatabase } from '#lib/node/store/database.ts';
import { Prisma, type PrismaClient } from '#lib/node/store/generated/client.ts';
import { freshSchema, isOnPostgres } from '#lib/node/store/postgres/schema.fixture.ts';
import { migrate } from '#lib/node/store/sqlite/apply-migrations.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';
import { prismaOn } from '#lib/node/store/sqlite/prisma.fixture.ts';
import { jar } from './request/next-headers.fixture.ts';

export const sessionCookie = 'next-auth.session-token';

export type Site = {
  readonly db: PrismaClient;
  /** A file of SQLite, or an address of PostgreSQL. */
  readonly file: string;
  readonly cookies: Map<string, string>;
  /** The same database, as another process has it. */
  open(): Promise<Database>;
  newUser(): Promise<string>;
  /** Every row of every table but the counts of limits, to compare what is stored at two moments. */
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

async function freshFile() {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const file = path.join(folder, 'test.db');
  if (migrated) writeFileSync(file, migrated);
  else migrated = readFileSync(await migratedFile(folder));
  const db = prismaOn(file);
  return { file, db, open: () => openSqlite(file), close: () => db.$disconnect() };
}

const tables = Object.values(Prisma.ModelName).filter((name) => name !== 'Throttle');

/** What sessions need, for a test that brings its own database. */
export function setSiteSettings(): void {
  process.env.NEXTAUTH_SECRET = 'a secret that only the tests know';
  process.env.NEXTAUTH_URL = 'http://localhost:3000';
  jar.clear();
}

export async function openSite(): Promise<Site> {
  const { file, db, open, close } = await (isOnPostgres ? freshSchema() : freshFile());
  process.env.DATABASE_URL = isOnPostgres ? file : `file:${file}`;
  setSiteSettings();
  setDatabase(open);
  await database();
  return {
    db,
    file,
    cookies: jar,
    open,
    newUser: async () => (await db.user.create({ data: { id: randomUUID() } })).id,
    async everything() {
      const dump: Record<string, readonly unknown[]> = {};
      // Any transaction leaves a new mark, also one that changes nothing.
      for (const name of tables.filter((one) => one !== 'LastWrite').toSorted()) {
        dump[name] = await db.$queryRawUnsafe(`SELECT * FROM "${name}" ORDER BY ${isOnPostgres ? '1, 2' : 'rowid'}`);
      }
      return dump;
    },
    async close() {
      await close();
      await closeDatabase();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
