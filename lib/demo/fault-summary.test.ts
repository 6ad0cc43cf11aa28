import { expect, test } from 'vitest';
import { scenarioById } from '#content/scenarios/index.ts';
import { type Choices, compile, experiment, type Scenario, type System, USUAL } from '#lib/lock/index.ts';
import { troubleWords } from './fault-summary.ts';
import { firstTrace, replayScript } from './trace-of.ts';

function systemOf(choices: Partial<Choices>): System {
  const made = experiment({ ...USUAL, ...choices }, 'no-lost-update');
  if (made.kind === 'refused') throw new Error(made.why);
  return compile(made.scenario);
}

function said(system: System): string {
  return troubleWords(system, firstTrace(system));
}

test('the opening run of an experiment is called quiet, and possible faults are named with their length', () => {
  const system = systemOf({
    faults: [
      { kind: 'pause', atMost: 1, lasts: 45 },
      { kind: 'crash', atMost: 2 },
    ],
  });
  expect(said(system)).toMatch(/^No fault has happened yet\. Allowed: pause \(45 s\) once, crash up to twice\./);
});

test('the summary says so if no fault is allowed', () => {
  expect(said(systemOf({}))).toMatch(/^This demo allows no faults\./);
});

test('a run that breaks without a fault is not called quiet', () => {
  expect(said(systemOf({ lock: 'none' }))).toBe('This demo needs no fault: the order of events alone breaks it.');
});

test('faults that have happened are named in their order', () => {
  const system = systemOf({ faults: [{ kind: 'pause', atMost: 2 }] });
  const trace = replayScript(system, ['A: acquire', 'pause A for 60 ms', 'pause B for 60 ms']);
  if (!trace) throw new Error('these moves are on offer');
  expect(troubleWords(system, trace)).toBe('What goes wrong in this demo: pause A for 60 s, then pause B for 60 s.');
  const scenario = scenarioById('pause-no-fence') as Scenario;
  expect(said(compile(scenario))).toMatch(/^What goes wrong in this demo: pause A for \d+ s\.$/);
});
