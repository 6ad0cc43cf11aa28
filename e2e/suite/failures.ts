// What `npm test -- --failed` repeats. A failure is kept until its test passes, whatever else runs in between.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { StepName } from './options.ts';
import { hasFailed, type TestResult } from './reports.ts';
import type { TestSelection } from './selection.ts';

/** A step that fails outside of any file has no `file`, and `base` says how much of it ran. */
export type FailedTest = {
  readonly step: StepName;
  readonly file?: string;
  readonly title?: string;
  readonly base?: TestSelection['base'];
};

const listFile = new URL('../../test-results/failed.json', import.meta.url);

export const readFailures = (): FailedTest[] =>
  existsSync(listFile) ? JSON.parse(readFileSync(listFile, 'utf8')) : [];
export const writeFailures = (failures: readonly FailedTest[]): void =>
  writeFileSync(listFile, JSON.stringify(failures));

export function updateFailures(
  old: readonly FailedTest[],
  step: StepName,
  { base, named }: TestSelection,
  results: readonly TestResult[],
  isShard = false,
): FailedTest[] {
  function wasRepeated(failure: FailedTest): boolean {
    if (!failure.file) return failure.step === step && !isShard && (base === 'all' || base === failure.base);
    // A light run does not even list a unit test's second run, on PostgreSQL.
    if (step !== 'e2e' && base !== 'all' && !named.some(({ file }) => file === failure.file)) return false;
    const inFile = results.filter(({ file }) => file === failure.file);
    const runs = inFile.filter(({ title }) => title === failure.title);
    // The test is gone or renamed, unless another shard has it.
    if (runs.length === 0) return inFile.length > 0 && !isShard;
    return runs.some(({ status }) => status !== 'skipped');
  }
  const added = results.filter(hasFailed).flatMap(({ file, title }): FailedTest[] => {
    if (file) return [{ step, file, title }];
    return [...(base === 'none' ? [] : [{ step, base }]), ...named.map((name) => ({ step, ...name }))];
  });
  return [...old.filter((failure) => !wasRepeated(failure)), ...added];
}
