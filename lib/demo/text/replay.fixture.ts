import type { System, Trace } from '#lib/lock/index.ts';
import { uncovered } from '#lib/story/replay.ts';
import type { Story } from '#lib/story/story.ts';
import { replaysOf } from './replay.ts';

/** What the player draws at each cursor of a run. */
export function storiesOf(system: System, trace: Trace): Story[] {
  const replayAt = replaysOf(system, trace);
  return Array.from({ length: trace.steps.length + 1 }, (_, cursor) => {
    const { picture, steps } = replayAt(cursor);
    return uncovered(picture, steps[cursor].until);
  });
}

export const wholeStoryOf = (system: System, trace: Trace): Story =>
  replaysOf(system, trace)(trace.steps.length).picture;
