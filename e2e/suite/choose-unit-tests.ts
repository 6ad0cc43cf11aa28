// A runner of Vitest that skips tests before they start. They are still collected, so the last lines count them.
import { type TestContext, TestRunner } from 'vitest';
import { slowUnless, type TestOptions } from '#lib/testing/sweep.fixture.ts';
import { needs } from '../support/programs.ts';

/**
 * The tests here search all schedules, grade many answers or start processes, and take most of the time. Of each file,
 * the quick run takes the first test and every fourth after it. The end of a run names the slowest files.
 */
const sampled = [
  'app/wizard/',
  'components/demo/',
  ...['attacks', 'exercises/', 'failures', 'puzzles/', 'scenarios/', 'wizard.'].map((name) => `content/${name}`),
  ...['code/', 'demo/story-layout', 'lock/', 'practice/attack/', 'quiz/trace-question', 'testing/recipes'].map(
    (name) => `lib/${name}`,
  ),
  ...['cli/', 'install/', 'server/merge/', 'settings/read', 'store/sqlite/'].map((name) => `lib/node/${name}`),
  ...['matrix/', 'practice/', 'whole-plan'].map((name) => `lib/node/course/${name}`),
];
/** The other files that use the store also run on SQLite. */
const quickOnPostgres = ['lib/node/store/', 'lib/node/server/sync/'];

const server = process.env.TEST_DATABASE === 'postgres' ? needs('postgres') : null;
const declared = new Map<string, number>();

function optionsFor(file: string): TestOptions {
  const isAmong = (starts: readonly string[]): boolean => starts.some((start) => file.startsWith(start));
  if (server) return { ...server, ...slowUnless(isAmong(quickOnPostgres)) };
  const at = declared.get(file) ?? 0;
  declared.set(file, at + 1);
  return slowUnless(!isAmong(sampled) || at % 4 === 0);
}

export default class extends TestRunner {
  override extendTaskContext(context: TestContext): TestContext {
    const { task } = context;
    const { skip, meta } = task.mode === 'run' ? optionsFor(task.file.name) : {};
    if (skip) Object.assign(task, { mode: 'skip', meta: { ...meta, ...task.meta } });
    return super.extendTaskContext(context);
  }
}
