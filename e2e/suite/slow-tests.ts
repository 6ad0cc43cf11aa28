// The unit tests that the quick run leaves out because of their measured time. A new or renamed test counts as light
// until `npm test -- --update-slow` has measured it.
import { readFileSync, writeFileSync } from 'node:fs';
import type { TestResult } from './reports.ts';

/** The titles in each file. */
export type SlowTests = Readonly<Record<string, readonly string[]>>;

export const maxLightSeconds = 0.2;
const listFile = new URL('slow-tests.json', import.meta.url);

export const readSlowTests = (): SlowTests => JSON.parse(readFileSync(listFile, 'utf8'));
export const writeSlowTests = (slow: SlowTests): void => writeFileSync(listFile, `${JSON.stringify(slow, null, 2)}\n`);

/** Only a test that has passed is measured. If it ran on both databases, its shorter time counts. */
export function updateSlowTests(old: SlowTests, results: readonly TestResult[], files: readonly string[]): SlowTests {
  const entries = files.toSorted().map((file): [string, readonly string[]] => {
    const tests = results.filter((result) => result.file === file && result.title);
    const listed = old[file] ?? [];
    function isSlow(title: string): boolean {
      const times = tests.flatMap((test) => (test.title === title && test.status === 'passed' ? test.seconds : []));
      if (times.length === 0) return listed.includes(title);
      // The margin keeps a test near the limit from changing sides at each measurement.
      return Math.min(...times) > (listed.includes(title) ? maxLightSeconds / 2 : maxLightSeconds);
    }
    return [file, tests.length > 0 ? [...new Set(tests.map(({ title }) => title))].filter(isSlow) : listed];
  });
  return Object.fromEntries(entries.filter(([, titles]) => titles.length > 0));
}
