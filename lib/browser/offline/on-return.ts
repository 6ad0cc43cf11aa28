// The moments at which an open tab catches up with the learner's other devices.

/** Calls the listener when the tab is shown, gets the focus or is online again. Returns the function that stops it. */
export function onReturn(listener: () => unknown): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  let timer: ReturnType<typeof setTimeout> | undefined;
  function call(): void {
    // A switch of tabs fires two of the events.
    clearTimeout(timer);
    timer = setTimeout(() => document.hidden || signal.aborted || listener());
  }
  document.addEventListener('visibilitychange', call, { signal });
  window.addEventListener('focus', call, { signal });
  window.addEventListener('online', call, { signal });
  return () => stop.abort();
}
