// No sentence, label, move or line of code names a part that its system lacks.
// @module-tag slow
import { expect, test } from 'vitest';
import { liveDemos } from '#content/live/index.ts';
import { breakPuzzles } from '#content/puzzles/index.ts';
import { designOf, play } from '#lib/demo/live/play.ts';
import { pressOf, withSwitch } from '#lib/demo/live/setting.ts';
import { storyOf } from '#lib/demo/story.ts';
import { lackingParts } from '#lib/demo/text/lacking-parts.fixture.ts';
import { textsOfRun, wordsIn } from '#lib/demo/text/wording.fixture.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { toldTrace } from '#lib/demo/wording.ts';
import {
  type Choices,
  compile,
  experiment,
  faultKinds,
  lockIds,
  run,
  type Scenario,
  seeded,
  type Trace,
  USUAL,
  withChoices,
} from '#lib/lock/index.ts';
import { asToldOnItsPage } from './catalogue/page-scenes.ts';
import { scenarioById, scenarios } from './index.ts';

function wrongIn(scenario: Scenario, texts: readonly string[]): string[] {
  const lacking = lackingParts(scenario);
  return [...new Set(texts.flatMap((text) => text.split('\n')))].filter((text) => lacking.test(text));
}

const shapeOf = ({ steps, broken }: Trace): string =>
  JSON.stringify([broken, steps.map(({ world }) => world.pending.map(({ id, to, latest }) => [id, to, latest]))]);

/** Seed 0 is the scenario's own run. In the others, its faults strike at random. */
function wrongInRuns(scenario: Scenario, seeds: readonly number[]): string[] {
  const system = compile(scenario);
  const texts = seeds.flatMap((seed) => {
    const trace = seed === 0 ? firstTrace(system) : run(system, seeded(seed, 0.12), 60);
    expect(shapeOf(toldTrace(system, trace)), 'other words, the same run').toBe(shapeOf(trace));
    return textsOfRun(system, trace);
  });
  return wrongIn(scenario, texts);
}

test('the check finds a lease in a row lock, and a replica in ZooKeeper', () => {
  expect(wrongIn(scenarioById('database-restart'), ['lease lost', 'lock lost'])).toEqual(['lease lost']);
  expect(wrongIn(scenarioById('zookeeper-failover'), ['The replica takes over.'])).toHaveLength(1);
});

test.each([...scenarios.map(asToldOnItsPage), ...breakPuzzles.map(({ scenario }) => scenario)])('$id', (scenario) => {
  expect([...wrongInRuns(scenario, [0, 1]), ...wrongIn(scenario, wordsIn(storyOf(scenario).picture))]).toEqual([]);
});

const setups: Partial<Choices>[] = [
  ...lockIds.map((lock) => ({ lock })),
  { lock: 'sql', options: { data: 'outside', token: 'counter' } },
  { lock: 'sql', options: { rowLock: 'advisory-session' } },
  { lock: 'sql', options: { rowLock: 'lease-row' } },
  { lock: 'spanner', options: { data: 'outside' } },
  { lock: 'etcd', options: { data: 'inside' } },
];

test.each(setups)('an experiment with %j, under each kind of fault', (setup) => {
  const made = faultKinds.flatMap((kind, at) => {
    const choices: Choices = { ...USUAL, ...setup, faults: [{ kind, atMost: 1 }] };
    const asked = [at % 2 === 0 ? 'one-believer' : 'nobody-stuck', 'no-lost-update'].map((id) =>
      experiment(choices, id),
    );
    return asked.find((one) => one.kind === 'scenario')?.scenario ?? [];
  });
  expect(made.length).toBeGreaterThan(1);
  expect([...new Set(made.flatMap((scenario, at) => wrongInRuns(scenario, [at + 1])))]).toEqual([]);
});

test.each(lockIds)('a demo whose lock is changed to %s', (lock) => {
  const wrong = ['zookeeper-pause', 'two-leaders', 'deadlock-undetected', 'seat-14a-locked-two'].flatMap((id) => {
    const demo = asToldOnItsPage(scenarioById(id));
    const made = withChoices(demo, { ...demo.madeFrom.choices, lock, renew: 'none' });
    return made.kind === 'scenario' ? wrongInRuns(made.scenario, [1]) : [];
  });
  expect(wrong).toEqual([]);
});

test.each(liveDemos)('the live demo $id, with each switch and button', (demo) => {
  const switched = [[], ...demo.switches.map(({ id }) => withSwitch(demo, [], id, true))];
  const settings = demo.rows?.flatMap(({ id }) => switched.map((on) => [...on, id])) ?? switched;
  const wrong = settings.flatMap((on) => {
    const { scenario } = designOf(demo, on).system;
    // A workload, such as the saga, has actors of its own, and no programs.
    if (Object.values(scenario.clients).every(({ lines }) => lines.length === 0)) return [];
    const runs = demo.buttons.map((button) => play(demo, { on, presses: [pressOf(button, button.usualAt)] }));
    // The lane “lock” keeps its place while a switch can add a lock.
    const texts = wordsIn(runs.map(({ timeline }) => timeline)).filter((text) => text !== 'lock');
    return wrongIn(scenario, texts).map((text) => `${on}: ${text}`);
  });
  expect(wrong).toEqual([]);
});
