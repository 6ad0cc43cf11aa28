// Every test that needs no browser. `server-only` throws outside Next, so it is replaced by an empty module here.
import { existsSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { defineConfig } from 'vitest/config';
import { readSelection } from './e2e/suite/selection.ts';
import { isTest, read, sources } from './lib/testing/sources.fixture.ts';

const root = import.meta.dirname;
const { base, named } = readSelection();

/** These tests need modules of their own, because they replace some, or change what a module keeps. */
export const isolated = [
  'app/api/health/route.test.ts',
  'app/api/model/route.test.ts',
  'app/practice/mock-actions.test.ts',
  'components/demo/playground/one-scale.test.ts',
  'components/shell/find/load-finder.test.ts',
  'lib/browser/**/*.test.ts',
  'lib/node/store/formats.test.ts',
  'lib/node/server/cards/import/import.test.ts',
  'lib/node/server/merge/both-texts.test.ts',
  'lib/node/server/account/password.test.ts',
  'lib/node/store/sqlite/*.test.ts',
  'lib/testing/recipes.test.ts',
];

/**
 * Each worker loads the engine and reads the lessons only once. Node imports the files itself, because Vite turns each
 * use of an import into a call, which slows the searches down.
 */
const sharing = {
  exclude: isolated,
  isolate: false,
  execArgv: [
    // Optimising a function with its callees pays off only in the long searches.
    ...(base === 'light' ? ['--no-turbo-inlining'] : []),
    // The engine makes many short-lived objects.
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    '--import',
    pathToFileURL(path.join(root, 'lib/node/install/typescript.mjs')).href,
  ],
  experimental: { viteModuleRunner: false, nodeLoader: false },
};

/** These prove rules in long histories. Each of their queries runs on PostgreSQL in another test. */
const onlySqlite = [
  'cards/review/counts',
  'cards/review/round',
  'merge/move',
  'plan/learner/promise',
  'practice/mock-choice',
  'progress/last-morning',
  'progress/spoken',
].map((name) => `lib/node/server/${name}.test.ts`);

/** The store is tested through the code that uses it. Those tests run again on PostgreSQL. */
const usingStore = sources
  .filter((file) => /^(lib\/node\/(server|store)|app)\/.*\.test\.ts$/.test(file) && !file.includes('/sqlite/'))
  .filter((file) => /openSite\(|export\.fixture/.test(read(file)) && !onlySqlite.includes(file));
const onlyPostgres = 'lib/node/store/postgres/*.test.ts';
const postgres = { env: { TEST_DATABASE: 'postgres' }, globalSetup: 'e2e/suite/start-postgres.mjs' };
const onPostgres = [
  { ...postgres, ...sharing, name: 'postgres', include: [...usingStore, onlyPostgres] },
  { ...postgres, name: 'postgres, isolated', include: usingStore.filter((file) => isolated.includes(file)) },
];

/**
 * Temporary databases are in memory if possible, since SQLite waits for a disk at every write. Tests compare paths, so
 * they need the real one: macOS gives a link, and Windows may give a short name.
 */
const temporary = realpathSync.native(process.platform === 'linux' && existsSync('/dev/shm') ? '/dev/shm' : tmpdir());

/** Loading these would take time in a quick run, although all their tests are skipped. */
const unloaded = (base === 'light' ? sources : [])
  .filter((file) => isTest(file) && !named.some((one) => one.file === file))
  .filter((file) => /^\/\/ @module-tag slow/m.test(read(file)));

const unit = [
  { name: 'isolated', include: isolated, execArgv: ['--no-opt', '--min-semi-space-size=32'] },
  {
    ...sharing,
    name: 'shared',
    include: ['{app,components,content,lib,e2e/suite,e2e/support}/**/*.test.{ts,tsx}'],
    exclude: [...isolated, onlyPostgres],
  },
  ...onPostgres,
].map((project) => ({
  ...project,
  exclude: [...('exclude' in project ? project.exclude : []), ...unloaded],
  setupFiles: ['lib/testing/fail-on-console.ts'],
  env: { TMPDIR: temporary, TEMP: temporary, ...('env' in project && project.env) },
}));

const ollamaTest = 'e2e/conformance/ollama.test.ts';

/** These check on real servers what the course says about them. Each file starts its own servers. */
const conformance = {
  ...sharing,
  name: 'conformance',
  include: ['e2e/conformance/**/*.test.ts'],
  exclude: [ollamaTest],
  hookTimeout: 90_000,
  // Concurrent tests here mostly wait for a server's timeout.
  maxConcurrency: 10,
};

/** It runs last and alone, since its threads wait for each other when another test takes a core. */
const ollama = { ...sharing, name: 'conformance, Ollama', include: [ollamaTest], sequence: { groupOrder: 1 } };

export default defineConfig({
  root,
  resolve: { alias: { 'server-only': 'data:text/javascript,' } },
  test: {
    setupFiles: ['lib/testing/seed.ts'],
    runner: path.join(root, 'e2e/suite/vitest-runner.ts'),
    tags: [{ name: 'slow', description: 'Left out of plain `npm test`.' }],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    maxWorkers: '100%',
    projects: [...unit, conformance, ollama].map((test) => ({ extends: true, test })),
  },
});
