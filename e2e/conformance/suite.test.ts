// The suite counts what really happened. These tests run both runners on small files, and read their reports.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { isTest, read, root, sources } from '#lib/testing/sources.fixture.ts';
import { slow, slowUnless } from '#lib/testing/sweep.fixture.ts';
import { countsOf, fromPlaywright, fromVitest, summaryOf, type TestResult } from '../suite/reports.ts';
import { programs } from '../support/programs.ts';

mkdirSync(path.join(root, 'test-results'), { recursive: true });
const folder = mkdtempSync(path.join(root, 'test-results', 'counting-'));
const report = path.join(folder, 'report.json');
afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Environment = Readonly<Record<string, string>>;

function runNode(args: readonly string[], env: Environment): string {
  const own = { CI: '', QUICK_RUN: 'true', PLAYWRIGHT_JSON_OUTPUT_FILE: report, ...env };
  rmSync(report, { force: true });
  spawnSync(process.execPath, args, { cwd: root, env: { ...process.env, ...own }, stdio: 'ignore' });
  return readFileSync(report, 'utf8');
}

const vitest = (args: readonly string[], env: Environment): TestResult[] =>
  fromVitest(
    runNode(['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', `--outputFile=${report}`, ...args], env),
  );
const playwright = (args: readonly string[], env: Environment): TestResult[] =>
  fromPlaywright(runNode(['node_modules/@playwright/test/cli.js', 'test', '--reporter=json', ...args], env));

const sample = (runner: string, isRetry: string): string => `
  import { expect, test } from '${runner}';
  import { slow } from '../../lib/testing/sweep.fixture.ts';
  import { needs, programPath } from '../../e2e/support/programs.ts';
  test('passes', () => {});
  test('fails', () => expect(1).toBe(2));
  let tries = 0;
  test('wavers', () => expect(${isRetry}).toBe(true));
  test('is slow', slow, () => {});
  test('needs a browser', needs('chromium'), () => void programPath('chromium'));
  test('needs it too', needs('chromium'), () => void programPath('chromium'));`;

writeFileSync(`${folder}/sample.test.ts`, sample('vitest', '++tries > 1'));
writeFileSync(`${folder}/sample.spec.ts`, sample('@playwright/test', 'test.info().retry > 0'));
writeFileSync(
  `${folder}/playwright.config.ts`,
  "export default { retries: 1, outputDir: 'output', testMatch: '*.spec.ts' };",
);
writeFileSync(`${folder}/vitest.config.ts`, 'export default {};');
const without = { CHROMIUM_PATH: path.join(folder, 'nothing') };

describe.each([
  ['Vitest', (env: Environment) => vitest(['--root', folder, '--retry=1', 'sample.test'], env)],
  ['Playwright', (env: Environment) => playwright(['--config', folder], env)],
])('the end of a run of %s', (runner, run) => {
  test(
    'names a missing program once, a failed and a flaky test, and how many were left out',
    slowUnless(runner === 'Vitest'),
    () => {
      expect(summaryOf(run(without), 'npm test -- --all').slice(2)).toEqual([
        'Tests were skipped because:',
        '  chromium is not installed. On Debian: apt-get install chromium-headless-shell',
        'These failed:',
        expect.stringMatching(/sample\.\w+\.ts: fails$/),
        'These passed only on a retry, and count as failed:',
        expect.stringMatching(/sample\.\w+\.ts: wavers$/),
        '1 test was left out, and sweeps and properties tried fewer examples. To run everything: npm test -- --all',
        '1 passed, 2 failed, 2 skipped',
      ]);
    },
  );

  test('has the slow test in a whole run, and in CI a missing program fails', slow, () => {
    expect(countsOf(run({ ...without, CI: 'true', QUICK_RUN: '' }))).toBe('2 passed, 4 failed, 0 skipped');
  });
});

test('a file that does not load has failed', () => {
  writeFileSync(`${folder}/broken.test.ts`, "throw new Error('broken');");
  expect(countsOf(vitest(['--root', folder, 'broken.test'], {}))).toBe('0 passed, 1 failed, 0 skipped');
});

const noTest = ['--testNamePattern', 'no test has this name'];

describe('the quick run declares as many tests as the whole one', { ...slow, timeout: 600_000 }, () => {
  test.each([
    ['unit', (env: Environment) => vitest(['--project=!conformance', ...noTest], env)],
    ['conformance', (env: Environment) => vitest(['--project=conformance', ...noTest], env)],
    ['e2e', (env: Environment) => playwright(['--list'], env)],
  ])('in the step %s', (_, list) => {
    const perFile = (env: Environment): Record<string, number> => {
      const counts: Record<string, number> = {};
      for (const { file } of list(env)) counts[file] = (counts[file] ?? 0) + 1;
      return counts;
    };
    const whole = perFile({ QUICK_RUN: '' });
    expect(Object.keys(whole).length).toBeGreaterThan(20);
    expect(perFile({})).toEqual(whole);
  });
});

/** Node brings npm and npx, and every Unix has the others. */
const everywhere = ['node', 'npm', 'npx', 'sh', 'id'];

/** The programs that a file starts by their name or path, and the helper's programs that it looks for by itself. */
function namedPrograms(text: string): string[] {
  const starts =
    /(?<![.\w])(?:spawn|exec|execFile|execute|startProgram|runCommand|runAsUser)(?:Sync)?\(\s*\[?\s*['`]([\w./-]+)/g;
  const fields = /\b(?:command: |launcher(?::| =) \[)['`]([\w./-]+)['`]/g;
  const paths = /['`](\/usr\/(?:s?bin|lib|share)\/[\w./-]+)/g;
  const startsSome = /child_process|startProgram|startServer|startSite/.test(text);
  const names = startsSome ? [starts, fields, paths].flatMap((pattern) => [...text.matchAll(pattern)]) : [];
  return names.map(([, name = '']) => name).filter((name) => !everywhere.includes(name));
}

test('a test gets an outside program only from e2e/support/programs.ts', () => {
  const wrong = "startProgram(['caddy']); spawnSync(`git log`); ({ command: 'etcd' }); existsSync('/usr/sbin/nginx')";
  expect(namedPrograms(`${wrong}; spawn('npm'); spawn(programPath('spin'))`)).toEqual([
    'caddy',
    'git',
    'etcd',
    '/usr/sbin/nginx',
  ]);
  const own = ['e2e/support/programs.ts', path.relative(root, import.meta.filename)];
  const files = sources.filter(
    (file) => (isTest(file) || /^e2e\/(?!bench)|\.config\./.test(file)) && !own.includes(file),
  );
  expect(files.flatMap((file) => namedPrograms(read(file)).map((name) => `${file}: ${name}`))).toEqual([]);
});

test('.ci/run installs every program', () => {
  const words = read('.ci/run')
    .replace(/#.*/g, '')
    .split(/[\s()]+/);
  expect(Object.values(programs).filter(({ debian }) => !words.includes(debian))).toEqual([]);
});
