'use client';
// Opens the fold that a link leads into. Browsers do not do so for a fold's own heading, nor for links of the router.
import { useEffect } from 'react';
import { useDepth } from '#lib/browser/depth.ts';

function openFold(): void {
  const target = document.getElementById(window.location.hash.slice(1));
  const fold = target?.closest<HTMLDetailsElement>('.fold');
  if (!target || !fold || fold.open) return;
  fold.open = true;
  target.scrollIntoView();
}

export function OpenLinkedFold(): null {
  // Waits for the reader's level, which would close the fold again.
  const isLevelKnown = useDepth() !== null;
  useEffect(() => {
    if (!isLevelKnown) return;
    openFold();
    // Links of the router change the address without a `hashchange`. Browsers with the Navigation API report them.
    const { navigation } = window as { navigation?: EventTarget };
    window.addEventListener('hashchange', openFold);
    navigation?.addEventListener('currententrychange', openFold);
    return () => {
      window.removeEventListener('hashchange', openFold);
      navigation?.removeEventListener('currententrychange', openFold);
    };
  }, [isLevelKnown]);
  return null;
}
