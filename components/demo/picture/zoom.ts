// Zooms the timeline with Ctrl or Command and the wheel, with two fingers, and with the keys +, − and 0. The browser's
// own zoom is replaced only over the picture, and the wheel alone scrolls the page. The point under the pointer stays
// in place.
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import { keyOf } from '#components/ui/shortcut.ts';
import type { Picture } from '#lib/timeline/layout.ts';

/** Zooms by a factor, or so that the whole run fits. */
export type ZoomBy = (by: number | 'fit') => void;

export const zoomStep = 1.4;
export const nearest = 6;
export const farthest = 0.15;

/** A place between two steps, and its position on the screen. */
type Anchor = { readonly step: number; readonly share: number; readonly offset: number };

/** The place at `x` in terms of steps, which do not depend on the scale. */
export function placeAt({ stepX }: Pick<Picture, 'stepX'>, x: number): { step: number; share: number } {
  let step = 0;
  while (step + 1 < stepX.length && (stepX[step + 1] as number) <= x) step += 1;
  const from = stepX[step] as number;
  const to = stepX[step + 1];
  // There is nothing to measure before the first step and after the last one.
  if (to === undefined || to === from || x < from) return { step, share: 0 };
  return { step, share: (x - from) / (to - from) };
}

export function xOfPlace({ stepX }: Pick<Picture, 'stepX'>, { step, share }: { step: number; share: number }): number {
  const from = stepX[Math.min(step, stepX.length - 1)] as number;
  const to = stepX[step + 1] ?? from;
  return from + (to - from) * share;
}

export function zoomOfKey(key: string): number | 'fit' | null {
  if (key === '+' || key === '=') return zoomStep;
  if (key === '-' || key === '_') return 1 / zoomStep;
  return key === '0' ? 'fit' : null;
}

export function clamped(zoom: number): number {
  return Math.min(nearest, Math.max(farthest, zoom));
}

/** Returns the last picture that was drawn because of a zoom, so that the caller does not scroll it. */
export function useZoom(
  scroller: RefObject<HTMLElement | null>,
  picture: Picture,
  zoom: ZoomBy | undefined,
): RefObject<Picture | null> {
  const anchor = useRef<Anchor | null>(null);
  const drawn = useRef<Picture | null>(null);
  const latest = useRef({ picture, zoom });
  latest.current = { picture, zoom };

  useLayoutEffect(() => {
    const box = scroller.current;
    if (!box || anchor.current === null) return;
    box.scrollLeft = xOfPlace(picture, anchor.current) - anchor.current.offset;
    anchor.current = null;
    drawn.current = picture;
  }, [scroller, picture]);

  const able = zoom !== undefined;
  useEffect(() => {
    const box = scroller.current;
    if (!box || !able) return;
    const gutter = () => (box.firstElementChild as HTMLElement).offsetWidth;
    let waiting = 0;
    let factor = 1;
    /** Zooms at most once per frame, since wheel events come faster. */
    const zoomAt = (by: number, clientX: number) => {
      factor *= by;
      if (waiting !== 0) return;
      waiting = requestAnimationFrame(() => {
        waiting = 0;
        const offset = clientX - box.getBoundingClientRect().left - gutter();
        anchor.current = { ...placeAt(latest.current.picture, box.scrollLeft + offset), offset };
        latest.current.zoom?.(factor);
        factor = 1;
      });
    };
    const onWheel = (event: WheelEvent) => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      const lines = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1;
      zoomAt(Math.exp(-Math.max(-60, Math.min(60, event.deltaY * lines)) * 0.008), event.clientX);
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      // The label comes first: French and Czech keyboards have - or + in the row of digits.
      const by = zoomOfKey(event.key) ?? zoomOfKey(keyOf(event));
      if (by === null) return;
      event.preventDefault();
      event.stopPropagation();
      if (by === 'fit') {
        // Cancel a zoom that still waits for its frame.
        cancelAnimationFrame(waiting);
        waiting = 0;
        factor = 1;
        latest.current.zoom?.('fit');
      } else zoomAt(by, box.getBoundingClientRect().left + gutter() + (box.clientWidth - gutter()) / 2);
    };
    let apart = 0;
    const spread = ({ touches: [a, b] }: TouchEvent) =>
      a && b
        ? { apart: Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY), x: (a.clientX + b.clientX) / 2 }
        : null;
    const onTouch = (event: TouchEvent) => {
      const now = spread(event);
      if (!now) {
        apart = 0;
        return;
      }
      event.preventDefault();
      if (apart > 0 && now.apart > 0) zoomAt(now.apart / apart, now.x);
      apart = now.apart;
    };
    box.addEventListener('wheel', onWheel, { passive: false });
    box.addEventListener('keydown', onKey);
    box.addEventListener('touchstart', onTouch, { passive: false });
    box.addEventListener('touchmove', onTouch, { passive: false });
    box.addEventListener('touchend', onTouch, { passive: false });
    return () => {
      cancelAnimationFrame(waiting);
      box.removeEventListener('wheel', onWheel);
      box.removeEventListener('keydown', onKey);
      box.removeEventListener('touchstart', onTouch);
      box.removeEventListener('touchmove', onTouch);
      box.removeEventListener('touchend', onTouch);
    };
  }, [scroller, able]);
  return drawn;
}
