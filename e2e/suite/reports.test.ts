// The suite counts what really happened. These tests run both runners on small files, and read their reports.
// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { pathFrom } from '#lib/testing/paths.fixture.ts';
import { root } from '#lib/testing/sources.fixture.ts';
import { adviceOn } from '../support/programs.ts';
import { countsOf, fromPlaywright, fromVitest, summaryOf, type TestResult } from './reports.ts';

mkdirSync(path.join(root, 'test-results'), { recursive: true });
const folder = mkdtempSync(path.join(root, 'test-results', 'counting-'));
const report = path.join(folder, 'report.json');
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Environment = Readonly<Record<string, string>>;

function runNode(args: readonly string[], env: Environment): string {
  const own = { CI: '', TEST_SELECTION: '', PLAYWRIGHT_JSON_OUTPUT_FILE: report, ...env };
  rmSync(report, { force: true });
  spawnSync(process.execPath, args, { cwd: root, env: { ...process.env, ...own }, stdio: 'ignore' });
  return readFileSync(report, 'utf8');
}

const vitest = (args: readonly string[], env: Environment): TestResult[] =>
  fromVitest(
    runNode(['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', `--outputFile=${report}`, ...args], env),
  );
const playwright = (args: readonly string[], env: Environment): TestResult[] =>
  fromPlaywright(
    runNode(
      ['node_modules/@playwright/test/cli.js', 'test', '--reporter=./e2e/suite/playwright-filter.ts,json', ...args],
      env,
    ),
  );

const sample = (runner: string, isRetry: string): string => `
  import { expect, test } from '${runner}';
  import { needs, programPath } from '../../e2e/support/programs.ts';
  test('passes', () => {});
  test('fails', () => expect(1).toBe(2));
  let tries = 0;
  test('wavers', () => expect(${isRetry}).toBe(true));
  test('walks @journey', () => {});
  test('needs a browser', needs('chromium'), () => void programPath('chromium'));
  test('needs it too', needs('chromium'), () => void programPath('chromium'));`;

writeFileSync(`${folder}/sample.test.ts`, sample('vitest', '++tries > 1'));
writeFileSync(`${folder}/sample.spec.ts`, sample('@playwright/test', 'test.info().retry > 0'));
writeFileSync(
  `${folder}/playwright.config.ts`,
  "export default { retries: 1, outputDir: 'output', testMatch: '*.spec.ts' };",
);
writeFileSync(`${folder}/vitest.config.ts`, 'export default {};');

function selecting(selection: object): Environment {
  writeFileSync(`${folder}/selection.json`, JSON.stringify(selection));
  return { TEST_SELECTION: `${folder}/selection.json` };
}

const without = { CHROMIUM_PATH: path.join(folder, 'nothing') };

describe.each([
  ['Vitest', (env: Environment, only = '.') => vitest(['--root', folder, '--retry=1', '-t', only, 'sample.test'], env)],
  ['Playwright', (env: Environment, only = '.') => playwright(['--config', folder, '--grep', only], env)],
])('the end of a run of %s', (_, run) => {
  test('names a missing program once, and a failed and a flaky test with their error and its line', () => {
    expect(summaryOf(run(without)).slice(2)).toEqual([
      'Tests were skipped because:',
      `  chromium is not installed. ${adviceOn('chromium')}`,
      'These failed:',
      expect.stringMatching(/sample\.\w+\.ts: fails$/),
      expect.stringMatching(/Error: expect/),
      expect.stringMatching(/at .*sample\.\w+\.ts:5:/),
      'These passed only on a retry, and count as failed:',
      expect.stringMatching(/sample\.\w+\.ts: wavers$/),
      expect.stringMatching(/Error: expect/),
      expect.stringMatching(/at .*sample\.\w+\.ts:7:/),
      'To repeat only these: npm test -- --failed',
      '2 passed, 2 failed, 2 skipped',
    ]);
  });

  test('counts a missing program as a failure in CI', () => {
    const results = run({ ...without, CI: 'true' }, 'needs a browser');
    expect(countsOf(results.filter(({ title }) => title === 'needs a browser'))).toBe('0 passed, 1 failed, 0 skipped');
  });
});

test('a file that does not load has failed, and its error is shown', () => {
  writeFileSync(`${folder}/broken.test.ts`, "throw new Error('broken');");
  const results = vitest(['--root', folder, 'broken.test'], {});
  expect(countsOf(results)).toBe('0 passed, 1 failed, 0 skipped');
  expect(summaryOf(results)).toContain('    broken');
});

test('the quick run skips exactly the tagged files and groups, and runs the test of the fencing rule', () => {
  const files = [
    'lib/lock/model/resource.test.ts',
    'lib/lock/backends/etcd.test.ts',
    'lib/node/install/interrupt.test.ts',
  ];
  const results = vitest(files, selecting({ base: 'light', named: [] }));
  const titles = (wanted) => results.filter(({ status }) => status === wanted).map(({ title }) => title);
  const tagged = results.filter(({ tags }) => tags.includes('slow'));
  expect(new Set(tagged.map(({ file }) => file))).toEqual(new Set([files[1]]));
  expect(
    results.filter(({ file }) => file === files[2]),
    'a tagged file is not loaded',
  ).toEqual([]);
  expect(titles('skipped')).toEqual(tagged.map(({ title }) => title));
  expect(titles('passed').join()).toContain('refuses a token lower than the highest it has seen');
  expect(summaryOf(results, files)).toEqual([
    '2 files have further tests, which run with: npm test -- --all',
    `${titles('passed').length} passed, 0 failed, 0 skipped`,
  ]);
});

test('Playwright takes the journeys and the named tests', () => {
  const named = [{ file: pathFrom(root, `${folder}/sample.spec.ts`), title: 'fails' }];
  expect(countsOf(playwright(['--config', folder, '--retries=0'], selecting({ base: 'light', named })))).toBe(
    '1 passed, 1 failed, 0 skipped',
  );
});
