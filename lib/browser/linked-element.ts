// The element that the anchor of the address names.

export const linkedElement = (): HTMLElement | null => document.getElementById(window.location.hash.slice(1));

/** Returns how to stop listening. */
export function onAnchorChange(listener: () => void): () => void {
  // Links of the router change the address without a `hashchange`. Browsers with the Navigation API report them.
  const { navigation } = window as { navigation?: EventTarget };
  // The router changes the address while React commits, when no state may be set.
  const afterCommit = (): void => queueMicrotask(listener);
  window.addEventListener('hashchange', listener);
  navigation?.addEventListener('currententrychange', afterCommit);
  return () => {
    window.removeEventListener('hashchange', listener);
    navigation?.removeEventListener('currententrychange', afterCommit);
  };
}
