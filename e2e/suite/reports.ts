// Reads the JSON reports of Vitest and Playwright.
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';

export type Counts = { passed: number; failed: number; skipped: number };
/** `files` has the seconds that the tests of each file took. */
export type Report = Counts & { readonly files: readonly (readonly [file: string, seconds: number])[] };

type VitestReport = Record<`num${'Passed' | 'Failed' | 'Pending' | 'Todo'}Tests`, number> & {
  readonly testResults: readonly {
    name: string;
    status: string;
    startTime: number;
    endTime: number;
    assertionResults: unknown[];
  }[];
};

export function fromVitest(json: string): Report {
  const report = JSON.parse(json) as VitestReport;
  const unloaded = report.testResults.filter((file) => file.status === 'failed' && file.assertionResults.length === 0);
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + unloaded.length,
    skipped: report.numPendingTests + report.numTodoTests,
    files: report.testResults.map(({ name, startTime, endTime }) => [name, (endTime - startTime) / 1000]),
  };
}

function secondsIn({ specs, suites = [] }: JSONReportSuite): number {
  const runs = specs.flatMap(({ tests }) => tests.flatMap(({ results }) => results));
  return [...runs.map(({ duration }) => duration / 1000), ...suites.map(secondsIn)].reduce((sum, one) => sum + one, 0);
}

export function fromPlaywright(json: string): Report {
  const { stats, errors, suites, config } = JSON.parse(json) as JSONReport;
  return {
    passed: stats.expected + stats.flaky,
    failed: stats.unexpected + errors.length,
    skipped: stats.skipped,
    files: suites.map((suite) => [`${config.rootDir}/${suite.file}`, secondsIn(suite)]),
  };
}
