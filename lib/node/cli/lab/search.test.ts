// A search that heartbeats make too large still gets a verdict on the two ends of its network.
import { expect, test } from 'vitest';
import { boundsOf, type Scenario } from '#lib/lock/index.ts';
import { scenarioOf } from './asked.ts';
import { readFlags } from './flags.ts';
import { onEndsOfNetwork, searchOf } from './search.ts';

const silent = { tell: () => {}, done: () => {} };
const property = 'one-believer';

function limited(flags: string, states: number): Scenario {
  const scenario = scenarioOf(readFlags(flags.split(' ')), property);
  return { ...scenario, bounds: { ...boundsOf(scenario), states } };
}

test('holds on both ends where the full search stops at its limit', { tags: 'slow' }, () => {
  const scenario = limited('--lock etcd --rounds 2', 5000);
  expect(searchOf(scenario, property, silent).kind).toBe('unknown');
  expect(onEndsOfNetwork(scenario, property, silent)?.kind).toBe('holds');
});

test('does not hold if only the slow end breaks', () => {
  const flags = '--lock redis --hold 5 --recheck no --option retry=1-1';
  expect(searchOf(limited(`${flags} --network 1-1`, 50_000), property, silent).kind).toBe('holds');
  expect(onEndsOfNetwork(limited(`${flags} --network 1-7`, 50_000), property, silent)?.kind).not.toBe('holds');
});

test('decides nothing if an end is too large as well', () => {
  expect(onEndsOfNetwork(limited('--lock etcd --rounds 2', 50), property, silent)).toBeNull();
});
