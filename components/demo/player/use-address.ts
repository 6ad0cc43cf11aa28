'use client';
// Keeps the run on screen in the address of its page, once the reader has changed it.
import { useEffect, useEffectEvent, useRef } from 'react';
import type { Ms } from '#lib/lock/index.ts';
import type { ShownRun } from './use-demo.ts';

/** A drag changes the run many times a second. */
const restMs: Ms = 250;

export function useAddress(shown: ShownRun, address: () => string): void {
  const kept = useRef(shown);
  const keep = useEffectEvent(() => {
    if (kept.current === shown) return;
    kept.current = shown;
    // The state is null: with the router's own, the router would ignore the change and later restore its address.
    history.replaceState(null, '', address());
  });
  useEffect(() => {
    if (kept.current === shown) return;
    const timer = setTimeout(keep, restMs);
    // A click may open another page, and a later change of the address would cancel that.
    const onClick = (): void => keep();
    document.addEventListener('click', onClick, true);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('click', onClick, true);
    };
  }, [shown]);
}
