// The end of a timeline, as a picture that stands still.
import type { Story } from '../story.ts';
import { framesOf } from './frame.ts';
import type { FrameSize } from './grid.ts';
import type { Timeline } from './timeline.ts';

export function lastFrameOf(timeline: Timeline, size: FrameSize): Story {
  const { lost: _, ...story } = framesOf(timeline, size)(timeline.end);
  return story;
}
