import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { linkFolder } from '#lib/testing/paths.fixture.ts';
import { lockFilesOf } from './program-files.ts';

/** The names start at the package `app`, whose `src/lock.ts` imports `name`. */
function read(name, files, links = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'project-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  function place(file) {
    mkdirSync(path.dirname(path.join(folder, 'app', file)), { recursive: true });
    return path.join(folder, 'app', file);
  }
  const all = { 'package.json': {}, 'src/lock.ts': `import '${name}';`, 'src/a.ts': '', ...files };
  for (const [file, text] of Object.entries(all))
    writeFileSync(place(file), typeof text === 'string' ? text : JSON.stringify(text));
  for (const [link, target] of Object.entries(links)) linkFolder(place(target), place(link));
  const found = lockFilesOf(place('src/lock.ts'));
  return { ...found, file: found.links['']?.[name] };
}
const aliasTo = (...targets) => ({ compilerOptions: { paths: { '@/*': targets } } });
const baseUrl = { compilerOptions: { baseUrl: 'src' } };

test.each([
  ['paths', '@/a.js', { 'tsconfig.json': aliasTo('./none/*', './src/*') }],
  ['a baseUrl in jsconfig.json', 'a', { 'jsconfig.json': baseUrl }],
  [
    'extends, comments and a byte-order mark',
    '@/a',
    {
      'tsconfig.json': '\uFEFF{ // The base\r\n"extends": "./config/base", }',
      'config/base.json': aliasTo('../src/*'),
    },
  ],
  ['imports in package.json', '#own/a', { 'package.json': { imports: { '#own/*': './src/*.js' } } }],
])('an import is found through %s', (_, name, files) => {
  expect(read(name, files)).toMatchObject({ file: 'a.ts', problems: [] });
});

test('a workspace’s own package is read, and brings its version of the client', () => {
  const files = {
    '../package.json': { workspaces: ['*'] },
    '../db/package.json': { exports: './main.ts', dependencies: { redis: '4' } },
    '../db/main.ts': "import 'redis';",
  };
  expect(read('db', files, { '../node_modules/db': '../db' })).toMatchObject({
    file: '../../db/main.ts',
    nodeRedis: { versions: [4] },
  });
});

test.each([
  ['a file outside the project', '@/b', { 'tsconfig.json': aliasTo('../*'), '../b.json': '1' }],
  ['a hidden file', '#b', { 'package.json': { imports: { '#b': './.b.json' } }, '.b.json': '1' }],
  ['an installed package', 'b', { 'node_modules/b/index.js': '' }],
  ['a file with the name of a client', 'redis', { 'tsconfig.json': baseUrl, 'src/redis.ts': '' }],
])('%s is not read', (_, name, files) => {
  expect(read(name, files).imported).toEqual({});
});

test.each([
  ['../tsconfig.json is not valid JSON at line 2', undefined, { 'tsconfig.json': '{ "a": 1\n"b": 2 }' }],
  ['../package.json is not valid JSON', 'a.ts', { 'package.json': '{', 'tsconfig.json': aliasTo('./src/*') }],
  [
    '@tsconfig/node20/tsconfig.json is missing',
    'a.ts',
    { 'tsconfig.json': { extends: '@tsconfig/node20/tsconfig.json', ...aliasTo('./src/*') } },
  ],
])('the answer says that %s, and the other settings apply', (words, file, files) => {
  expect(read('@/a', files)).toMatchObject({ file, problems: [expect.stringContaining(words)] });
});

const asking = (redis) => ({ dependencies: { redis } });

test.each([
  ['a range', [5], { 'package.json': asking('^5.8.0') }],
  ['an old range', [3], { 'package.json': asking('~2.8') }],
  ['a wide range', [6, 5, 4], { 'package.json': asking('>=4.6') }],
  ['a tag', [6, 5, 4, 3], { 'package.json': asking('latest') }],
  ['the root of a workspace', [4], { '../package.json': asking('4.x') }],
  [
    'the installed package',
    [4],
    { 'package.json': asking('^5'), 'node_modules/redis/package.json': { version: '4.7.0' } },
  ],
  [
    'a hoisted package',
    [4],
    { 'package.json': asking('*'), '../node_modules/redis/package.json': { version: '4.7.0' } },
  ],
  [
    'a range that the hoisted package does not fit',
    [5],
    { 'package.json': asking('^5'), '../node_modules/redis/package.json': { version: '4.7.0' } },
  ],
])('%s leaves the versions %j of node-redis open', (_, versions, files) => {
  expect(read('redis', files)).toMatchObject({ nodeRedis: { versions }, dependencies: ['redis'] });
});

test('@redis/client 1 is node-redis 4', () => {
  const files = { 'package.json': { dependencies: { '@redis/client': '^1.5' } } };
  expect(read('@redis/client', files).nodeRedis.versions).toEqual([4]);
});
