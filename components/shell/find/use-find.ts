// Whether the palette is open. Ctrl K or Cmd K opens it. The palette is part of every page, so that it opens offline
// too. The search engine and its index are loaded when the palette first opens, or after some seconds on the page.
import { useEffect, useState } from 'react';
import { keyOf } from '#components/ui/shortcut.ts';
import { listen, stopAll } from '#lib/listen.ts';
import { loadFinder } from './load-finder.ts';

const preloadMs = 5_000;

/** Ignores a failure: the palette tries again when it opens. */
function preload(): void {
  loadFinder().catch(() => undefined);
}

export function useFind(): readonly [isOpen: boolean, setOpen: (isOpen: boolean) => void] {
  const [open, setOpen] = useState(false);
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (keyOf(event) !== 'k' || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey) return;
      event.preventDefault();
      setOpen(true);
    };
    const savesData = (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;
    // Building the index would make a playing demo stutter.
    const preloadIfStill = (): void => {
      if (document.getAnimations().length > 0) return;
      clearInterval(timer);
      preload();
    };
    const timer = savesData ? undefined : setInterval(preloadIfStill, preloadMs);
    return stopAll(listen(window, 'keydown', press), () => clearInterval(timer));
  }, []);
  return [open, setOpen];
}
