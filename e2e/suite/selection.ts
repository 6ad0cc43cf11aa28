// Which tests a run takes. The suite writes that into a file, which Vitest and Playwright read.
import { readFileSync } from 'node:fs';

/** A test, or without a title every test of its file. */
export type TestName = { readonly file: string; readonly title?: string };

/** Of a step's tests: all, the light ones or none, and in any case those that are named. */
export type TestSelection = { readonly base: 'all' | 'light' | 'none'; readonly named: readonly TestName[] };

/** Why a test is skipped that the run did not select. */
export const leftOut = 'left out of this run';

export function isSelected({ base, named }: TestSelection, test: Required<TestName>, isLight: boolean): boolean {
  if (base === 'all' || (base === 'light' && isLight)) return true;
  return named.some(({ file, title = test.title }) => file === test.file && title === test.title);
}

/** Plain `npx vitest` and `npx playwright test` leave nothing out. */
export function readSelection(): TestSelection {
  const file = process.env.TEST_SELECTION;
  return file ? JSON.parse(readFileSync(file, 'utf8')) : { base: 'all', named: [] };
}
