// What the player shows of a run at each cursor.
import { expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { type Choices, compile, lockIds, replay, scriptOf, USUAL } from '#lib/lock/index.ts';
import { isRed, lastStateOf, layoutFaults } from '#lib/story/story.fixture.ts';
import type { Story } from '#lib/story/story.ts';
import { runWithFaultInA } from '../fault-in-a.ts';
import { systemOf } from '../knobs-setting.ts';
import { scenarioOf } from '../runs.fixture.ts';
import { isCrowd, storyOf } from '../story.ts';
import { firstTrace, keyMomentCursor } from '../trace-of.ts';
import { storiesOf, wholeStoryOf } from './replay.fixture.ts';
import { replaysOf } from './replay.ts';

const ofScenario = (scenario): Story[] => storiesOf(compile(scenario), firstTrace(compile(scenario)));
const ofDemo = (id: string): Story[] => ofScenario(scenarioById(id));
const ofExperiment = (choices: Partial<Choices>): Story[] => ofScenario(scenarioOf(choices));
const verdictOf = ({ labels }: Story): string | undefined => labels.find(({ isEnding }) => isEnding)?.text;
const textsOf = ({ labels }: Story): string[] => labels.map(({ text }) => text);
const changes = <T>(values: readonly T[]): T[] => values.filter((value, at) => at === 0 || value !== values[at - 1]);
const stateOf = (story: Story): string =>
  `${lastStateOf(story)}${story.states.at(-1).kind === 'harmed' ? ', harmed' : ''}`;

test('before the first step there are the lanes, the store’s state, and nothing else', () => {
  const [empty] = ofDemo('seat-14a-paused');
  expect(empty.lanes.map(({ kind }) => kind)).toEqual(['lock', 'client', 'client', 'store']);
  expect([empty.now, empty.arrows, empty.flights]).toEqual([empty.origin, [], []]);
  expect(textsOf(empty)).toEqual(['lock', 'seat 14A', 'free']);
});

test.each([
  ['seat-14a-paused', [/^free$/, /to B$/, /to B and A, harmed$/]],
  ['pause-fence-writes', [/token:? 33$/, /token:? 35$/]],
  ['pause-no-fence', [/0$/, /1$/, /1, harmed$/]],
])('the store of %s goes through its states, and so does the lesson’s story', (id, states) => {
  expect(changes(ofDemo(id).map(stateOf))).toEqual(states.map((state) => expect.stringMatching(state)));
  expect(stateOf(storyOf(scenarioById(id)).picture)).toMatch(states.at(-1));
});

test('a slow write is in flight until it arrives, and a run that stops before that ends with it on its way', () => {
  const flying = ofDemo('slow-packet').map(({ flights }) => flights.length);
  expect(changes(flying)).toEqual([0, 1, 0]);
  const system = compile({ ...scenarioById('slow-packet'), faults: [{ kind: 'loss', atMost: 1, targets: ['A'] }] });
  const soFar = replay(system, scriptOf(firstTrace(system)).slice(0, flying.lastIndexOf(1)));
  expect(wholeStoryOf(system, soFar).flights.map(({ hue }) => hue)).toContain(0);
});

test('a run without harm has its verdict only at its end', () => {
  const verdicts = ofExperiment({ lock: 'redis' }).map(verdictOf);
  expect(verdicts.filter((verdict) => verdict !== undefined)).toEqual(['nothing breaks']);
  expect(verdicts.at(-1)).toBe('nothing breaks');
});

test.each([
  ['work that outlasts every lease', { lock: 'redis', hold: 500 }],
  ['a lease that is over before its reply', { lock: 'redis', ttl: 1, clients: 1 }],
])('with %s, no client finishes, and nothing calls that a success', (_, choices) => {
  const system = compile(scenarioOf(choices));
  const trace = firstTrace(system);
  const { picture, steps } = replaysOf(system, trace)(trace.steps.length);
  expect(picture.labels.filter(({ isEnding, tone }) => isEnding || tone === 'held')).toMatchObject([
    { text: 'no client finishes', tone: 'strong' },
  ]);
  expect(steps.at(-1)).toMatchObject({ words: expect.stringMatching(/^No client finishes/), tone: null });
});

test.each([
  ['seat-14a-paused', 'sold twice'],
  ['pause-fence-writes', 'refused: 34 < 35'],
])('%s shows “%s” from the step that brings it', (id, verdict) => {
  const cursor = keyMomentCursor(firstTrace(compile(scenarioById(id))));
  expect(ofDemo(id).map(verdictOf).indexOf(verdict)).toBe(cursor);
});

test('every demo ends with the verdict of its lesson’s story, and is red if that is broken', { tags: 'slow' }, () => {
  for (const scenario of scenarios.filter((one) => !isCrowd(one))) {
    const system = compile(scenario);
    const story = wholeStoryOf(system, firstTrace(system));
    const { isBroken, picture } = storyOf(scenario);
    expect([story.ending.isBroken, typeof verdictOf(story), isRed(picture)], scenario.id).toEqual([
      isBroken,
      'string',
      isBroken,
    ]);
    if (isBroken) expect(isRed(story), scenario.id).toBe(true);
  }
});

test('the band of two believers shows exactly in the runs in which the engine finds two', { tags: 'slow' }, () => {
  for (const scenario of scenarios.filter(
    (one) => !isCrowd(one) && 'one-believer' in one.expect && one.backend !== 'semaphore',
  )) {
    const system = compile(scenario);
    const trace = firstTrace(system);
    const hasBand = wholeStoryOf(system, trace).bars.some(({ kind }) => kind === 'both');
    expect(hasBand, scenario.id).toBe(trace.broken.includes('one-believer'));
  }
});

test('five Redlock servers and four clients fit at every step', { tags: 'slow' }, () => {
  const stories = ofExperiment({ lock: 'redlock', clients: 4, options: { replicas: 5 } });
  expect(textsOf(stories[0])).toEqual(expect.arrayContaining([1, 2, 3, 4, 5].map((at) => `server ${at}`)));
  expect(stories.flatMap((story) => layoutFaults(story))).toEqual([]);
});

test('a long run is drawn in parts, each of which shows its latest steps', { tags: 'slow' }, () => {
  const stories = ofExperiment({ lock: 'redis', clients: 4, rounds: 3 });
  expect(
    changes(stories.map(stateOf))
      .map((state) => /\d+/.exec(state)[0])
      .filter((one, at, all) => one !== all[at - 1]),
  ).toEqual(Array.from({ length: 13 }, (_, value) => `${value}`));
  expect(stories.at(-1).arrows.length).toBeLessThan(12);
  expect(stories.flatMap((story) => layoutFaults(story))).toEqual([]);
});

test('a check of the lease is drawn from its step on', () => {
  const cursor = firstTrace(compile(scenarioById('pause-no-fence'))).steps.findIndex(
    ({ move }) => move.label === 'A: still mine?',
  );
  const stories = ofDemo('pause-no-fence');
  expect([cursor, cursor + 1].map((at) => textsOf(stories[at]).includes('checks'))).toEqual([false, true]);
});

test('Ann’s total is red exactly if money is lost, and a run is never praised beside two believers', () => {
  const endings = lockIds.flatMap((lock) =>
    ['no-lost-update', 'no-double-effect', 'nobody-stuck'].flatMap((property) => {
      const choices = { ...USUAL, lock, faults: [{ kind: 'pause', atMost: 1 }] };
      const made = systemOf({ kind: 'experiment', choices, property });
      if (made.kind !== 'system') return [];
      const traces = ['none', 'pause'].flatMap((kind) => runWithFaultInA(made.system, kind) ?? []);
      return traces.map((trace) => ({
        name: `${lock}, ${property}`,
        property,
        story: wholeStoryOf(made.system, trace),
      }));
    }),
  );
  expect(endings.length).toBeGreaterThan(60);
  for (const { name, property, story } of endings) {
    const saves = story.arrows.filter(({ kind, to }) => kind === 'write' && to.y === story.states[0].y);
    const hasLost = saves.length === 2 && /^€1[25]0$/.test(lastStateOf(story));
    if (property === 'no-lost-update') expect.soft(story.ending.isBroken, name).toBe(hasLost);
    if (property === 'no-double-effect') expect.soft(lastStateOf(story), name).not.toContain('€');
    if (hasLost || isRed(story)) expect.soft(verdictOf(story), name).not.toBe('nothing breaks');
  }
});

test('a length in a label follows the settings', () => {
  const base = scenarioById('cron-two-clocks');
  const { system } = systemOf({ kind: 'scenario', base, model: null, knobs: { ...base.madeFrom.choices, ttl: 35 } });
  expect(textsOf(wholeStoryOf(system, firstTrace(system)))).toContain('clock 40 s behind');
});
