import { expect, test } from 'vitest';
import { framesOf } from '#components/home/use-player.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { type Story, storyOf } from './story.ts';

function story(id: string): Story {
  const scenario = scenarioById(id);
  if (!scenario) throw new Error(`no scenario ${id}`);
  return storyOf(scenario);
}

const words = (id: string) =>
  framesOf(story(id))
    .map((frame) => frame.words)
    .filter(Boolean);

test('the run with a paused holder has seven captions', () => {
  expect(words('seat-14a-paused')).toEqual([
    'A gets the lock.',
    'A sees that the seat is free.',
    'A is paused.',
    'The lock’s time limit, its TTL, is up.',
    'B gets the lock.',
    'B sells the seat.',
    'A wakes up and sells it again.',
  ]);
});

test('the run with tokens says that each holder gets one and that the older one is refused', () => {
  expect(words('seat-14a-fenced')).toEqual([
    'A gets the lock, and token 1 from a counter.',
    'A is paused.',
    'B gets the lock, and token 2.',
    'B sells the seat.',
    'A wakes up. Its token is too old: no ticket.',
  ]);
});

test.each(['seat-14a', 'seat-14a-locked', 'seat-14a-paused', 'seat-14a-fenced'])('%s opens before its run', (id) => {
  const frames = framesOf(story(id));
  expect(frames[0]).toEqual({ cursor: 0, words: '' });
  const cursors = frames.map(({ cursor }) => cursor);
  expect(cursors).toEqual([...cursors].sort((a, b) => a - b));
});
