// The result line beside the knobs must agree with the run itself.
import { expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { compile, type Scenario } from '#lib/lock/index.ts';
import { resultOf } from './knobs-result.tsx';

const of = (scenario: Scenario) => {
  const system = compile(scenario);
  const trace = firstTrace(system);
  return { trace, ...resultOf(system, trace) };
};

test('the line for a broken run says when and what', () => {
  const { headline, broken, rest } = of(scenarioById('pause-no-fence')!);
  expect(broken).toBe(true);
  expect(headline).toMatch(/^Broken at 38 s: A and B both believe they hold the lock/);
  expect(rest).toBe('3 guarantees broken, ends at 78 s, 18 messages.');
});

test('a run of 47 requests has one line, without a lock and with one', () => {
  expect(of(scenarioById('seat-14a')!).headline).toMatch(/^Broken at \d+ s: /);
  expect(of(scenarioById('seat-14a-locked')!).headline).toBe(
    'Nothing is broken in this run, and 1 of 47 clients finished.',
  );
});

test.each(scenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s is said to be broken exactly if it is',
  { tags: 'slow' },
  (_, scenario) => {
    const { trace, broken, headline } = of(scenario);
    expect(broken).toBe(trace.violations.length > 0);
    expect(headline.startsWith(broken ? 'Broken at' : 'Nothing is broken in this run')).toBe(true);
  },
);
