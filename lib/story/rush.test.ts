import { expect, test } from 'vitest';
import { scenarioById } from '#content/scenarios/index.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { compile } from '#lib/lock/index.ts';
import { rushAt } from './rush.ts';
import { layoutFaults } from './story.fixture.ts';

test.each([
  ['seat-14a', 47, ['sold 47 times', '24 read, 24 sold', '23 read, 23 sold']],
  ['seat-14a-locked', 1, ['sold once', '1 read, 1 sold, 23 turned away', '0 read, 0 sold, 23 turned away']],
])('%s sells %i, and each server counts its buyers', (id, sold, labels) => {
  const scenario = scenarioById(id);
  const trace = firstTrace(compile(scenario));
  expect(rushAt(scenario, trace, 0).tickets).toEqual({ sold: 0, buyers: 47 });
  const { tickets, picture } = rushAt(scenario, trace, trace.steps.length);
  expect(tickets.sold).toBe(sold);
  expect(picture.labels.map(({ text }) => text)).toEqual(expect.arrayContaining(labels));
  expect(layoutFaults(picture)).toEqual([]);
});
