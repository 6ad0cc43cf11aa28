// The element that the anchor of the address names.
import { listen, stopAll } from '#lib/listen.ts';

export const linkedElement = (): HTMLElement | null => document.getElementById(window.location.hash.slice(1));

/** Returns how to stop listening. */
export function onAnchorChange(listener: () => void): () => void {
  // Links of the router change the address without a `hashchange`. Browsers with the Navigation API report them.
  const { navigation } = window as { navigation?: EventTarget };
  // The router changes the address while React commits, when no state may be set.
  const afterCommit = (): void => queueMicrotask(listener);
  const stopNavigation = navigation && listen(navigation, 'currententrychange', afterCommit);
  return stopAll(listen(window, 'hashchange', listener), stopNavigation);
}
