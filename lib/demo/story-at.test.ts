// What the story of a run says at its cursor.
import { expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { pauseNoFence } from '#content/scenarios/leases/pause-no-fence.ts';
import { type Choices, compile, type System } from '#lib/lock/index.ts';
import { layoutFaults } from '#lib/story/story.fixture.ts';
import type { Story } from '#lib/story/story.ts';
import { scenarioOf } from './runs.fixture.ts';
import { isCrowd, storyAt, storyOf } from './story.ts';
import { firstTrace, keyMomentCursor } from './trace-of.ts';

function storiesOf(system: System): Story[] {
  const trace = firstTrace(system);
  const last = trace.steps.length;
  return [...Array(last + 1).keys()].map((cursor) => storyAt(system, { trace, cursor }, { isOver: cursor === last }));
}

const ofDemo = (id: string): Story[] => storiesOf(compile(scenarioById(id)));
const ofExperiment = (choices: Partial<Choices>): Story[] => storiesOf(compile(scenarioOf(choices)));
const verdictOf = ({ labels }: Story): string | undefined => labels.find(({ isEnding }) => isEnding)?.text;
const changes = <T>(values: readonly T[]): T[] => values.filter((value, at) => at === 0 || value !== values[at - 1]);
const stateOf = ({ states }: Story): string => `${states.at(-1).text}${states.at(-1).isHarmed ? ', harmed' : ''}`;

test('before the first step there are the lanes, the store’s state, and nothing else', () => {
  const [empty] = ofDemo('seat-14a-paused');
  expect(empty.lanes.map(({ kind }) => kind)).toEqual(['lock', 'client', 'client', 'store']);
  expect([empty.bars, empty.arrows, empty.labels, empty.cursor.flights]).toEqual([[], [], [], []]);
  expect(stateOf(empty)).toBe('free');
});

test.each([
  ['seat-14a-paused', ['free', 'sold to B', 'sold to B and A, harmed']],
  ['pause-fence-writes', ['highest token: 33', 'highest token: 35']],
  ['pause-no-fence', ['value: 0', 'value: 1', 'value: 1, harmed']],
])('the store of %s goes through its states, and so does the lesson’s story', (id, states) => {
  expect(changes(ofDemo(id).map(stateOf))).toEqual(states);
  expect(stateOf(storyOf(scenarioById(id)).picture as Story)).toBe(states.at(-1));
});

test('a message is in flight from the step that sends it to the step that delivers it', () => {
  expect(
    ofDemo('pause-no-fence')
      .slice(0, 4)
      .map(({ cursor }) => cursor.words),
  ).toEqual([
    [],
    ['A → redis: SET lock A1 NX PX 30000'],
    ['A → redis: SET lock A1 NX PX 30000', 'B → redis: SET lock B1 NX PX 30000'],
    ['B → redis: SET lock B1 NX PX 30000', 'redis → A: OK, INCR → 1'],
  ]);
});

test('a run without harm has its verdict only at its end', () => {
  const verdicts = ofExperiment({ lock: 'redis' }).map(verdictOf);
  expect(verdicts.filter((verdict) => verdict !== undefined)).toEqual(['nothing breaks']);
  expect(verdicts.at(-1)).toBe('nothing breaks');
});

test.each([
  ['seat-14a-paused', 'sold twice'],
  ['pause-fence-writes', 'refused: 34 < 35'],
])('%s opens at the step that brings “%s”', (id, verdict) => {
  const cursor = keyMomentCursor(firstTrace(compile(scenarioById(id))));
  const verdicts = ofDemo(id).map(verdictOf);
  expect(verdicts.indexOf(verdict)).toBe(cursor);
});

test('every demo opens with the verdict of its lesson’s story', { tags: 'slow' }, () => {
  for (const scenario of scenarios.filter((one) => !isCrowd(one))) {
    const system = compile(scenario);
    const trace = firstTrace(system);
    const cursor = keyMomentCursor(trace);
    const story = storyAt(system, { trace, cursor }, { isOver: cursor === trace.steps.length });
    expect([story.ending.isBroken, typeof verdictOf(story)], scenario.id).toEqual([
      storyOf(scenario).isBroken,
      'string',
    ]);
  }
});

test('a lease drains while its holder is frozen, and says how long it has left', () => {
  const shares = ofDemo('pause-no-fence').flatMap(({ bars }) => bars.find(({ kind }) => kind === 'held')?.left ?? []);
  expect([shares[0], shares.at(-1), shares]).toEqual([1, 0, shares.toSorted((a, b) => b - a)]);
  expect(ofDemo('pause-no-fence')[3].labels.map(({ text }) => text)).toContain('A holds it, 30 s left');
});

test('five Redlock servers and four clients fit at every step, with one line for a request to all servers', {
  tags: 'slow',
}, () => {
  const stories = ofExperiment({ lock: 'redlock', clients: 4, options: { replicas: 5 } });
  expect(stories[0].lanes.flatMap(({ number }) => number ?? [])).toEqual([1, 2, 3, 4, 5]);
  expect(stories[1].cursor.words).toEqual(['A → 5 servers: SET lock A1 NX PX 30000']);
  expect(stories.flatMap((story) => layoutFaults(story))).toEqual([]);
  expect(new Set(stories.map(({ height }) => height)).size).toBe(1);
});

test('a long run shows its latest steps', { tags: 'slow' }, () => {
  const stories = ofExperiment({ lock: 'redis', clients: 4, rounds: 3 });
  expect([stories[1].cursor.isCut, stories.at(-1).cursor.isCut]).toEqual([false, true]);
  expect(
    stories
      .at(-1)
      .labels.map(({ text }) => text)
      .join(),
  ).toContain(`writes ${stateOf(stories.at(-1)).slice(7)}`);
  expect(stories.flatMap((story) => layoutFaults(story))).toEqual([]);
});

test('a check of the lease is drawn from its step on, and messages can be left out', () => {
  const system = compile(pauseNoFence);
  const trace = firstTrace(system);
  const cursor = trace.steps.findIndex(({ move }) => move.label === 'A: still mine?');
  const texts = (cursor) => storyAt(system, { trace, cursor }, { isOver: false }).labels.map(({ text }) => text);
  expect(texts(cursor)).not.toContain('checks: time left');
  expect(texts(cursor + 1)).toContain('checks: time left');
  const flights = (withMessages) =>
    storyAt(system, { trace, cursor: 1 }, { isOver: false, withMessages }).cursor.flights;
  expect([flights(true).length, flights(false).length]).toEqual([1, 0]);
});
