// What a comparison remembers of the cases that the reader has tried.
import { type RowVerdict, rowsOf } from '#lib/story/clock/rows.ts';
import type { LiveDemo, LiveSetting } from './live-demo.ts';
import { play } from './play.ts';
import { caseOf, pressOf, switchesOn } from './setting.ts';

/** For each case, the result of each row. */
export type Results = Readonly<Record<string, readonly RowVerdict[]>>;

/** A run that ends otherwise than at the usual moment stays out, or its luck would look like the work of a switch. */
export function withResult(demo: LiveDemo, results: Results, { on, presses }: LiveSetting): Results {
  const [press] = presses;
  if (!demo.rows || !press) return results;
  const cellsAfter = (pressed: LiveSetting['presses']): readonly RowVerdict[] =>
    rowsOf(play(demo, { on: switchesOn(demo, on), presses: pressed }).timeline).map(({ brief }) => brief);
  const button = demo.buttons.find(({ id }) => id === press.id)!;
  const usual = cellsAfter([pressOf(button, button.usualAt)]);
  const isUsual = cellsAfter(presses).every(({ text }, at) => text === usual[at]?.text);
  return isUsual ? { ...results, [caseOf(demo, press.id, on)]: usual } : results;
}
