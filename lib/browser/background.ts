// On every page: sends what waits, updates the page afterwards, and keeps the copy of the deck current.
import { watchArrivals } from './arrivals.ts';
import { refreshCopy, storedCopy } from './deck-copy.ts';
import { SAVED_EVENT } from './me.ts';
import { sendNotes } from './outbox/note-store.ts';
import { answeredOf } from './outbox/operation-store.ts';
import { outboxOf } from './outbox/page-outbox.ts';
import { type BrowserUser, browserUser } from './storage/browser-user.ts';
import { switchUser } from './switch-user.ts';

const QUIET_MS = 1_000;

/** Only a copy of the deck needs the answers of earlier pages. */
async function dropOldAnswers(viewerId: string): Promise<void> {
  const old = answeredOf(viewerId).load();
  if (old.length > 0 && !(await storedCopy())) answeredOf(viewerId).remove(old);
}

/** `user` is null unless the server has just said who is signed in. */
export async function keepInSync(
  user: BrowserUser | null,
  refreshPage: () => void,
  signal: AbortSignal,
): Promise<void> {
  if (user) await switchUser(user);
  if (signal.aborted) return;
  const { id } = browserUser();
  let timer: ReturnType<typeof setTimeout> | undefined;
  async function sync(): Promise<void> {
    await outboxOf(id).flush();
    clearTimeout(timer);
    // Without a service worker no page opens offline, so a copy would be of no use.
    timer = setTimeout(
      () => navigator.serviceWorker?.ready.then(() => (signal.aborted ? undefined : refreshCopy())),
      QUIET_MS,
    );
  }
  // One after the other, or a visitor would become two guests.
  const syncAll = (): void => void sync().then(sendNotes);
  watchArrivals(id, refreshPage, signal);
  window.addEventListener(SAVED_EVENT, sync, { signal });
  window.addEventListener('online', syncAll, { signal });
  document.addEventListener('visibilitychange', syncAll, { signal });
  syncAll();
  await dropOldAnswers(id);
}
