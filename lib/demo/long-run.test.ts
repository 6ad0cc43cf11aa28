import { expect, test } from 'vitest';
import { scenarioById } from '#content/scenarios/index.ts';
import { firstExperiment } from './knobs-setting.ts';
import { isLongRun } from './long-run.ts';

test.each([
  ['experiment', '', false],
  ['experiment', 'lock=redis&faults=pause:1&moves=11n.1.19n&sum=0nzreyr1', false],
  ['experiment', 'lock=redlock&clients=4&hold=900&patience=forever', true],
  ['experiment', 'lock=redlock&clients=4&hold=900&patience=forever&moves=3n', true],
  ['experiment', 'lock=no-such-lock', false],
  ['pause-no-fence', 'ttl=20&faults=pause:2', false],
  ['pause-no-fence', 'moves=60n.1.59n', false],
  ['pause-no-fence', 'moves=60n.1.60n', true],
  ['pause-no-fence', 'lock=etcd&hold=900&renew=third', true],
  ['seat-14a-locked', 'at=40', false],
])('/demos/%s?%s is left to the browser: %s', (id, search, isLong) => {
  const base = scenarioById(id);
  const first = base ? { kind: 'scenario', base, model: null, knobs: null } : firstExperiment;
  expect(isLongRun(first, Object.fromEntries(new URLSearchParams(search)))).toBe(isLong);
});
