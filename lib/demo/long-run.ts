// An address can ask for a run of thousands of steps, which takes seconds to compute and draw. Meanwhile a server would
// answer no one else, so such a run is left to the browser.
import type { DemoQuery } from './demo-url.ts';
import { type DemoSetting, settingFromQuery, systemOf } from './knobs-setting.ts';
import { continueNaturally } from './trace-of.ts';

export const maxShortSteps = 120;

const countMoves = (moves: string): number =>
  moves.split('.').reduce((sum, part) => sum + (/^\d+n$/.test(part) ? Number.parseInt(part, 10) : 1), 0);

/** Takes no longer than a short run. A demo as it was written is not long, since no address has chosen its run. */
export function isLongRun(first: DemoSetting, { moves, ...query }: DemoQuery): boolean {
  if (typeof moves === 'string' && countMoves(moves) > maxShortSteps) return true;
  const read = settingFromQuery(first, query);
  if (read.kind === 'bad' || (read.setting.kind === 'scenario' && read.setting.knobs === null)) return false;
  const made = systemOf(read.setting, maxShortSteps + 1);
  if (made.kind !== 'system') return false;
  const { system } = made;
  return continueNaturally(system, system.scenario.script ?? [], maxShortSteps + 1).steps.length > maxShortSteps;
}
