// Updates the page when work that waited has reached the server, from this tab or another.
import { addsCards } from '#lib/sync/operation.ts';
import { askAgain } from './me.ts';
import { type Answered, outbox } from './outbox/outbox.ts';
import { readLocal, writeLocal } from './storage/local-store.ts';

/** The time of the last arrival, by this browser's clock. */
const arrivalsKey = 'fencepost-arrived';
/** Other pages are not rendered again, since a quiz would draw new questions. */
const pagesWithCounts = ['/', '/progress', '/account', '/review/deck', '/review/stats'];

/** Starts at the request for the page, since another tab may send before this script has loaded. */
let currentAt = Date.now() - performance.now();

/** `hasMarks` if this tab has sent the work, since its reply has brought them. */
function showArrival(refreshPage: () => void, hasMarks = false): void {
  const arrivedAt = Number(readLocal(arrivalsKey));
  // A time in the future is from before the clock was set back.
  if (!(arrivedAt > currentAt && arrivedAt <= Date.now())) return;
  currentAt = arrivedAt;
  if (hasMarks && !pagesWithCounts.includes(location.pathname)) return;
  void askAgain().then((isOnline) => isOnline && pagesWithCounts.includes(location.pathname) && refreshPage());
}

/** A review keeps its first cards, and the server chose those before it knew of this work. */
function reviewLacks(arrived: readonly Answered[]): boolean {
  const isFromServer = location.pathname === '/review' && !document.querySelector('[data-from-copy]');
  return isFromServer && arrived.some(addsCards);
}

export function watchArrivals(refreshPage: () => void, signal: AbortSignal): void {
  const arrived: Answered[] = [];
  const unsubscribe = outbox.subscribe((answered) => {
    arrived.push(...answered.filter(({ waited }) => waited));
    if (arrived.length === 0 || outbox.state.waiting > 0) return;
    writeLocal(arrivalsKey, Date.now());
    // The clock may have been corrected when the network came back.
    currentAt = 0;
    if (reviewLacks(arrived.splice(0))) location.reload();
    else showArrival(refreshPage, true);
  });
  signal.addEventListener('abort', unsubscribe);
  window.addEventListener('storage', ({ key }) => key === arrivalsKey && showArrival(refreshPage), { signal });
  showArrival(refreshPage);
}
