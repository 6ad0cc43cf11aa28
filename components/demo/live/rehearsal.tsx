// Draws a demo's first press off the page, before the reader makes it. A browser compiles code when it first runs, and
// that would double the time which the press spends in scripts.
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { StoryPicture } from '#components/story/story-picture.tsx';
import type { LiveDemo, LiveRun } from '#lib/demo/live/live-demo.ts';
import { play } from '#lib/demo/live/play.ts';
import { pressOf } from '#lib/demo/live/setting.ts';
import type { Ms } from '#lib/lock/index.ts';
import { framesOf } from '#lib/story/clock/frame.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';

let isRehearsed = false;

/** In small steps. There are none once the code has run. */
export function rehearsalOf(demo: LiveDemo, opening: LiveRun): (() => unknown)[] {
  const { on, presses } = opening.setting;
  const [button] = demo.buttons;
  if (isRehearsed || presses.length > 0 || !button) return [];
  const root = createRoot(document.createElement('div'));
  const pressed = (): LiveRun => play(demo, { on, presses: [pressOf(button, button.usualAt)] });
  function draw({ timeline }: LiveRun, now: Ms = timeline.end): void {
    const story = framesOf(timeline, frameSizes.narrow)(now);
    flushSync(() => root.render(<StoryPicture story={story} glide={{ by: 0.01, ms: 1 }} hasCursor />));
  }
  return [
    pressed,
    () => draw(opening),
    () => draw(pressed(), button.usualAt),
    () => draw(pressed()),
    () => draw(opening),
    () => {
      root.unmount();
      isRehearsed = true;
    },
  ];
}
