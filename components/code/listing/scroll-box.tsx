// A box that scrolls by itself, also by keyboard.
import type { ComponentProps, ReactNode } from 'react';

export function ScrollBox({ className, ...rest }: ComponentProps<'section'>): ReactNode {
  return (
    <section
      {...rest}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll container must be reachable by keyboard
      tabIndex={0}
      className={`relative overflow-y-auto -outline-offset-2 ${className}`}
    />
  );
}

/** About a line, so that a marked line is not at the edge of the box. */
const marginPx = 24;

/** Shows all these lines of a listing if they fit, and otherwise the first one. */
export function scrollToLines(box: HTMLElement, lines: readonly number[]): void {
  const rows = lines.flatMap((line) => box.querySelector<HTMLElement>(`[data-line="${line}"]`) ?? []);
  const spanOf = (some: readonly HTMLElement[]): readonly [number, number] => [
    Math.min(...some.map((row) => row.offsetTop)),
    Math.max(...some.map((row) => row.offsetTop + row.offsetHeight)),
  ];
  if (rows.length === 0) return;
  const all = spanOf(rows);
  const [top, bottom] = all[1] - all[0] <= box.clientHeight ? all : spanOf(rows.slice(0, 1));
  if (top - marginPx < box.scrollTop || bottom + marginPx > box.scrollTop + box.clientHeight)
    box.scrollTop = (top + bottom - box.clientHeight) / 2;
}
