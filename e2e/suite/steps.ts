// Starts the program of each step, and reads its results.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { root } from '#lib/node/install/installation.mjs';
import { read, sources } from '#lib/testing/sources.fixture.ts';
import { findProgram } from '../support/programs.ts';
import type { StepName } from './options.ts';
import { stepOf } from './plan.ts';
import { checkResult, fromPlaywright, fromVitest, hasFailed, type TestResult } from './reports.ts';
import type { TestSelection } from './selection.ts';

export type StepRun = { readonly name: StepName; readonly selection: TestSelection; readonly shard?: string };

const playwright = 'node_modules/@playwright/test/cli.js';

/** Runs Node, and answers whether it ended well. If `isQuiet`, its standard output shows only after a failure. */
async function runNode(args: readonly string[], env: object = {}, isQuiet = true): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    cwd: root,
    stdio: ['ignore', isQuiet ? 'pipe' : 'inherit', 'inherit'],
    env: { ...process.env, ...env },
  });
  const [[code], output] = await Promise.all([once(child, 'close'), child.stdout && text(child.stdout)]);
  if (code !== 0 && output) console.log(output);
  return code === 0;
}

/** If it fails, the end-to-end tests report that. */
export const build = (): Promise<boolean> => runNode(['lib/node/install/setup.mjs', 'build'], {}, false);

/** A runner can also fail outside of any test, or die without a report. */
async function runTests(
  { name, selection, shard }: StepRun,
  parse: (json: string) => TestResult[],
  args: readonly string[],
  env: object,
): Promise<TestResult[]> {
  const report = path.join(root, 'test-results', `${name}.json`);
  const TEST_SELECTION = path.join(root, 'test-results', `${name}-selection.json`);
  fs.rmSync(report, { force: true });
  fs.writeFileSync(TEST_SELECTION, JSON.stringify(selection));
  // A whole step takes many minutes, so it shows its progress.
  const isOk = await runNode(
    [...args, ...(shard ? [`--shard=${shard}`] : [])],
    { ...env, TEST_SELECTION },
    selection.base !== 'all',
  );
  const results = fs.existsSync(report) ? parse(fs.readFileSync(report, 'utf8')) : [];
  const isExplained = results.some(hasFailed) || (isOk && results.length > 0);
  return isExplained ? results : [...results, checkResult(name, false)];
}

function vitest(run: StepRun): Promise<TestResult[]> {
  const { base, named } = run.selection;
  const needsPostgres = base === 'all' || named.length > 0;
  const unit = ['isolated', 'shared', ...(needsPostgres ? ['postgres*'] : [])];
  const projects = (run.name === 'conformance' ? ['conformance*'] : unit).map((name) => `--project=${name}`);
  const output = ['--reporter=dot', '--reporter=json', `--outputFile.json=test-results/${run.name}.json`];
  const files = base === 'none' ? named.map(({ file }) => file) : [];
  const args = ['node_modules/vitest/vitest.mjs', 'run', ...projects, ...output, ...files];
  return runTests(run, fromVitest, args, { NO_COLOR: '1' });
}

async function browser(run: StepRun): Promise<TestResult[]> {
  const { base, named } = run.selection;
  // Loading the other files would take as long as the journeys do.
  const isNeeded = (file: string): boolean =>
    named.some((name) => name.file === file) || (base === 'light' && read(file).includes('@journey'));
  const files = base === 'all' ? [] : sources.filter((file) => stepOf(file) === 'e2e' && isNeeded(file));
  // Without an installed browser, Playwright downloads its own, once.
  const hasBrowser =
    findProgram('chromium') || (await runNode([playwright, 'install', '--no-shell', 'chromium'], {}, false));
  const env = { WITHOUT_PIXELS: 'true', WITHOUT_CHROMIUM: hasBrowser || process.env.CI ? '' : 'true' };
  return runTests(run, fromPlaywright, [playwright, 'test', ...files], env);
}

async function lint(): Promise<TestResult[]> {
  const args = [
    'node_modules/@biomejs/biome/bin/biome',
    'ci',
    '--colors=off',
    '--reporter=summary',
    '--error-on-warnings',
  ];
  return [checkResult('lint (`npm run format` mends most of it, and shows the rest)', await runNode(args))];
}

async function types(): Promise<TestResult[]> {
  // Next writes the types that pages and routes must have.
  const hasRoutes = await runNode(['node_modules/next/dist/bin/next', 'typegen'], { NEXT_TELEMETRY_DISABLED: '1' });
  return [checkResult('types', hasRoutes && (await runNode(['node_modules/typescript/bin/tsc'])))];
}

export const steps: Record<StepName, { readonly title: string; run(run: StepRun): Promise<TestResult[]> }> = {
  lint: { title: 'Formatting and lint', run: lint },
  types: { title: 'Types', run: types },
  lessons: { title: 'Lessons', run: vitest },
  unit: { title: 'Unit, content and engine tests', run: vitest },
  conformance: { title: 'Conformance', run: vitest },
  e2e: { title: 'End-to-end tests', run: browser },
};
