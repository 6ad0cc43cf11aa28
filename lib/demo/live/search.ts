// “Break it for me”: the engine searches all schedules with one press of each button. Its counterexample becomes
// presses, so that a switch can replay it and an address can name it.
import { explore, replay, type System, toTheEnd } from '#lib/lock/index.ts';
import { grain, shownTime } from '#lib/story/clock/timeline.ts';
import { worldBefore } from '../acts.ts';
import { isMoveOf, withButtons } from './buttons.ts';
import type { LiveDemo, LivePress } from './live-demo.ts';
import { designOf, runOf } from './play.ts';
import { isSafe } from './setting.ts';

export type LiveVerdict =
  { readonly kind: 'violated'; readonly presses: readonly LivePress[] } | { readonly kind: 'holds' | 'unknown' };

const bounds = { states: 300_000, depth: 2000, timing: 'corners' } as const;

/** The search strikes at the very edge of a harmful stretch. Further inside it, the fault is easier to see. */
const shifts = [3000, -3000, 1000, -1000, grain, 0, -grain];

function pressesOf({ buttons }: LiveDemo, system: System, script: readonly string[]): readonly LivePress[] {
  const { start, steps } = replay(system, script);
  return steps.flatMap(({ move, at: { $at } }, index) => {
    const button = buttons.find((one) => isMoveOf(one, move, system, worldBefore(start, steps, index)));
    if (!button) return [];
    return { id: button.id, at: shownTime($at), ...(button.kind === 'pause' && { until: button.wakeBy }) };
  });
}

function searchWith(demo: LiveDemo, on: readonly string[], buttons: LiveDemo['buttons']): LiveVerdict {
  const system = withButtons(designOf(demo, on).system, buttons, 1);
  let kind: 'holds' | 'unknown' = 'holds';
  for (const { id } of system.properties) {
    const verdict = toTheEnd(explore(system, id, bounds));
    if (verdict.kind === 'holds') continue;
    kind = 'unknown';
    if (verdict.kind !== 'violated') continue;
    const found = pressesOf(demo, system, verdict.script);
    for (const shift of shifts) {
      const presses = found.map((press) => ({ ...press, at: press.at + shift }));
      const { outcome, strikes } = runOf(demo, { on, presses });
      const isMade = outcome === 'harmed' && presses.every(({ at }) => at >= 0);
      if (isMade) return { kind: 'violated', presses: strikes.map(({ press }) => press) };
    }
  }
  return { kind };
}

/** One fault is usually enough, and has far fewer schedules than all of them together. */
export function searchLive(demo: LiveDemo, on: readonly string[]): LiveVerdict {
  const faults = demo.buttons.filter(({ kind }) => kind !== 'start');
  for (const button of faults.length > 1 && !isSafe(demo, on) ? faults : []) {
    const verdict = searchWith(demo, on, [button]);
    if (verdict.kind === 'violated') return verdict;
  }
  return searchWith(demo, on, demo.buttons);
}
