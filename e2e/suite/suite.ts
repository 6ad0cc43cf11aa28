// Formatting and lint, types, conformance with real servers, unit and engine tests, and end-to-end tests of a
// production build. Every step runs even if another failed, and the last line counts. `npm test -- unit` runs one step,
// and `--all` also runs what the quick run leaves out.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '#lib/node/install/installation.mjs';
import { buildDriver } from '#lib/node/install/prepare.mjs';
import { findProgram } from '../support/programs.ts';
import { checkResult, countsOf, fromPlaywright, fromVitest, hasFailed, summaryOf, type TestResult } from './reports.ts';

const asked = process.argv.slice(2).filter((word) => word !== '--all');
process.env.QUICK_RUN = process.argv.includes('--all') ? '' : 'true';
const total: TestResult[] = [];
const playwright = 'node_modules/@playwright/test/cli.js';

/** The tests that read the lessons, without those that need a browser or a server, or play through whole plans. */
const lessonTests = [
  ...'alike backing card-faces card-paragraph chapters cheat-sheet claims constants diagrams exercise-links facts'.split(
    ' ',
  ),
  ...'find/entries lesson-rules lessons links moved path practice/ideas published quiz/round revised times'.split(' '),
]
  .map((name) => `lib/node/course/${name}.test.ts`)
  .concat('components/lessons/mdx/claim.test.ts', 'lib/quiz/prediction.test.ts', 'lib/testing/wording.test.ts');

/** Runs Node, and answers whether it ended well. Unless it runs `alone`, its output appears when it has ended. */
async function run(args: readonly string[], env: object = {}, alone = asked.length === 1): Promise<boolean> {
  const stdio = alone ? 'inherit' : 'pipe';
  const child = spawn(process.execPath, args, {
    cwd: root,
    stdio: ['ignore', stdio, stdio],
    env: { ...process.env, ...env },
  });
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output.push(chunk));
  const [code] = await once(child, 'close');
  process.stdout.write(Buffer.concat(output));
  return code === 0;
}

function count(name: string, results: readonly TestResult[]): void {
  total.push(...results.map((result) => ({ ...result, file: result.file.replace(root + path.sep, '') })));
  console.log(`\n${name}, at ${Math.round(process.uptime())} s: ${countsOf(results)}\n`);
}

const countCheck = (name: string, isOk: boolean): void => count(name, [checkResult(name, isOk)]);

/** A step whose runner writes a report. It can also fail outside of any test, or die without a report. */
async function suite(
  name: string,
  id: string,
  read: (json: string) => TestResult[],
  start: () => Promise<boolean>,
): Promise<void> {
  const file = path.join(root, 'test-results', `${id}.json`);
  fs.rmSync(file, { force: true });
  const isOk = await start();
  const results = fs.existsSync(file) ? read(fs.readFileSync(file, 'utf8')) : [];
  const isExplained = results.some(hasFailed) || (isOk && results.length > 0);
  count(name, isExplained ? results : [...results, checkResult(name, false)]);
}

function vitest(
  name: string,
  id: string,
  project: string,
  files: readonly string[] = [],
  env: object = {},
): Promise<void> {
  const output = ['--reporter=dot', '--reporter=json', `--outputFile.json=test-results/${id}.json`];
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--project', project, ...output, ...files];
  return suite(name, id, fromVitest, () => run(args, { NO_COLOR: '1', ...env }));
}

const steps = {
  async lint(): Promise<void> {
    const args = ['node_modules/@biomejs/biome/bin/biome', 'ci', '--colors=off', '--error-on-warnings', '.'];
    countCheck('Formatting and lint', await run(args));
  },
  async types(): Promise<void> {
    // Next writes the types of routes and images that the code refers to. A wrong type in a test shows when it runs.
    const hasRoutes = await run(['node_modules/next/dist/bin/next', 'typegen'], { NEXT_TELEMETRY_DISABLED: '1' });
    countCheck('Types', hasRoutes && (await run(['node_modules/typescript/bin/tsc'])));
  },
  conformance: () => vitest('Conformance with real servers', 'conformance', 'conformance'),
  unit: () => vitest('Unit, content and engine tests', 'unit', '!conformance'),
  lessons: () => vitest('Lessons', 'lessons', '!conformance', lessonTests, { QUICK_RUN: '' }),
  async e2e(): Promise<void> {
    const args = [playwright, 'test'];
    const CHROMIUM_PATH = findProgram('chromium') ?? '';
    // Without a Chromium of the system, Playwright downloads its own, once.
    const hasBrowser = CHROMIUM_PATH || (await run([playwright, 'install', '--only-shell', 'chromium']));
    const WITHOUT_CHROMIUM = hasBrowser || process.env.CI ? '' : 'true';
    await suite('End-to-end tests', 'e2e', fromPlaywright, () =>
      run(args, { WITHOUT_PIXELS: 'true', WITHOUT_CHROMIUM }, true),
    );
  },
};

if (asked.some((name) => !(name in steps))) {
  console.error(`usage: npm test -- [--all] [${Object.keys(steps).join(' | ')}]`);
  process.exit(2);
}

/** The tests of the lessons are among the unit tests. */
const isAsked = (name: keyof typeof steps): boolean =>
  asked.includes(name) || (asked.length === 0 && name !== 'lessons');
const step = async (name: keyof typeof steps): Promise<unknown> => isAsked(name) && steps[name]();
const driver = (isAsked('unit') || isAsked('e2e')) && buildDriver();

/** A build that fails is reported by the end-to-end tests, which try again. */
async function build(): Promise<void> {
  if (!isAsked('e2e')) return;
  await driver;
  await run(['prisma/setup.mjs', 'build']);
}

await step('lessons');
// Beside each other, so that no core has to wait for the last part of a step.
await Promise.all([
  Promise.all([step('conformance'), driver]).then(() => step('unit')),
  step('lint')
    .then(() => step('types'))
    .then(build),
]);
await step('e2e');

const isQuick = process.env.QUICK_RUN && (isAsked('conformance') || isAsked('unit') || isAsked('e2e'));
console.log(summaryOf(total, isQuick ? ['npm test -- --all', ...asked].join(' ') : null).join('\n'));
process.exitCode = total.some(hasFailed) ? 1 : 0;
