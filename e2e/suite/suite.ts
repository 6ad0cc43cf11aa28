// `npm test`: plans the run, runs its steps, and ends with the line that counts them.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { root } from '#lib/node/install/installation.mjs';
import { buildDriver } from '#lib/node/install/prepare.mjs';
import { sources } from '#lib/testing/sources.fixture.ts';
import { changedSince } from './changes.ts';
import { readFailures, updateFailures, writeFailures } from './failures.ts';
import { parseOptions, type StepName, type SuiteOptions, usage } from './options.ts';
import { narrow, planChanged, planFailed, planUsual, stepOf, type TestPlan } from './plan.ts';
import { countsOf, hasFailed, summaryOf, type TestResult } from './reports.ts';
import { untaggedReportOf } from './slow-tests.ts';
import { build, steps } from './steps.ts';

function planFor(options: SuiteOptions): TestPlan {
  if (options.mode === 'failed') return planFailed(readFailures());
  return options.mode === 'changed' ? planChanged(changedSince(options.since)) : planUsual(options);
}

function readArguments(words: readonly string[]): SuiteOptions & { readonly plan: TestPlan } {
  try {
    const options = parseOptions(words);
    return { ...options, plan: narrow(planFor(options), options.steps, sources) };
  } catch (error) {
    console.error(words.includes('--help') ? usage : `${(error as Error).message}\n${usage}`);
    process.exit(2);
  }
}

const { plan, mode, shard, namesSlow } = readArguments(process.argv.slice(2));
const total: TestResult[] = [];
mkdirSync(path.join(root, 'test-results'), { recursive: true });

async function runStep(name: StepName): Promise<void> {
  const selection = plan[name];
  if (!selection) return;
  const results = await steps[name].run({ name, selection, shard });
  total.push(...results);
  writeFailures(updateFailures(readFailures(), name, selection, results, shard !== undefined));
  console.log(`${steps[name].title}, at ${Math.round(process.uptime())} s: ${countsOf(results)}`);
}

async function runTests(): Promise<void> {
  if (plan.unit || plan.e2e) await buildDriver();
  await runStep('lessons');
  // The servers' tests mostly wait, so the build runs beside them.
  const first = Promise.all([runStep('conformance'), plan.e2e && build()]);
  // The journeys wait a lot too. So the light tests run meanwhile, unless they would slow down real servers.
  if (mode === 'quick' && !namesSlow && plan.conformance?.base !== 'all') {
    await Promise.all([runStep('unit'), first.then(() => runStep('e2e'))]);
  } else {
    await first;
    for (const name of ['unit', 'e2e'] as const) await runStep(name);
  }
}

await Promise.all([runStep('lint'), runStep('types')]);
if (total.some(hasFailed)) console.log('The tests run only once lint and types pass.');
else await runTests();

const hasRunQuick = mode === 'quick' && plan.unit && plan.e2e && total.some(({ file }) => file);
if (total.length === 0) console.log(`No test is selected${mode === 'all' ? '' : ` by --${mode}`}.`);
if (namesSlow) console.log(untaggedReportOf(total.filter(({ file }) => stepOf(file) === 'unit')).join('\n'));
console.log(summaryOf(total, hasRunQuick ? sources.filter(stepOf) : undefined).join('\n'));
process.exitCode = total.some(hasFailed) ? 1 : 0;
