// Starts every tab anew when the browser changes hands, so no page, field or cache of one person meets the next. The
// browser stores a random mark of the last reset, and a page is outdated once that differs from the mark it came with.
import { browserUser, userKey } from './browser-user.ts';
import { resetKey } from './head-scripts.ts';
import { newId } from './id.ts';
import { readText, writeText } from './local-store.ts';

/** From the head's script, since a reset may come before this file does. */
function markOfPage(): string | null {
  if (typeof window === 'undefined') return null;
  const { fencepostReset = readText(resetKey) } = window as { fencepostReset?: string | null };
  return fencepostReset;
}

let ownMark = markOfPage();
let reload: ReturnType<typeof setTimeout> | undefined;
let isLeaving = false;

/** An outdated tab saves nothing more, since that would be stored for the next person. */
export const isTabOutdated = (): boolean => isLeaving || readText(resetKey) !== ownMark;

export function resetTabs({ exceptThis = false } = {}): void {
  const mark = newId();
  writeText(resetKey, mark);
  if (!exceptThis) return;
  ownMark = mark;
  writeText(resetKey, mark, 'sessionStorage');
}

/** Waits a moment, so that `leaveFor` can come first. */
export function reloadIfOutdated(): void {
  if (isLeaving || !isTabOutdated()) return;
  clearTimeout(reload);
  reload = setTimeout(hideAndReload);
}

/** How long a tab waits for the cookie of a guest who gets the browser back. Without it, it would load twice. */
export const maxReturnMs = 2_000;

function hideAndReload(): void {
  document.body.hidden = true;
  if (browserUser().awaitsCookie) reload = setTimeout(() => location.reload(), maxReturnMs);
  else location.reload();
}

/** Loads another page in place of the reload. */
export function leaveFor(address: string): void {
  isLeaving = true;
  clearTimeout(reload);
  location.replace(address);
}

/** Follows the resets of other tabs. After Back, the browser may show a page that slept through one. */
export function watchResets(): () => void {
  const stop = new AbortController();
  window.addEventListener('storage', ({ key }) => [resetKey, userKey, null].includes(key) && reloadIfOutdated(), stop);
  window.addEventListener('pageshow', ({ persisted }) => persisted && isTabOutdated() && hideAndReload(), stop);
  reloadIfOutdated();
  return () => stop.abort();
}
