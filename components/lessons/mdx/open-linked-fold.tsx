'use client';
// Opens the fold that a link leads into. Browsers do not do so for a fold's own heading, nor for links of the router.
import { useEffect } from 'react';
import { useDepth } from '#lib/browser/depth.ts';
import { linkedElement, onAnchorChange } from '#lib/browser/linked-element.ts';

function openFold(): void {
  const target = linkedElement();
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
    return onAnchorChange(openFold);
  }, [isLevelKnown]);
  return null;
}
