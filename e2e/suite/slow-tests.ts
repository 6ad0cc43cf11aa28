// The quick run leaves out the unit tests that have the tag `slow`. This names those that should have it.
import type { TestResult } from './reports.ts';

export const maxLightSeconds = 0.5;

/** Only a test that has passed is measured. If it ran on both databases, its shorter time counts. */
export function untaggedReportOf(results: readonly TestResult[]): string[] {
  const times = new Map<string, number>();
  for (const { file, title, status, seconds, tags } of results) {
    const name = `${file}: ${title}`;
    if (status === 'passed' && !tags?.includes('slow')) times.set(name, Math.min(seconds, times.get(name) ?? seconds));
  }
  const slow = [...times].filter(([, seconds]) => seconds > maxLightSeconds).sort((one, other) => other[1] - one[1]);
  if (slow.length === 0) return [`No unit test without the tag “slow” took over ${maxLightSeconds} s.`];
  return [
    `These took over ${maxLightSeconds} s and lack the tag “slow” (see content/manual/extending.md):`,
    ...slow.map(([name, seconds]) => `${seconds.toFixed(1).padStart(5)}  ${name}`),
  ];
}
