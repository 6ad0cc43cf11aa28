// Writes the next migration: compares today's schema with the one of the last migration. This needs Prisma's schema
// engine. The command `prisma migrate` would download it as a binary, which fails on a closed network, so this loads
// the WebAssembly version from npm.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import { bindMigrationAwareSqlAdapterFactory } from '@prisma/driver-adapter-utils';
import type { SchemaEngine } from '@prisma/schema-engine-wasm';
import { root } from '#lib/node/install/installation.mjs';

const here = path.join(root, 'prisma');
const migrations = path.join(here, 'migrations');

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

/** `name` is in snake_case. */
export async function writeMigration(name: string): Promise<void> {
  const Engine = await loadEngine();
  const before = readFileSync(path.join(migrations, 'schema.prisma'), 'utf8');
  const after = readFileSync(path.join(here, 'schema.prisma'), 'utf8');
  const datamodel = (content: string) => ({
    tag: 'schemaDatamodel' as const,
    files: [{ path: 'schema.prisma', content }],
  });
  // The engine asks for a connection, although it only compares two texts.
  const connection = bindMigrationAwareSqlAdapterFactory(new PrismaBetterSqlite3({ url: ':memory:' }));
  const engine = await Engine.new({ datamodels: [['schema.prisma', after]] }, () => {}, connection);
  const { stdout: sql } = await engine.diff({
    from: datamodel(before),
    to: datamodel(after),
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
  });
  const stamp = new Date().toISOString().replace(/\D/g, '').slice(0, 14);
  const folder = path.join(migrations, `${stamp}_${name}`);
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'migration.sql'), sql ?? '');
  writeFileSync(path.join(migrations, 'schema.prisma'), after);
  console.log(path.relative(process.cwd(), folder));
}
