// The sentences under a demo's picture say what the run does.
import { expect, test } from 'vitest';
import { scenarioById } from '#content/scenarios/index.ts';
import { compile, scriptOf } from '#lib/lock/index.ts';
import { continueNaturally, firstTrace } from '../trace-of.ts';
import { replaysOf } from './replay.ts';
import { toldStepsOf } from './scene-words.ts';

test.each(['zookeeper-cut-off', 'zookeeper-check-owner', 'worker-hangs'])(
  'in %s, a lease is renewed only after its client has the lock',
  (id) => {
    const system = compile(scenarioById(id));
    const told = toldStepsOf(system, firstTrace(system))
      .map(({ words }) => words)
      .join(' ');
    const renewals = [...told.matchAll(/(\w)’s (?:lease|session) is renewed/g)];
    expect(renewals).not.toEqual([]);
    for (const { index, 1: who } of renewals) expect(told.slice(0, index)).toContain(`${who} has the lock.`);
  },
);

test('a run in which the store refuses a read ends without harm, as its picture does', () => {
  const system = compile(scenarioById('pause-fence-seal'));
  const script = scriptOf(firstTrace(system));
  const granted = script.findIndex((move) => move.startsWith('deliver redis→A: OK'));
  const pause = script.find((move) => move.startsWith('pause A'))!;
  const trace = continueNaturally(system, [...script.slice(0, granted + 1), pause]);
  expect(replaysOf(system, trace)(0).steps.at(-1)?.words).toBe('No harm: the late read is refused.');
});
