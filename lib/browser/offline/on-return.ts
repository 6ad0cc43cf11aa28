// The moments at which an open tab catches up with the learner's other devices.

/** Picking up a phone and doing something on it takes longer than this. */
export const minPauseMs = 5_000;

/** A screen reader may send only the click. */
const touches = ['pointermove', 'pointerdown', 'wheel', 'keydown', 'click'];

/** The clock may have been set back. */
export const msSince = (at: number): number => Math.abs(Date.now() - at);

/**
 * Calls the listener when the tab is shown, gets the focus or is online again, and at the first touch after a pause,
 * since a laptop keeps its focus while the learner uses their phone. Returns the function that stops it.
 */
export function onReturn(listener: (isTouch: boolean) => unknown): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let activeAt = Date.now();
  function call({ type }: Event): void {
    activeAt = Date.now();
    // A switch of tabs fires two of the events.
    clearTimeout(timer);
    timer = setTimeout(() => document.hidden || signal.aborted || listener(touches.includes(type)));
  }
  function touch(event: Event): void {
    if (msSince(activeAt) >= minPauseMs) call(event);
    activeAt = Date.now();
  }
  document.addEventListener('visibilitychange', call, { signal });
  window.addEventListener('focus', call, { signal });
  window.addEventListener('online', call, { signal });
  for (const type of touches) window.addEventListener(type, touch, { signal, capture: true, passive: true });
  return () => stop.abort();
}
