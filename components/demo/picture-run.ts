import { liveDemoOf } from '#content/live/index.ts';
import { livePages } from '#content/live/pages.ts';
import { play } from '#lib/demo/live/play.ts';
import { readSetting } from '#lib/demo/live/setting.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';

/** Home shows one on every visit, and it never changes. */
const played = new Map<string, Timeline>();

/** The run that stands for a live demo wherever it does not play. */
export function pictureOf(id: string): Timeline {
  const demo = liveDemoOf(id);
  const { picture } = livePages.find((page) => page.id === id)!;
  const timeline = played.get(id) ?? play(demo, readSetting(demo, ...picture)!).timeline;
  played.set(id, timeline);
  return timeline;
}
