// A runner of Vitest that skips the tests which the run has not selected, or cannot run.
import { type TestContext, TestRunner } from 'vitest';
import { needs } from '../support/programs.ts';
import { isSelected, leftOut, readSelection } from './selection.ts';

const selection = readSelection();

function reasonToSkip(file: string, title: string, tags: readonly string[] = []): string | undefined {
  const isOnPostgres = process.env.TEST_DATABASE === 'postgres';
  const isLight = !isOnPostgres && !tags.includes('slow');
  if (!isSelected(selection, { file, title }, isLight)) return leftOut;
  return isOnPostgres ? needs('postgres').meta?.whySkipped : undefined;
}

export default class extends TestRunner {
  override extendTaskContext(context: TestContext): TestContext {
    const { task } = context;
    const whySkipped = reasonToSkip(task.file.name, task.fullTestName, task.tags);
    if (whySkipped) Object.assign(task, { mode: 'skip', meta: { ...task.meta, whySkipped } });
    return super.extendTaskContext(context);
  }
}
