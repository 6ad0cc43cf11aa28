'use client';
// A jump to an anchor makes an entry without the router's state, and Back to it would leave the next page showing.
import { usePathname } from 'next/navigation';
import { useLayoutEffect } from 'react';

export function KeepRouterState(): null {
  const path = usePathname();
  // Before the page's own effects, which may jump to an anchor.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page has another state
  useLayoutEffect(() => {
    let { state } = history;
    function keep(): void {
      if (history.state === null) history.replaceState(state, '');
      else state = history.state;
    }
    const listening = new AbortController();
    // By the time of a click, another query may have changed the state.
    for (const name of ['click', 'hashchange']) {
      window.addEventListener(name, keep, { capture: true, signal: listening.signal });
    }
    return () => listening.abort();
  }, [path]);
  return null;
}
