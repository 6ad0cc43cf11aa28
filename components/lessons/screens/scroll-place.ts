// Keeps the reader's place in a lesson that shows as one page, and scrolls back to it.
import { keptScreen, openPlace } from '#lib/browser/drafts/place.ts';
import { minReadingMs } from '#lib/plan/reading-place.ts';
import { summary } from '#lib/plan/types.ts';
import { lessonText } from './unseen-end.ts';

/** A reader who stays for less time is only passing. */
const minStayMs = 2_000;
/** The text above this line counts as read. */
const topPx = 80;

const shownBlocks = (): readonly HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>('.blocks[data-screens]')].filter(
    (block) => block.offsetHeight > 0 && !block.closest('details:not([open])'),
  );

/** `passages` has the passage of each screen. */
export function followScrolling(slug: string, passages: readonly string[], signal: AbortSignal): void {
  if (signal.aborted) return;
  const place = openPlace(slug, passages);
  /** Whether the reader has used the page since it last scrolled by itself. */
  let hasMoved = false;
  /** Set once the visitor has stayed long enough to count as a reader. */
  let isReader = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  /** A summary is the top of the page. Its own screen comes late in an evening, which would skip the text before it. */
  function screenOf(block: HTMLElement): number {
    const screen = Number.parseInt(block.dataset.screens ?? '', 10);
    return passages[screen] === summary ? 0 : screen;
  }

  function show(at: number): void {
    hasMoved = false;
    clearTimeout(timer);
    const block = at > 0 && shownBlocks().find((one) => screenOf(one) >= at);
    if (block) window.scrollBy({ top: block.getBoundingClientRect().top - topPx, behavior: 'instant' });
  }

  /** Null once the lesson's end is in sight. */
  function shownScreen(): number | null {
    const block = shownBlocks().find((one) => one.getBoundingClientRect().bottom > topPx);
    const isAtEnd = (lessonText()?.getBoundingClientRect().bottom ?? 0) <= window.innerHeight;
    return isAtEnd || !block ? null : screenOf(block);
  }

  function keep(): void {
    if (signal.aborted) return;
    const screen = shownScreen();
    if (screen === null) place.finish();
    // A reader goes back to the top to reach the logo or the menu, and keeps their place.
    else if (screen > 0 && screen !== keptScreen(slug, passages)) place.keep(screen, isReader);
  }

  function keepSoon(): void {
    clearTimeout(timer);
    if (hasMoved) timer = setTimeout(keep, minStayMs);
  }

  // A visitor who has stopped scrolling is still reading.
  setTimeout(() => {
    isReader = true;
    const screen = hasMoved && !signal.aborted && shownScreen();
    if (screen) place.keep(screen, true);
  }, minReadingMs);

  function noteMove(): void {
    if (!place.hasJustFollowed()) hasMoved = true;
  }
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    window.addEventListener(type, noteMove, { signal, passive: true });
  window.addEventListener('scroll', keepSoon, { signal });
  signal.addEventListener('abort', place.watch(show));
  // After a reload or Back, the browser has restored its own position.
  if (window.scrollY === 0) show(place.opensAt);
  // On a slow network the reader may have scrolled before this script came. That guess replaces and ends no place.
  else if (place.opensAt === 0 && shownScreen() !== null) {
    hasMoved = true;
    keepSoon();
  }
}
