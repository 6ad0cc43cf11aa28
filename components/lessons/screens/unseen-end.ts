// Whether a screen's text goes on behind the thumb's bar, and how to bring the rest into view.
import { useSyncExternalStore } from 'react';
import { listen, stopAll } from '#lib/listen.ts';

/** A line's box ends a little below its letters. */
const slackPx = 8;
/** Two lines stay in view when a long screen scrolls by a whole window. */
const overlapPx = 56;

export const lessonText = (): HTMLElement | null => document.querySelector('[data-lesson-text]');

const boxOf = (selector: string): DOMRect | undefined => document.querySelector(selector)?.getBoundingClientRect();

/** Since the text or the window last changed its size. */
let tallestBarPx = 0;

/**
 * Where the bar begins at its tallest. This measurement chooses the bar's button, and a long label makes the bar
 * taller. If the current height counted, the two buttons could replace each other endlessly.
 */
function barTop(): number {
  const bar = boxOf('[data-screen] [data-bottom-bar]');
  if (!bar) return Number.POSITIVE_INFINITY;
  tallestBarPx = Math.max(tallestBarPx, bar.height);
  return bar.bottom - tallestBarPx;
}

/** Never more than the page can scroll, so that the reader always gets on. */
function unseenPx(): number {
  const left = document.documentElement.scrollHeight - window.innerHeight - window.scrollY;
  return Math.min(left, (lessonText()?.getBoundingClientRect().bottom ?? 0) - barTop());
}

export const isEndUnseen = (): boolean => unseenPx() > slackPx;

/** At most one window at a time, so that no line is passed over. */
export function scrollTowardsEnd(): void {
  const inView = barTop() - (boxOf('.session-bar')?.bottom ?? 0);
  window.scrollBy({
    top: Math.min(unseenPx() + 2 * slackPx, Math.max(overlapPx, inView - overlapPx)),
    behavior: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth',
  });
}

function subscribe(changed: () => void): () => void {
  function resized(): void {
    tallestBarPx = 0;
    changed();
  }
  // An answer adds its explanation, and a prediction its picture.
  const sizes = new ResizeObserver(resized);
  sizes.observe(lessonText() ?? document.body);
  return stopAll(listen(window, 'scroll', changed), listen(window, 'resize', resized), () => sizes.disconnect());
}

export const useIsEndUnseen = (): boolean => useSyncExternalStore(subscribe, isEndUnseen, () => false);
