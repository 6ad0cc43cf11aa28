import { liveDemoOf } from '#content/live/index.ts';
import { livePages } from '#content/live/pages.ts';
import { play } from '#lib/demo/live/play.ts';
import { readSetting } from '#lib/demo/live/setting.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';

/** The run that stands for a live demo wherever it does not play. */
export function pictureOf(id: string): Timeline {
  const demo = liveDemoOf(id);
  const { picture } = livePages.find((page) => page.id === id)!;
  return play(demo, readSetting(demo, ...picture)!).timeline;
}
