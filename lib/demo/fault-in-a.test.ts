import { expect, test } from 'vitest';
import { compile } from '#lib/lock/index.ts';
import { faultInAOf, faultsInA, runWithFaultInA } from './fault-in-a.ts';
import { scenarioOf } from './runs.fixture.ts';

const systemOf = (kind, choices = {}) => compile(scenarioOf({ faults: [{ kind, atMost: 1 }], ...choices }));

test.each(faultsInA.flatMap((kind) => ['redis', 'redlock', 'zookeeper', 'etcd'].map((lock) => [kind, lock])))(
  'a %s strikes A under %s, and the run is recognised by it',
  (kind, lock) => {
    const system = systemOf(kind, { lock });
    expect(faultInAOf(system, runWithFaultInA(system, kind))).toBe(kind);
    expect(faultInAOf(system, runWithFaultInA(system, 'none'))).toBe('none');
  },
);

test.each([
  ['pause', 'none', ['no-lost-update']],
  ['pause', 'reads-and-writes', []],
  ['delay', 'none', ['no-lost-update']],
  ['crash', 'none', []],
])('a %s, with a store that checks %s, breaks %j', (kind, fence, broken) => {
  expect(runWithFaultInA(systemOf(kind, { fence }), kind).broken).toEqual(broken);
});

test('there is no run if A never comes to write', () => {
  expect(runWithFaultInA(systemOf('pause', { hold: 500 }), 'pause')).toBeNull();
});
