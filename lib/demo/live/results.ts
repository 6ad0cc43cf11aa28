// What a comparison remembers of the cases that the reader has tried.
import { type RowVerdict, rowsOf } from '#lib/story/clock/rows.ts';
import type { LiveDemo, LiveSetting } from './live-demo.ts';
import { play } from './play.ts';
import { caseOf, switchesOn } from './setting.ts';

/** For each case, the result of each row. */
export type Results = Readonly<Record<string, readonly RowVerdict[]>>;

/** A fault at another moment than its usual one may be lucky, so it replaces no result. */
export function withResult(demo: LiveDemo, results: Results, { on, presses }: LiveSetting): Results {
  const [press] = presses;
  if (!demo.rows || !press) return results;
  const key = caseOf(demo, press.id, on);
  const isUsual = demo.buttons.some(({ id, usualAt }) => id === press.id && usualAt === press.at);
  if (results[key] && !isUsual) return results;
  const { timeline } = play(demo, { on: switchesOn(demo, on), presses });
  return { ...results, [key]: rowsOf(timeline).map(({ brief }) => brief) };
}
