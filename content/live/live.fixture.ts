// Every setting of a demo's switches that a reader can reach.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { withSwitch } from '#lib/demo/live/setting.ts';

export function designsOf(demo: LiveDemo): string[][] {
  const all: string[][] = [[]];
  for (const { id } of demo.switches) all.push(...all.map((on) => withSwitch(demo, on, id, true)));
  return [...new Map(all.map((on) => [on.join(), on])).values()];
}
