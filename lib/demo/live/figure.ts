// What a page sends of a live demo, so that its first run plays without the engine.
import type { LiveControls, LiveDemo, LiveRun } from './live-demo.ts';
import { play } from './play.ts';

export function figureOf(demo: LiveDemo): { readonly controls: LiveControls; readonly opening: LiveRun } {
  const { id, goal, switches, buttons, safeWith, rows, assumes, opensWith = [] } = demo;
  return {
    controls: { id, goal, switches, buttons, safeWith, rows, assumes },
    opening: play(demo, { on: opensWith, presses: [] }),
  };
}
