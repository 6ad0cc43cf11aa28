// The width of a timeline. If it is only a little wider than the available space, its gaps shrink to make it fit. If it
// is much wider, it scrolls.
import { type RefObject, useEffect, useState } from 'react';
import { firstTrace } from '#lib/demo/trace-of.ts';
import type { System } from '#lib/lock/index.ts';
import { pictureOf } from '#lib/timeline/layout.ts';
import { stretchFor } from '#lib/timeline/scale.ts';

const aLittle = 1.12;

/** Depends on the first run of the demo, like `stretchFor`, so that the scale does not change with each move. */
export function stretchToFit(system: System, room: number | null): number {
  const trace = firstTrace(system);
  const natural = stretchFor(trace);
  let stretch = natural;
  // The labels at the right end keep their width, so the gaps must shrink a little more. Rounding can make another try
  // necessary.
  for (let tries = 0; room !== null && tries < 4; tries += 1) {
    const { width, stepX } = pictureOf(trace, system, stretch);
    if (width <= room) return stretch;
    if (tries === 0 && width > room * aLittle) return natural;
    const gaps = stepX.at(-1) ?? width;
    stretch *= Math.max(0.5, (gaps - (width - room) - 2) / gaps);
  }
  return stretch;
}

/** The width beside the names of the lanes; null until it is measured. */
export function useAvailableWidth(holder: RefObject<HTMLElement | null>): number | null {
  const [room, setRoom] = useState<number | null>(null);
  useEffect(() => {
    const box = holder.current;
    if (!box) return;
    const watch = new ResizeObserver(() => {
      const names = box.querySelector<HTMLElement>('[data-names]');
      if (names && box.clientWidth > 0) setRoom(box.clientWidth - names.offsetWidth);
    });
    watch.observe(box);
    return () => watch.disconnect();
  }, [holder]);
  return room;
}
