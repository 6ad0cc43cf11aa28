// A reporter of Playwright that skips the tests which the run has not selected, or cannot run.
import path from 'node:path';
import type { Reporter, Suite, TestRun } from '@playwright/test/reporter';
import { missingPrograms } from '../support/programs.ts';
import { isSelected, leftOut, readSelection } from './selection.ts';

export default class implements Reporter {
  printsToStdio = (): boolean => false;

  async preprocess({ suite, testRun }: { suite: Suite; testRun: TestRun }): Promise<void> {
    const selection = readSelection();
    for (const test of suite.allTests()) {
      const name = { file: path.relative('.', test.location.file).replaceAll('\\', '/'), title: test.title };
      if (!isSelected(selection, name, test.tags.includes('@journey'))) testRun.skip(test, leftOut);
      else if (process.env.WITHOUT_CHROMIUM) testRun.skip(test, missingPrograms('chromium').join());
    }
  }
}
