// The work that the reader's next press may need, to be done in advance. On a slow phone, a run takes as long as
// drawing it.
import type { LiveDemo, LiveRun, LiveSetting } from './live-demo.ts';
import { play } from './play.ts';
import { withResult } from './results.ts';
import { pressOf, withSwitch } from './setting.ts';
import { verdictOf } from './verdict.ts';

/** In small steps, the likeliest first. Each leaves its runs in the cache. */
export function workAhead(demo: LiveDemo, before: LiveRun): (() => unknown)[] {
  const { on, presses } = before.setting;
  const stepsFor = (setting: LiveSetting, id?: string): (() => unknown)[] => [
    () => play(demo, setting),
    () =>
      demo.rows ? withResult(demo, {}, setting) : verdictOf(demo, play(demo, setting), id ? { id, before } : undefined),
  ];
  const faults = demo.buttons.flatMap((button) => stepsFor({ on, presses: [pressOf(button, button.usualAt)] }));
  const switches = demo.switches.flatMap(({ id }) =>
    stepsFor({ on: withSwitch(demo, on, id, !on.includes(id)), presses }, id),
  );
  return presses.length > 0 ? [...switches, ...faults] : [...faults, ...switches];
}
