// The page's side of the service worker. Browsers offer one only over HTTPS and on localhost.
const settleMs = 2_000;

/** Sent on the window after each try to copy the deck. The worker is active by then. */
export const copiedEvent = 'fencepost-deck-copied';

export const worksOffline = (): boolean => Boolean(navigator.serviceWorker?.controller);

/** Asks the worker to store a page, if it is the same for every user. */
export function keepPage(path: string): void {
  void globalThis.navigator?.serviceWorker?.ready.then(({ active }) => active?.postMessage({ keep: path }));
}

/** Asks the worker to store what typesets formulas. */
export function keepFormulas(): void {
  void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage({ keepFormulas: true }));
}

async function register(): Promise<void> {
  try {
    const known = await navigator.serviceWorker.getRegistration();
    // `npm start` may have left a worker at the address that `npm run dev` now uses.
    if (process.env.NODE_ENV !== 'production') await known?.unregister();
    else await (known?.active ? known.update() : navigator.serviceWorker.register('/sw.js'));
  } catch {
    // No network, or the browser forbids workers. The site works without one.
  }
}

function registerWhenIdle(): void {
  if (document.readyState !== 'complete') return;
  setTimeout(() => (window.requestIdleCallback ?? setTimeout)(register), settleMs);
}

/** Installs the worker after the page has loaded. An app stays open for days, so it checks for updates on return. */
export function keepWorkerCurrent(signal: AbortSignal): void {
  registerWhenIdle();
  window.addEventListener('load', registerWhenIdle, { signal });
  window.addEventListener('online', registerWhenIdle, { signal });
  document.addEventListener('visibilitychange', () => document.hidden || registerWhenIdle(), { signal });
}
