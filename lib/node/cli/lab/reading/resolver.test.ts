// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { around, behaviourOf, client } from '#lib/code/entry/locks.fixture.ts';
import { lockFilesOf } from './program-files.ts';
import { foldersUpFrom } from './project-folder.ts';

/** Each of the `targets` prints its name. */
function project(main, source, targets, manifest = {}, compilerOptions = null, more = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'resolver c#-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    ...Object.fromEntries(targets.split(' ').map((name) => [name, `console.log('${name}');`])),
    ...(compilerOptions && { 'tsconfig.json': JSON.stringify({ compilerOptions, files: [main] }) }),
    'package.json': JSON.stringify(manifest),
    ...Object.fromEntries(Object.entries(more).map(([name, json]) => [name, JSON.stringify(json)])),
    [main]: source,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const read = lockFilesOf(path.join(folder, main));
  const node = (...words) => spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8' }).stdout.trim();
  return { folder, read, node, file: Object.keys(read.imported)[0], doubt: Object.values(read.doubts[''] ?? {})[0] };
}
const mapped = (target, type) => ({ type, imports: { '#a': target } });
const requireFirst = { require: './a.cjs', import: './a.mjs' };
const importFirst = { import: './a.mjs', require: './a.cjs' };

test.each([
  ['lock.js', "import '#a';", 'a.cjs a.mjs', mapped(requireFirst, 'module')],
  ['lock.mjs', "export * from '#a';", 'a.cjs a.mjs', mapped(requireFirst)],
  ['lock.js', "require('#a');", 'a.cjs a.mjs', mapped(importFirst)],
  ['lock.cjs', "import('#a');", 'a.cjs a.mjs', mapped(requireFirst)],
  ['lock.cjs', "require('#a');", 'a.cjs a.mjs', mapped({ 'module-sync': './a.mjs', default: './a.cjs' })],
  ['lock.mjs', "import '#a';", 'a.d.ts a.js b.js', mapped({ types: './a.d.ts', browser: './b.js', node: './a.js' })],
  ['lock.js', "require('own');", 'a.cjs a.mjs', { name: 'own', exports: importFirst }],
  ['lock.mjs', "import './a.js';", 'a.js a.ts', {}],
  ['lock.js', "require('./a');", 'a.js a.ts', {}],
  ['lock.js', "require('./a');", 'a.cjs a.ts a/index.js', {}],
])('%s with %s among %s gets the file that Node runs', (main, source, targets, manifest) => {
  const { file, doubt, node } = project(main, source, targets, manifest);
  expect([file, doubt]).toEqual([node(main), undefined]);
});

test.each([
  ['lock.ts', "import './a.js';", 'a.js a.ts', { type: 'module' }],
  ['lock.ts', "import './a.mjs';", 'a.mjs a.mts', {}],
  ['lock.ts', "import './a';", 'a.js a.ts', {}],
  ['lock.ts', "import './a';", 'a.mts a/index.ts', {}],
  ['lock.ts', "import '#a';", 'a.cts a.mts', mapped(importFirst)],
  ['lock.ts', "import '#a';", 'a.cts a.mts', mapped(requireFirst, 'module')],
  ['lock.cts', "import '#a';", 'a.cts a.mts', mapped(importFirst, 'module')],
  ['lock.cts', "import('#a');", 'a.cts a.mts', mapped(requireFirst)],
  ['lock.mts', "import a = require('#a');", 'a.cts a.mts', mapped(importFirst)],
  ['lock.ts', "import 'own';", 'a.js a.ts', { name: 'own', exports: './a.js' }],
])('%s with %s among %s gets the file that TypeScript compiles', (main, source, targets, manifest) => {
  const { file, node } = project(main, source, targets, manifest, { module: 'nodenext', noLib: true });
  const listed = node(path.resolve('node_modules/typescript/bin/tsc'), '--listFilesOnly');
  expect(listed.split(/\r?\n/).map((line) => line.replace(/.*resolver c#-\w+./, ''))).toEqual([file, main]);
});

test.each([
  ['a.ts, but may mean a.js', "import './a.js';", 'a.js a.ts', {}, {}],
  ['a.cjs, but may mean a.mjs', "import '#a';", 'a.cjs a.mjs', mapped(importFirst), {}],
  ['a.mjs, but may mean a.cjs', "import '#a'; require('#a');", 'a.cjs a.mjs', mapped(importFirst, 'module'), {}],
  ['a.js, but may mean b.js', "import '#a';", 'a.js b.js', mapped({ production: './b.js', default: './a.js' }), {}],
  ['b.ts, but may mean a.js', "import '#a';", 'a.js b.ts', mapped('./a.js'), { paths: { '#a': ['./b.ts'] } }],
  ['out/a.js is built', "import '#a';", 'a.ts out/a.js', mapped('./out/a.js'), { outDir: 'out' }],
])('an import that depends on how the project is run has a doubt: %s', (words, ...rest) => {
  expect(project('lock.ts', ...rest).doubt).toContain(words);
});

test.each([
  ["import './a.js';", ['“./a.js” was read as a.ts, but may mean a.js']],
  ["import type { A } from './a.js';", []],
])('a doubt about %s leaves the gaps %j', (line, gaps) => {
  const source = `${line} ${client} export async function withLock(key, fn) { ${around} }`;
  expect(behaviourOf(project('lock.ts', source, 'a.js a.ts').read).gaps).toEqual(gaps);
});

test('a project ends below the temporary folder, also if that has a second name', () => {
  const { folder } = project('lock.js', '', 'real/app/a.js');
  symlinkSync(path.join(folder, 'real'), path.join(folder, 'link'), 'junction');
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, path.join(folder, 'link'));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(foldersUpFrom(path.join(folder, 'real/app'))).toHaveLength(1);
});

const aliasTo = (file) => ({ paths: { '@/a': [file] } });
const build = (compilerOptions) => ({ 'tsconfig.build.json': { compilerOptions } });
const suffixes = { moduleSuffixes: ['.server', ''] };
const inherited = { 'tsconfig.json': { extends: './base.json' }, 'base.json': { compilerOptions: suffixes } };

test.each([
  ['a second tsconfig', '@/a', 'a.ts', 'b.ts', aliasTo('./a.ts'), build(aliasTo('./b.ts'))],
  ['a suffix', './a', 'a.ts', 'a.server.ts', suffixes, {}],
  ['a suffix before an ending', './a.js', 'a.ts', 'a.server.ts', suffixes, {}],
  ['an inherited suffix', './a', 'a.ts', 'a.server.ts', null, inherited],
  ['a bundler', './a', 'a/index.ts', 'a.mjs', null, {}],
])('an import that %s leads to another file has a doubt', (_, name, file, other, options, more) => {
  const { doubt } = project('lock.ts', `import '${name}';`, `${file} ${other}`, {}, options, more);
  expect(doubt).toContain(`${file}, but may mean ${other}`);
});

test.each([
  ['the same paths', aliasTo('./a.ts')],
  ['no paths', {}],
  ['a suffix that comes second', { ...aliasTo('./a'), moduleSuffixes: ['', '.server'] }],
])('a second tsconfig with %s raises no doubt', (_, options) => {
  const { file, doubt } = project(
    'lock.ts',
    "import '@/a';",
    'a.ts a.server.ts',
    {},
    aliasTo('./a.ts'),
    build(options),
  );
  expect([file, doubt]).toEqual(['a.ts', undefined]);
});
