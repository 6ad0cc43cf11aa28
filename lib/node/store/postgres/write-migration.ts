// Writes the next migration for both databases: compares today's schema with the one of the last migration. This needs
// Prisma's schema engine. The command `prisma migrate` would download it as a binary, which fails on a closed network,
// so this loads the WebAssembly version from npm.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import {
  bindMigrationAwareSqlAdapterFactory,
  type SqlMigrationAwareDriverAdapterFactory,
} from '@prisma/driver-adapter-utils';
import type { SchemaEngine } from '@prisma/schema-engine-wasm';
import { root } from '#lib/node/install/installation.mjs';
import { forPostgres } from '#lib/node/install/prepare.mjs';

const here = path.join(root, 'prisma');
const lastSchema = path.join(here, 'migrations', 'schema.prisma');

/** Stands in for a server, and answers every question with no rows. */
const silent = {
  provider: 'postgres',
  adapterName: 'none',
  queryRaw: async () => ({ columnNames: [], columnTypes: [], rows: [] }),
  executeRaw: async () => 0,
  executeScript: async () => {},
  startTransaction: () => Promise.reject(new Error('There is no server.')),
  dispose: async () => {},
} as const;
const noPostgres = { ...silent, connect: async () => silent, connectToShadowDb: async () => silent };

async function loadEngine(): Promise<typeof SchemaEngine> {
  // The engine reports a panic here. Without this object the error would only name a missing property.
  Object.assign(globalThis, { PRISMA_WASM_PANIC_REGISTRY: { set_message: console.error } });
  const glueName = '@prisma/schema-engine-wasm/schema_engine_bg';
  const glue = await import(glueName);
  const bytes = readFileSync(new URL('schema_engine_bg.wasm', import.meta.resolve(glueName)));
  const { instance } = await WebAssembly.instantiate(bytes, { './schema_engine_bg.js': glue });
  glue.__wbg_set_wasm(instance.exports);
  (instance.exports.__wbindgen_start as () => void)();
  return glue.SchemaEngine;
}

let engineClass: ReturnType<typeof loadEngine> | undefined;

async function diff(before: string, after: string, adapter: SqlMigrationAwareDriverAdapterFactory): Promise<string> {
  engineClass ??= loadEngine();
  const Engine = await engineClass;
  const datamodel = (content: string) => ({
    tag: 'schemaDatamodel' as const,
    files: [{ path: 'schema.prisma', content }],
  });
  // The engine asks for a connection, although it only compares two texts.
  const connection = bindMigrationAwareSqlAdapterFactory(adapter);
  const engine = await Engine.new({ datamodels: [['schema.prisma', after]] }, () => {}, connection);
  const { stdout } = await engine.diff({
    from: datamodel(before),
    to: datamodel(after),
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
  });
  return stdout ?? '';
}

/** Ids are compared and sorted by their bytes, as in SQLite, whatever language the server is set to. */
export async function postgresDiff(before: string, after: string): Promise<string> {
  const sql = await diff(forPostgres(before), forPostgres(after), noPostgres);
  return sql.replace(/ TEXT\b/g, ' TEXT COLLATE "C"');
}

/** `name` is in snake_case. */
export async function writeMigration(name: string): Promise<void> {
  const before = readFileSync(lastSchema, 'utf8');
  const after = readFileSync(path.join(here, 'schema.prisma'), 'utf8');
  const stamp = new Date().toISOString().replace(/\D/g, '').slice(0, 14);
  const scripts = {
    migrations: await diff(before, after, new PrismaBetterSqlite3({ url: ':memory:' })),
    postgres: await postgresDiff(before, after),
  };
  for (const [parent, sql] of Object.entries(scripts)) {
    const folder = path.join(here, parent, `${stamp}_${name}`);
    mkdirSync(folder);
    writeFileSync(path.join(folder, 'migration.sql'), sql);
    console.log(path.relative(process.cwd(), folder));
  }
  writeFileSync(lastSchema, after);
}
