// Conformance tests check on real servers what the course says about them. They are a separate run, because they start
// processes and wait for leases to end. Each test file starts its own servers.
import path from 'node:path';
import { defineConfig } from 'vitest/config';

const root = path.dirname(path.dirname(import.meta.dirname));

export default defineConfig({
  root,
  test: {
    include: ['e2e/conformance/**/*.test.ts'],
    setupFiles: ['lib/testing/seed.ts'],
    testTimeout: 60_000,
    hookTimeout: 90_000,
    maxWorkers: 2,
    // Concurrent tests here mostly wait for a server's timeout.
    maxConcurrency: 10,
    // Each worker loads the engine only once, and Node imports it itself, as in the unit tests.
    isolate: false,
    execArgv: ['--import', path.join(root, 'lib/node/install/typescript.mjs')],
    experimental: { viteModuleRunner: false, nodeLoader: false },
  },
});
