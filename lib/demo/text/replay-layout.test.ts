// Every run that a reader can open fits a phone: no labels overlap, and nothing is outside the picture.
// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { reportOfRepair } from '#components/puzzles/repair-report.ts';
import { breakPuzzleById, breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import { asToldOnItsPage } from '#content/scenarios/catalogue/page-scenes.ts';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { compile, replay, run, type System, seeded, type Trace } from '#lib/lock/index.ts';
import { rowsFor } from '#lib/node/course/matrix/answers.ts';
import { verdictOn } from '#lib/puzzles/judgement.ts';
import { judge } from '#lib/puzzles/repair-judgement.ts';
import { isRed, layoutFaults, unlabelledIn } from '#lib/story/story.fixture.ts';
import { fromQuery } from '../demo-url.ts';
import { type DemoSetting, settingFromQuery, systemOf } from '../knobs-setting.ts';
import { questions } from '../matrix-cell.ts';
import { testRuns } from '../runs.fixture.ts';
import { isCrowd } from '../story.ts';
import { firstTrace, upTo } from '../trace-of.ts';
import { storiesOf, wholeStoryOf } from './replay.fixture.ts';

/** At every cursor, no label overlaps another. At the end, every mark has its label, and a broken run has red. */
function faultsOf(system: System, trace: Trace): string[] {
  const stories = storiesOf(system, trace);
  const whole = stories.at(-1);
  return [
    ...stories.flatMap((story, cursor) => layoutFaults(story).map((fault) => `step ${cursor}: ${fault}`)),
    ...unlabelledIn(whole).map((mark) => `${mark} has no label`),
    ...(whole.ending.isBroken && !isRed(whole) ? ['no red'] : []),
  ];
}

function systemAt({ pathname }: URL, query: Record<string, string>): System {
  const id = pathname.split('/').at(-1) ?? '';
  if (pathname.startsWith('/demos/break/')) return compile(breakPuzzleById(id).scenario);
  const base = scenarioById(id);
  const first: DemoSetting | null = base ? { kind: 'scenario', base, model: null, knobs: null } : null;
  return systemOf(settingFromQuery(first, query).setting).system;
}

function faultsAt(address: string): string[] {
  const url = new URL(address, 'http://localhost');
  const query = Object.fromEntries(url.searchParams);
  const system = systemAt(url, query);
  const place = fromQuery(system, query);
  if (place.kind === 'bad') return [`${address}: ${place.why}`];
  const trace = place.kind === 'place' ? place.trace : firstTrace(system);
  return faultsOf(system, trace).map((fault) => `${address}, ${fault}`);
}

const withLanes = scenarios.filter((scenario) => !isCrowd(scenario));

test.each(withLanes.map((scenario) => [scenario.id, scenario] as const))(
  'the demo %s fits at every step',
  (_, demo) => {
    const system = compile(asToldOnItsPage(demo));
    expect(faultsOf(system, firstTrace(system))).toEqual([]);
    expect(new Set(storiesOf(system, firstTrace(system)).map(({ height }) => height)).size).toBe(1);
  },
);

describe.each(breakPuzzles.map((puzzle) => [puzzle.id, puzzle] as const))('the puzzle %s', (_, puzzle) => {
  const system = compile(puzzle.scenario);

  test('fits at every step of its opening run and of its shortest break', () => {
    const verdict = verdictOn(puzzle);
    const traces = [firstTrace(system), ...(verdict.kind === 'violated' ? [replay(system, verdict.script)] : [])];
    expect(traces.flatMap((trace) => faultsOf(system, trace))).toEqual([]);
  });
});

test.each(repairPuzzles.map((puzzle) => [puzzle.id, puzzle] as const))('the break of %s fits', (_, puzzle) => {
  const { run: broken } = reportOfRepair(puzzle, puzzle.broken, judge(puzzle, puzzle.broken), 0);
  expect([...layoutFaults(broken.story), ...faultsAt(broken.href)]).toEqual([]);
});

describe.each(questions.map(({ id }) => id))('the matrix for %s', (property) => {
  test.each(rowsFor(property).map((row) => [row.lock, row] as const))('the runs of %s fit', (_, { off, on }) => {
    // A cell that holds opens the run without a fault, so one stands for its line. A stuck one is broken elsewhere.
    const addresses = [off, on]
      .flatMap((line) =>
        line.filter(
          (mark) =>
            mark.kind === 'broken' || mark.kind === 'unknown' || mark === line.findLast(({ kind }) => kind === 'holds'),
        ),
      )
      .map(({ href }) => href);
    expect(addresses.flatMap(faultsAt)).toEqual([]);
  });
});

test('every released link to a run fits', () => {
  const lists = readdirSync('e2e/released').filter((file) => file.endsWith('.txt'));
  const text = lists.map((file) => readFileSync(`e2e/released/${file}`, 'utf8')).join('\n');
  const addresses = [...new Set(text.match(/^\/demos\/\S*moves=\S*/gm))];
  expect(addresses.length).toBeGreaterThan(5);
  expect(addresses.flatMap(faultsAt)).toEqual([]);
});

test('every lock fits with every fault', { timeout: 120_000 }, () => {
  const faults = testRuns().flatMap(({ name, scenario, trace }) => {
    const story = wholeStoryOf(compile(scenario), trace);
    return [...layoutFaults(story), ...unlabelledIn(story)].map((fault) => `${name}: ${fault}`);
  });
  expect(faults).toEqual([]);
});

test('any schedule fits at any step, and is red exactly from the step that breaks a guarantee', async () => {
  const systems = [...withLanes, ...breakPuzzles.map(({ scenario }) => scenario)].map((one) => compile(one));
  const fits = fc.property(fc.nat(systems.length - 1), fc.nat(), fc.nat(120), (index, seed, steps) => {
    const trace = run(systems[index], seeded(seed, 0.2), 120);
    const cursor = steps % (trace.steps.length + 1);
    const story = wholeStoryOf(systems[index], upTo(trace, cursor));
    expect([...layoutFaults(story), ...unlabelledIn(story)]).toEqual([]);
    const broken = trace.violations.filter(({ step }) => step < cursor).map(({ property }) => property);
    if (broken.length === 0) expect(story.ending.isBroken).toBe(false);
    if (broken.some((property) => property !== 'one-believer')) expect(story.ending.isBroken).toBe(true);
    if (story.ending.isBroken) expect(isRed(story)).toBe(true);
  });
  await fc.assert(fits, { seed: 48, numRuns: 1000 });
});
