// The end of a timeline, as a picture that stands still.
import type { Story } from '../story.ts';
import { framesOf } from './frame.ts';
import { type FrameSize, gridOf } from './grid.ts';
import type { Timeline } from './timeline.ts';

/** The scrubber's knob reaches this far above the axis. */
const knobRadius = 8;
/** The picture needs no room for other runs, so its own fills at least this share of the axis. */
const minRunShare = 0.65;

/** The size whose last frame is as large as `shown`. */
export function sizeToShow(timeline: Timeline, shown: FrameSize): FrameSize {
  const cutOff = shown.height - gridOf(timeline, shown).axisY + knobRadius;
  return { ...shown, height: shown.height + cutOff };
}

/** It ends above the axis, which would look like a scrubber that does not work. */
export function lastFrameOf(timeline: Timeline, size: FrameSize): Story {
  const length = Math.min(timeline.length, timeline.end / minRunShare);
  const story = framesOf({ ...timeline, length }, size)(timeline.end);
  const height = story.clock!.origin.y - knobRadius;
  return { ...story, height, labels: story.labels.filter(({ y }) => y < height) };
}
