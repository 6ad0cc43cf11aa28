// A copy of the code is checked against a schema with one more table, and one more column in each table of a learner.
// @module-tag slow
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { linkFolder } from '#lib/testing/paths.fixture.ts';
import { root } from '#lib/testing/sources.fixture.ts';

const schemas = 'lib/node/data-file/schemas.ts';
const exported = 'lib/node/store/whole-user/export.ts';
const mergeRows = 'lib/node/server/merge/merge-rows.ts';
const rules = 'lib/node/server/merge/rules/';
const mergeCards = 'lib/node/server/merge/merge-cards.ts';

/** What the type checker says, an error in each string. */
function typeErrorsWith(models: string): string[] {
  const copy = mkdtempSync(`${os.tmpdir()}/fencepost-types-`);
  onTestFinished(() => rmSync(copy, { recursive: true }));
  for (const name of ['lib', 'package.json']) cpSync(path.join(root, name), path.join(copy, name), { recursive: true });
  for (const name of ['node_modules', 'content']) linkFolder(path.join(root, name), path.join(copy, name));
  writeFileSync(`${copy}/schema.prisma`, models.replace('../lib', './lib'));
  const config = {
    extends: path.join(root, 'tsconfig.json'),
    compilerOptions: { incremental: false, noErrorTruncation: true, preserveSymlinks: true, types: ['node'] },
    include: [schemas, exported, mergeRows],
  };
  writeFileSync(`${copy}/tsconfig.json`, JSON.stringify(config));
  const env = { ...process.env, PRISMA_SCHEMA_ENGINE_BINARY: process.execPath, CHECKPOINT_DISABLE: '1' };
  const run = (...words: string[]) => spawnSync(process.execPath, words, { cwd: copy, env, encoding: 'utf8' });
  expect(run('node_modules/prisma/build/index.js', 'generate', '--schema', 'schema.prisma').status).toBe(0);
  return run('node_modules/typescript/bin/tsc').stdout.split(/\n(?=\S)/);
}

test('a new column or table fails the type checker until the import reads and merges it', {
  timeout: 240_000,
}, () => {
  const tables: string[] = [];
  const models = readFileSync(path.join(root, 'prisma/schema.prisma'), 'utf8').replace(
    /^model (?!OAuthAccount)(\w+) \{(?=[^}]*userId)/gm,
    (head, table: string) => {
      tables.push(table);
      return `${head}\n  newIn${table} String?`;
    },
  );
  const errors = typeErrorsWith(`${models}\nmodel NewTable {\n  userId String @id\n}\n`);
  const missingIn = (file: string): string[] =>
    errors
      .filter((error) => error.startsWith(file))
      .flatMap((error) => error.match(/Property '(?:newIn)?(\w+)' is missing/)?.[1] ?? []);
  expect(tables).toContain('Plan');
  expect(missingIn(schemas).sort()).toEqual([...tables, 'NewTable'].sort());
  expect(missingIn(exported)).toEqual(['NewTable']);
  // The other rules pick one whole row.
  expect([mergeRows, rules].flatMap(missingIn).sort()).toEqual([
    'Attempt',
    'Draft',
    'ExerciseWork',
    'LessonRead',
    'LevelResult',
    'NewTable',
    'Note',
  ]);
  expect(missingIn(mergeCards)).toEqual(['OwnCard']);
});
