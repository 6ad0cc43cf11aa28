// Tells the evening's bar that the page has reached the end of its step, so that the bar no longer offers to skip it.
import { useEffect, useSyncExternalStore } from 'react';
import { makeSignal } from '#lib/browser/storage/signal.ts';

const { subscribe, emit } = makeSignal();
let ends = 0;

function count(change: number): void {
  ends += change;
  emit();
}

export function useReportEnd(isAtEnd: boolean): void {
  useEffect(() => {
    if (!isAtEnd) return;
    count(1);
    return () => count(-1);
  }, [isAtEnd]);
}

export const useIsAtEnd = (): boolean =>
  useSyncExternalStore(
    subscribe,
    () => ends > 0,
    () => false,
  );
