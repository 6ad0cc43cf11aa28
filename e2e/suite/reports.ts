// Reads the JSON reports of Vitest and Playwright, and writes the end of a run.
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import { root } from '#lib/node/install/installation.mjs';
import { leftOut } from './selection.ts';

/** A `flaky` test passed only on a retry. A failure of a whole file has no title, and that of a step no file. */
export type TestResult = {
  readonly file: string;
  readonly title: string;
  readonly status: 'passed' | 'failed' | 'flaky' | 'skipped';
  readonly whySkipped?: string;
  readonly errors?: readonly string[];
  readonly seconds: number;
  readonly tags?: readonly string[];
};

export const checkResult = (title: string, isOk: boolean): TestResult => ({
  file: '',
  title,
  status: isOk ? 'passed' : 'failed',
  seconds: 0,
});

const fromRoot = (file: string): string => path.relative(root, file).replaceAll('\\', '/');

type VitestTest = {
  readonly ancestorTitles: readonly string[];
  readonly title: string;
  readonly status: string;
  readonly duration?: number;
  readonly tags: readonly string[];
  readonly failureMessages: readonly string[];
  readonly meta: { readonly whySkipped?: string };
};
type VitestFile = {
  readonly name: string;
  readonly status: string;
  readonly message: string;
  readonly assertionResults: readonly VitestTest[];
};

function statusOf({ status, failureMessages }: VitestTest): TestResult['status'] {
  if (status === 'passed') return failureMessages.length > 0 ? 'flaky' : 'passed';
  return status === 'skipped' || status === 'todo' ? 'skipped' : 'failed';
}

export function fromVitest(json: string): TestResult[] {
  return (JSON.parse(json).testResults as VitestFile[]).flatMap(({ name, status, message, assertionResults }) => {
    const file = fromRoot(name);
    const results = assertionResults.map((test) => ({
      file,
      title: [...test.ancestorTitles, test.title].join(' > '),
      status: statusOf(test),
      whySkipped: test.meta.whySkipped,
      // For a timeout, the report has only this placeholder.
      errors: test.failureMessages.map((error) => error.replace('STACK_TRACE_ERROR', 'timed out')),
      seconds: (test.duration ?? 0) / 1000,
      tags: test.tags,
    }));
    // A file fails outside of its tests if it does not load, or if a hook throws.
    const isBroken = status === 'failed' && results.every((result) => result.status !== 'failed');
    return isBroken ? [...results, { ...checkResult('', false), file, errors: [message] }] : results;
  });
}

const playwrightStatus = { expected: 'passed', unexpected: 'failed', flaky: 'flaky', skipped: 'skipped' } as const;

export function fromPlaywright(json: string): TestResult[] {
  const { errors, suites, config } = JSON.parse(json) as JSONReport;
  const resultsIn = ({ specs, suites = [] }: JSONReportSuite): TestResult[] => [
    ...specs.flatMap(({ file, title, tests }) =>
      tests.map(({ status, annotations, results }) => {
        const reasons = annotations.filter(({ type }) => type === 'skip').map(({ description }) => description);
        return {
          file: fromRoot(path.join(config.rootDir, file)),
          title,
          status: playwrightStatus[status],
          whySkipped: reasons.includes(leftOut) ? leftOut : reasons.join('\n'),
          errors: results[0]?.errors.map(({ message }) => message),
          seconds: results.reduce((sum, { duration }) => sum + duration / 1000, 0),
        };
      }),
    ),
    ...suites.flatMap(resultsIn),
  ];
  return [...suites.flatMap(resultsIn), ...errors.map(({ message = '' }) => checkResult(message, false))];
}

export const hasFailed = ({ status }: TestResult): boolean => status === 'failed' || status === 'flaky';
const isLeftOut = ({ whySkipped }: TestResult): boolean => whySkipped === leftOut;

export function countsOf(results: readonly TestResult[]): string {
  const passed = results.filter(({ status }) => status === 'passed');
  const skipped = results.filter((result) => result.status === 'skipped' && !isLeftOut(result));
  return `${passed.length} passed, ${results.filter(hasFailed).length} failed, ${skipped.length} skipped`;
}

function slowestFiles(results: readonly TestResult[]): string[] {
  const times = new Map<string, number>();
  for (const { file, seconds } of results) if (file) times.set(file, (times.get(file) ?? 0) + seconds);
  const slowest = [...times].sort((one, other) => other[1] - one[1]).slice(0, 10);
  return slowest.map(([file, seconds]) => `${seconds.toFixed(0).padStart(5)}  ${file}`);
}

const maxCauseLines = 6;

/** What each error says, and where. CI may keep only the end of a log, and a flaky test seldom fails again. */
function causeOf({ errors = [] }: TestResult): string[] {
  const lines = errors.flatMap((error) => {
    const [message = '', ...rest] = stripVTControlCharacters(error).split('\n');
    return [message, ...rest.filter((line) => /^\s+at .*:\d/.test(line) && !/node_modules|node:/.test(line))];
  });
  return [...new Set(lines)].slice(0, maxCauseLines).map((line) => `    ${line.trim().slice(0, 200)}`);
}

const listOf = (heading: string, lines: readonly string[]): string[] => (lines.length > 0 ? [heading, ...lines] : []);

/** It counts files, since a quick run does not even load most of the tests that it leaves out. */
function leftLineOf(results: readonly TestResult[], testFiles: readonly string[]): string {
  const loaded = new Set(results.map(({ file }) => file));
  const partly = new Set(results.filter(isLeftOut).map(({ file }) => file));
  const { length } = testFiles.filter((file) => partly.has(file) || !loaded.has(file));
  return `${length} files have further tests, which run with: npm test -- --all`;
}

/** A quick run gives `testFiles`, which are all that the project has. */
export function summaryOf(results: readonly TestResult[], testFiles?: readonly string[]): string[] {
  const reasons = results.flatMap((result) => (isLeftOut(result) ? [] : (result.whySkipped?.split('\n') ?? [])));
  const named = (wanted: TestResult['status']): string[] =>
    results
      .filter(({ status }) => status === wanted)
      .flatMap((result) => [`  ${result.file && `${result.file}: `}${result.title}`, ...causeOf(result)]);
  return [
    ...listOf('The slowest files, in seconds:', testFiles ? [] : slowestFiles(results)),
    ...listOf(
      'Tests were skipped because:',
      [...new Set(reasons)].filter(Boolean).map((reason) => `  ${reason}`),
    ),
    ...listOf('These failed:', named('failed')),
    ...listOf('These passed only on a retry, and count as failed:', named('flaky')),
    ...(results.some(hasFailed) ? ['To repeat only these: npm test -- --failed'] : []),
    ...(testFiles ? [leftLineOf(results, testFiles)] : []),
    countsOf(results),
  ];
}
