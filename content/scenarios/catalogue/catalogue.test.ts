// Everything that the course names has a demo, and each demo shows what it is listed for.
import { describe, expect, test } from 'vitest';
import { failures } from '#content/failures.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { scenarioById, scenarios } from '../index.ts';
import { analogyDemo, failureDemos, mistakeDemos, useCaseDemos } from './catalogue.ts';

function demo(id: string): Scenario {
  const scenario = scenarioById(id);
  if (!scenario) throw new Error(`there is no demo '${id}'`);
  return scenario;
}
const breaksSomething = ({ expect: expected }: Scenario) => Object.values(expected).includes('violated');

test.each(Object.entries(useCaseDemos))(
  'the use case %s fails in one demo and is solved in another',
  (_, { fails, stands }) => {
    for (const id of fails) expect(breaksSomething(demo(id)), id).toBe(true);
    for (const id of stands) expect(Object.values(demo(id).expect), id).toContain('holds');
  },
);

describe.each(failures)('$id $title', ({ id, breaks, harms, choices }) => {
  test('has a demo on its typical lock that breaks the same property', () => {
    const [plainest, ...more] = failureDemos[id] ?? [];
    if (plainest === undefined) throw new Error(`${id} has no demo`);
    const scenario = demo(plainest);
    expect(scenario.backend).toBe(choices.lock);
    const broken = Object.entries(scenario.expect).flatMap(([property, is]) => (is === 'violated' ? [property] : []));
    expect([breaks, harms].some((property) => property !== undefined && broken.includes(property))).toBe(true);
    for (const another of more) demo(another);
  });
});

test('every listed failure exists in the engine', () => {
  const known = failures.map(({ id }) => id);
  expect(Object.keys(failureDemos).filter((id) => !known.includes(id as (typeof known)[number]))).toEqual([]);
});

test('each of the three mistakes fails in each of its demos', () => {
  expect(Object.keys(mistakeDemos)).toHaveLength(3);
  for (const id of Object.values(mistakeDemos).flat()) expect(breaksSomething(demo(id)), id).toBe(true);
});

test('the bathroom key lets two guests in', () => {
  expect(demo(analogyDemo).expect['one-believer']).toBe('violated');
});

test.each(scenarios)('$id says its point in one sentence', ({ point, title }) => {
  expect(point).toMatch(/^[A-ZÀ-Þ“][^.!?]*\.$/);
  expect(point.length).toBeLessThan(190);
  expect(title).toMatch(/^[A-Ze“]/);
  expect(title).not.toMatch(/[.!]$/);
});

test('no two demos have the same title or the same point', () => {
  for (const key of ['title', 'point'] as const) {
    expect(new Set(scenarios.map((scenario) => scenario[key])).size).toBe(scenarios.length);
  }
});
