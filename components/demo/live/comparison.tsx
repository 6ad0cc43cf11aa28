// What a live demo with rows has of its own: each row is a button that opens its lanes.
import type { ReactNode } from 'react';
import { percent } from '#components/story/marks.tsx';
import type { LiveControls } from '#lib/demo/live/live-demo.ts';
import { openRowOf, withSwitch } from '#lib/demo/live/setting.ts';
import { rowsOf } from '#lib/story/clock/rows.ts';
import { rowsSize } from '#lib/story/clock/rows-layout.ts';
import { latestAt } from '#lib/story/clock/timeline.ts';
import type { Live } from './use-live.ts';

/** An open row's button and its lanes are together as high as all the rows, so nothing below them moves. */
export const openRowHeight: number = rowsSize.height - 44;

/** A row keeps its button while it is open, and with it the keyboard's focus. */
export function RowButtons({ controls, live }: { readonly controls: LiveControls; readonly live: Live }): ReactNode {
  const { setting, timeline } = live.run;
  const { now } = live.clock;
  const open = openRowOf(controls, setting.on);
  const toggle = (id: string): void => live.view(withSwitch(controls, setting.on, id, !open));
  if (open) {
    return [
      <button
        key={open.id}
        type="button"
        aria-expanded="true"
        onClick={() => toggle(open.id)}
        className="flex h-11 w-full items-center justify-between border-b border-line -outline-offset-2 @min-[52rem]:[zoom:1.35]"
      >
        <b className="font-semibold">{open.name}</b> <span className="text-accent">‹ Back to all five</span>
      </button>,
    ];
  }
  return rowsOf(timeline).map(({ id, name, end, totals, verdict, reason }, at) => (
    <button
      key={id}
      type="button"
      aria-expanded="false"
      onClick={() => toggle(id)}
      className="absolute inset-x-0 z-1 border-t border-line -outline-offset-2 hover:bg-ink/5"
      style={{
        top: percent((rowsSize.top + at * rowsSize.row) / rowsSize.height),
        height: percent(rowsSize.row / rowsSize.height),
      }}
    >
      <span className="sr-only">
        {name}:{' '}
        {[latestAt(totals, now)?.labels[0], ...(now < end ? [] : [verdict.text, ...reason.slice(0, 1)])].join('. ')}
      </span>
    </button>
  ));
}
