// Runs every flaw that has a picture, and its fix.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { check } from '#lib/lock/index.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { shownRunOf, trialOf } from '#lib/practice/attack/flaw-run.ts';
import { lastStateOf, layoutFaults, unlabelledIn } from '#lib/story/story.fixture.ts';
import { briefHeight, fontPx, type Story } from '#lib/story/story.ts';
import { targetOf } from '../attacks.ts';
import { flawRunOf, flawRuns } from './flaw-runs.ts';

const entries = Object.entries(flawRuns).flatMap(([questionId, points]) =>
  Object.entries(points).flatMap(([pointId, { ways }]) =>
    Object.keys(ways).map((wayId) => [questionId, pointId, wayId] as const),
  ),
);

const textOf = ({ lanes, labels }: Story): string =>
  [...lanes.flatMap(({ name }) => name || []), ...labels.map(({ text }) => text)].join(' ');
const faultsOf = (story: Story): string[] => [...new Set(textOf(story).match(/frozen|crashed|works for|behind|dies/g))];

function expectBrief(story: Story): void {
  expect(textOf(story)).not.toMatch(/etcd|redis|postgres|zookeeper|revision/i);
  // Without the store's earlier states and the band of two believers, which every picture has.
  const { states, labels } = story;
  const isOfState = ({ x, y, pointsTo, hue }) => x > 0 && hue === null && (pointsTo ?? y) === states[0]?.y;
  const own = labels.filter((one) => !isOfState(one) && !one.text.startsWith('both think'));
  expect(`${textOf({ ...story, labels: own })} ${lastStateOf(story)}`.split(' ').length).toBeLessThanOrEqual(25);
  expect(story.labels.some(({ isEnding }) => isEnding)).toBe(true);
  expect([...layoutFaults(story), ...unlabelledIn(story)]).toEqual([]);
  // It is drawn to fit its room, and its text must stay readable.
  expect((fontPx * briefHeight) / story.height).toBeGreaterThan(11.5);
}

describe.each(entries)('%s, %s, %s', (questionId, pointId, wayId) => {
  test('the flaw breaks, and its fix holds in the same case', () => {
    const point = allQuestions()
      .find(({ id }) => id === questionId)
      ?.points.find(({ id }) => id === pointId);
    expect(point?.ways?.find(({ id }) => id === wayId)?.flaw).toBeDefined();
    const target = targetOf(questionId);
    expect(target.isModelled).toBe(true);
    const flaw = flawRunOf(questionId, pointId, wayId)!;
    const trial = trialOf(target, flaw);
    const verdict = check(trial.scenario, trial.property);
    const broken = shownRunOf(target, flaw, verdict).story;
    expect(broken.ending.isBroken).toBe(true);
    expect(faultsOf(broken)).toHaveLength(flaw.threat === 'race' ? 0 : 1);
    expect(textOf(broken).includes('checks')).toBe(flaw.design.check === 'client');
    expectBrief(broken);
    if (!flaw.fix) return;

    expect(check(trialOf(target, flaw, true).scenario, trial.property).kind).toBe('holds');
    const fixed = shownRunOf(target, flaw, verdict, true).story;
    expect(fixed.ending.isBroken).toBe(false);
    expect(faultsOf(fixed)).toEqual(faultsOf(broken));
    // A fix that never meets the second client shows nothing.
    expect(textOf(fixed)).toMatch(/refused|B gets the lock|B keeps its lock|counter.* 2\b/);
    expectBrief(fixed);
  });
});

test('a flaw that the engine cannot run has no picture', () => {
  expect(flawRunOf('which-lock', 'fencing', 'redis-counter')).toBeUndefined();
});
