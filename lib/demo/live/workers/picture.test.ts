import { expect, test } from 'vitest';
import { liveDemoOf } from '#content/live/index.ts';
import { rushRuns } from '#content/live/rush.ts';
import { framesOf } from '#lib/story/clock/frame.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';
import { play } from '../play.ts';
import { readSetting } from '../setting.ts';

const timelineOf = (id, on, presses) => play(liveDemoOf(id), readSetting(liveDemoOf(id), on, presses)).timeline;
const textsOf = (timeline, at = timeline.end) =>
  framesOf(timeline, frameSizes.narrow)(at).labels.map(({ text }) => text);

test.each([
  ['five-locks', 'zookeeper', 'kill@6', 'elects a new leader'],
  ['five-locks', 'sql', 'crash@8', 'A is rolled back'],
  ['redlock-debate', '', 'jump@11', 'Redis 3: clock jumps'],
  ['redlock-debate', '', 'restart@11', 'Redis 3: restarts empty'],
  ['fencing', 'token', 'freeze@8-35', 'A is refused: 34 < 35'],
  ['fencing', 'token', 'freeze@8-62', 'A is refused: 34 < 35'],
])('%s with “%s” and %s shows “%s”', (id, on, presses, label) => {
  expect(textsOf(timelineOf(id, on, presses)).join()).toContain(label);
});

test('a row lock does not count down, and only a write that was sent is refused', () => {
  const [frozen, killed] = ['freeze@8-54', 'kill@6'].map((press) => timelineOf('five-locks', 'sql', press));
  expect(textsOf(frozen, 20_000).join()).not.toContain('left');
  expect([frozen, killed].map(({ arrows }) => arrows.filter(({ kind }) => kind === 'refused').length)).toEqual([1, 0]);
});

test('a retry has its own wait and token, and no band of two believers', () => {
  const { spans } = timelineOf('fencing', 'token', 'freeze@8-38');
  const [wait] = spans.filter(({ kind, lane }) => kind === 'waiting' && lane === 'A');
  expect(spans.flatMap(({ kind, labels }) => (kind === 'held' ? labels[0] : []))).toEqual([
    'A, token 34',
    'B, token 35',
    'A, token 36',
  ]);
  expect(spans.filter(({ kind }) => kind === 'both').map(({ to }) => to <= wait.from)).toEqual([true]);
});

test('the low pictures of the home page lose no label', () => {
  const frames = rushRuns().map(({ timeline }) => framesOf(timeline, frameSizes.low)(timeline.end));
  expect(frames.flatMap(({ lost }) => lost)).toEqual([]);
  expect(frames[0].labels.filter(({ text }) => /times/.test(text))).toMatchObject([{ text: 'sold 47 times' }]);
  expect(frames[0].labels.map(({ text }) => text)).toContain('sold once');
});

test('on the home page, A’s refusal stands on the side away from B’s sale', () => {
  const { timeline } = rushRuns()[3];
  const refusal = framesOf(timeline, frameSizes.low)(timeline.end).labels.filter(({ tone }) => tone === 'held');
  expect(refusal.map(({ shift }) => shift > 0)).toEqual([true, true]);
});
