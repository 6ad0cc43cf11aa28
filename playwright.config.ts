// End-to-end tests against the production build, with a fresh database for each run. Each test starts as a newcomer
// (e2e/support/test.ts). Learners do not see each other's data, so all tests share one server.
import './lib/node/install/typescript.mjs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { defineConfig } from '@playwright/test';
import { findProgram } from './e2e/support/programs.ts';
import { address, data, flags, onlyOnLinux, port } from './e2e/support/settings.ts';
import { withSlashes } from './lib/testing/paths.fixture.ts';

// Playwright forces colours in its workers. With both variables, each Node that a test starts would print a warning.
if (process.env.FORCE_COLOR) delete process.env.NO_COLOR;

const root = import.meta.dirname;
const installs = '**/{git-install,package}.e2e.ts';

export default defineConfig({
  testDir: 'e2e',
  // The longest tests go first, so that the others run beside them.
  projects: [
    { name: 'package', testMatch: installs },
    { name: 'site', testMatch: '**/*.e2e.ts', testIgnore: installs },
  ],
  // typescript.mjs compiles these in a fraction of the time.
  build: { external: ['lib', 'content'].map((folder) => withSlashes(path.join(root, folder, '**'))) },
  outputDir: path.join(root, 'test-results', 'e2e'),
  reporter: [
    ['./e2e/suite/playwright-filter.ts'],
    ['line'],
    ['json', { outputFile: path.join(root, 'test-results', 'e2e.json') }],
  ],
  fullyParallel: true,
  // One more than there are cores, since tests often wait for a timer or an answer.
  workers: availableParallelism() + 1,
  // In CI, a retry records the trace, and tells a flaky test from a broken one. Both fail the run.
  retries: process.env.CI === 'true' ? 1 : 0,
  failOnFlakyTests: true,
  timeout: 60_000,
  expect: { timeout: 10_000 },
  forbidOnly: process.env.CI === 'true',
  use: {
    baseURL: address,
    // Otherwise each test downloads the whole app. This also holds for `browser.newContext()`. Offline tests use
    // network.ts.
    serviceWorkers: 'block',
    // Recording takes longer than many tests do. Ask for it with `--trace on`.
    trace: 'on-first-retry',
    launchOptions: {
      executablePath: findProgram('chromium'),
      // Without memory for tiles, Chromium lays pages out but draws no pixels. Few tests need those.
      args: [...flags, ...(process.env.WITHOUT_PIXELS ? onlyOnLinux('--force-gpu-mem-available-mb=1') : [])],
    },
  },
  webServer: {
    command: 'node e2e/serve.mjs',
    cwd: root,
    url: `${address}/api/health`,
    // It may have to build the site first.
    timeout: 600_000,
    reuseExistingServer: false,
    stdout: 'pipe',
    gracefulShutdown: { signal: 'SIGTERM', timeout: 5_000 },
    env: {
      PORT: String(port),
      NEXTAUTH_URL: address,
      DATABASE_URL: `file:${path.join(data, 'site.db')}`,
      E2E_DATA: data,
      // All tests come from one address.
      GUESTS_PER_HOUR: '100000',
      SIGN_UPS_PER_HOUR: '100000',
    },
  },
});
