// `npm test`: everything, from a bare clone. Installs, then formatting and lint, types, conformance with real servers, unit and engine
// tests, a production build, and end-to-end tests in a real Chromium. Every step runs even if one before it failed;
// the last line counts. `npm test -- unit` (or lint, types, conformance, e2e) runs one step.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { checkNode, root } from '../lib/node/command/installation.mjs';
import { generateClient, installPackages } from '../lib/node/command/prepare.mjs';

const bin = (...parts) => path.join(root, 'node_modules', ...parts);
const results = path.join(root, 'test-results');
const total = { passed: 0, failed: 0, skipped: 0 };

/** Runs Node, and answers whether it ended well. With `inOnePiece` its output appears when it has ended, for steps that run beside others. */
function run(args, { env = {}, inOnePiece = false } = {}) {
  return new Promise((resolve) => {
    const stdio = inOnePiece ? ['ignore', 'pipe', 'pipe'] : 'inherit';
    const child = spawn(process.execPath, args, { cwd: root, stdio, env: { ...process.env, ...env } });
    const output = [];
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk));
    child.once('close', (code) => {
      process.stdout.write(Buffer.concat(output));
      resolve(code === 0);
    });
  });
}

function count(name, { passed, failed, skipped }) {
  total.passed += passed;
  total.failed += failed;
  total.skipped += skipped;
  console.log(`\n${name}: ${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}\n`);
}

/** A step that is one check. */
async function check(name, args) {
  const ok = await run(args);
  count(name, { passed: ok ? 1 : 0, failed: ok ? 0 : 1, skipped: 0 });
}

/** A step whose runner writes a report; a runner that dies without one has failed. */
async function suite(name, report, args, read, options) {
  const file = path.join(results, report);
  fs.mkdirSync(results, { recursive: true });
  fs.rmSync(file, { force: true });
  const ok = await run(args, options);
  const counts = fs.existsSync(file)
    ? read(JSON.parse(fs.readFileSync(file, 'utf8')))
    : { passed: 0, failed: 1, skipped: 0 };
  // A runner can fail outside of any test, for instance when a file does not load.
  if (!ok && counts.failed === 0) counts.failed = 1;
  if (counts.passed + counts.failed === 0) counts.failed = 1;
  count(name, counts);
}

const fromVitest = (report) => ({
  passed: report.numPassedTests,
  failed:
    report.numFailedTests +
    report.testResults.filter((file) => file.status === 'failed' && file.assertionResults.length === 0).length,
  skipped: report.numPendingTests + report.numTodoTests,
});

function vitest(name, step, config) {
  const report = `${step}.json`;
  const output = ['--reporter=dot', '--reporter=json', `--outputFile.json=test-results/${report}`];
  const args = [bin('vitest', 'vitest.mjs'), 'run', '--config', config, ...output];
  return suite(name, report, args, fromVitest, {
    env: { NO_COLOR: '1' },
    inOnePiece: asked.length !== 1,
  });
}

const fromPlaywright = ({ stats, errors }) => ({
  passed: stats.expected + stats.flaky,
  failed: stats.unexpected + errors.length,
  skipped: stats.skipped,
});

/**
 * The system's Chromium where there is one; else Playwright's own, downloaded once. The headless shell comes first: it renders
 * pages in the same way, and opens one with a third of the CPU time, since it draws no window around it.
 */
async function findBrowser() {
  if (process.env.CHROMIUM_PATH) return process.env.CHROMIUM_PATH;
  const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];
  const system = names.map((name) => `/usr/bin/${name}`).find((file) => fs.existsSync(file));
  if (system) return system;
  console.log('No Chromium on this machine: asking Playwright for its own…');
  if (await run([bin('@playwright', 'test', 'cli.js'), 'install', '--only-shell', 'chromium'])) return '';
  console.error(
    'No Chromium to test in. Install one (on Debian: apt-get install chromium-headless-shell) or set CHROMIUM_PATH.',
  );
  return null;
}

const steps = {
  lint: () =>
    check('Formatting and lint', [
      bin('@biomejs', 'biome', 'bin', 'biome'),
      'ci',
      '--colors=off',
      '--error-on-warnings',
      '.',
    ]),
  types: async () => {
    // Next writes the types of routes and images that the code refers to. A wrong type in a test shows when it runs.
    const ok = await run([bin('next', 'dist', 'bin', 'next'), 'typegen'], { env: { NEXT_TELEMETRY_DISABLED: '1' } });
    if (ok)
      await check('Types', [bin('typescript', 'bin', 'tsc'), '--noEmit', '--project', 'e2e/tsconfig.source.json']);
    else count('Types', { passed: 0, failed: 1, skipped: 0 });
  },
  conformance: () => vitest('Conformance with real servers', 'conformance', 'e2e/conformance/vitest.config.ts'),
  unit: () => vitest('Unit, content and engine tests', 'unit', 'lib/vitest.config.ts'),
  e2e: async () => {
    const browser = await findBrowser();
    if (browser === null) return count('End-to-end tests', { passed: 0, failed: 1, skipped: 0 });
    await suite(
      'End-to-end tests',
      'e2e.json',
      [bin('@playwright', 'test', 'cli.js'), 'test', '--config', 'e2e/playwright.config.ts'],
      fromPlaywright,
      { env: { CHROMIUM_PATH: browser } },
    );
  },
};

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in steps));
if (unknown.length > 0) {
  console.error(`usage: npm test [-- ${Object.keys(steps).join(' | ')}]`);
  process.exit(2);
}
checkNode();
installPackages();
generateClient();
// Where the SQLite driver has to be compiled, that takes a minute of one core.
const driver = run(['prisma/setup.mjs', 'prepare']);
const isAsked = (name) => asked.length === 0 || asked.includes(name);
const step = async (name) => isAsked(name) && steps[name]();
/** A build that fails is reported by the end-to-end tests, which try again. */
const build = async () => (await driver) && isAsked('e2e') && run(['e2e/build.mjs']);

/** The program that builds the driver has printed why it failed. */
const unit = async () => ((await driver) ? step('unit') : process.exit(1));

// Beside each other, so that no core has to wait for the last part of a step.
await Promise.all([
  step('conformance').then(unit),
  step('lint')
    .then(() => step('types'))
    .then(build),
]);
await step('e2e');
console.log(`${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`);
process.exitCode = total.failed > 0 ? 1 : 0;
