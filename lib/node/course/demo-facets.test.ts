import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/scenarios/index.ts';
import { breakTitles, chosenFrom, facetNames, facetsOf, matches, nothing, useTitles, valuesOf } from './demo-facets.ts';

const ids = (chosen: Parameters<typeof matches>[1]) =>
  scenarios.filter((scenario) => matches(scenario, chosen)).map(({ id }) => id);

test('every offered value finds a demo, and every demo is found by each of its values', () => {
  for (const facet of facetNames) {
    for (const value of valuesOf(scenarios, facet)) expect(ids({ [facet]: value }), value).not.toEqual([]);
  }
  for (const scenario of scenarios) {
    for (const facet of facetNames) {
      for (const value of facetsOf(scenario)[facet]) expect(ids({ [facet]: value })).toContain(scenario.id);
    }
  }
});

test('without a filter all demos are left, and each filter can only remove some', async () => {
  expect(ids({})).toHaveLength(scenarios.length);
  const value = (facet: (typeof facetNames)[number]) =>
    fc.option(fc.constantFrom(...valuesOf(scenarios, facet)), { nil: undefined });
  const choice = fc.record({ lock: value('lock'), use: value('use'), fault: value('fault'), breaks: value('breaks') });
  const said = (chosen: object) => Object.fromEntries(Object.entries(chosen).filter(([, one]) => one !== undefined));
  await fc.assert(
    fc.property(choice, (chosen) => {
      const { breaks: _, ...fewer } = chosen;
      const many = ids(said(fewer));
      const few = ids(said(chosen));
      expect(few.every((id) => many.includes(id))).toBe(true);
      expect(chosenFrom(scenarios, said(chosen))).toEqual(said(chosen));
    }),
  );
});

test('the filter “nothing breaks” finds only demos in which every property holds', () => {
  for (const id of ids({ breaks: nothing })) {
    const scenario = scenarios.find((one) => one.id === id);
    expect(Object.values(scenario?.expect ?? {})).not.toContain('violated');
  }
  expect(ids({ breaks: nothing }).length).toBeGreaterThan(5);
});

test('unknown values in an address select nothing', () => {
  expect(chosenFrom(scenarios, { lock: 'constructor', use: '__proto__', breaks: ['a', 'b'], what: 'redis' })).toEqual(
    {},
  );
});

test('every value has a name', () => {
  for (const value of valuesOf(scenarios, 'breaks')) expect(breakTitles[value], value).toMatch(/^[A-Z]/);
  expect(valuesOf(scenarios, 'use').toSorted()).toEqual(Object.keys(useTitles).toSorted());
});
