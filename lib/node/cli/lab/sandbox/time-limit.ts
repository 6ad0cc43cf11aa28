// QuickJS counts steps, but none inside a built-in function, such as `join` on a huge list. So a second thread stops
// code that makes no progress. It counts CPU time, which does not grow while the process waits or is suspended.
import { createContext, Script } from 'node:vm';
import { Worker } from 'node:worker_threads';
import type { Concluded, SearchStep } from '#lib/code/attack/outcome.ts';
import type { Checked } from '#lib/code/question.ts';
import { onSandboxProgress } from '#lib/code/sandbox/progress.ts';
import { bugsOf } from '#lib/code/verdict/bugs.ts';
import { CodeError, type Ms } from '#lib/lock/index.ts';

/** The sandbox cannot be used after this. */
export class OutOfTime extends CodeError {}

const maxCpuMs: Ms = 20_000;
const words = 'The code is stuck in built-in functions, such as `join` on a huge list.';

const sharedNumber = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));
const progress = sharedNumber();
/** The CPU time that the running step may spend without progress. It is 0 between steps, and -1 once it is used up. */
const allowance = sharedNumber();

/** It is text, so that a bundle needs no file for it. Only SIGINT lets another thread stop a script. */
const guardScript = `
  const { progress, allowance, words } = require('node:worker_threads').workerData;
  let seen;
  let since;
  setInterval(() => {
    const { user, system } = process.cpuUsage();
    const now = (user + system) / 1000;
    const allowed = Atomics.load(allowance, 0);
    const count = Atomics.load(progress, 0);
    if (allowed <= 0 || count !== seen) [seen, since] = [count, now];
    else if (now - since > allowed && Atomics.compareExchange(allowance, 0, allowed, -1) === allowed) {
      // On Windows, the signal ends the process.
      if (process.platform === 'win32') require('node:fs').writeSync(2, words + '\\n');
      process.kill(process.pid, 'SIGINT');
    }
  }, 50);`;
const callStep = new Script('step()');
const watched = createContext();
let isGuarded = false;

function startGuard(): void {
  onSandboxProgress(() => Atomics.add(progress, 0, 1));
  const worker = new Worker(guardScript, { eval: true, execArgv: [], workerData: { progress, allowance, words } });
  worker.unref();
  isGuarded = true;
}

/** Throws `OutOfTime` if the step computes for `cpuMs` while the sandbox makes no progress. */
export function inTime<T>(step: () => T, cpuMs = maxCpuMs): T {
  if (!isGuarded) startGuard();
  watched.step = (): T => {
    Atomics.add(progress, 0, 1);
    Atomics.store(allowance, 0, cpuMs);
    try {
      return step();
    } finally {
      // A signal that is on its way must arrive inside the script, or it would end the process.
      if (Atomics.compareExchange(allowance, 0, cpuMs, 0) < 0) Atomics.wait(allowance, 0, -1);
    }
  };
  try {
    return callStep.runInContext(watched, { breakOnSigint: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error;
    if (Atomics.exchange(allowance, 0, 0) < 0) throw new OutOfTime(words);
    // The user has pressed Ctrl+C.
    process.kill(process.pid, 'SIGINT');
    throw error;
  }
}

/**
 * Runs a search. If its time runs out after it or an `earlier` one has found a bug, the outcome so far counts. That one
 * `isPartial`, and no search may follow it.
 */
export function toTheEnd<Step extends SearchStep & { readonly found?: Checked }>(
  steps: Generator<Step, Concluded>,
  onStep: (step: Step) => void,
  earlier: readonly Checked[],
): Concluded {
  let answers: Concluded['answers'] = [];
  let found: Checked = { kind: 'checked', findings: [], bounds: [], warnings: [] };
  try {
    for (;;) {
      const step = inTime(() => steps.next());
      if (step.done) return step.value;
      answers = step.value.answers.filter(({ kind }) => kind !== 'unknown');
      found = step.value.found ?? found;
      onStep(step.value);
    }
  } catch (error) {
    if (!(error instanceof OutOfTime) || [...earlier, found].flatMap(bugsOf).length === 0) throw error;
    const remark = { line: null, words: `${words} The search has ended there.` };
    const warnings = [...(earlier.at(-1) ?? found).warnings, remark];
    return { answers, outcome: { ...found, warnings, isPartial: true } };
  }
}
