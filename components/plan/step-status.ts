// Lets the open page tell the session's bar which part of its step it shows, and whether saving fails.
import { useEffect, useSyncExternalStore } from 'react';

type StepStatus = { readonly name: string | null; readonly failing: boolean } | null;

let status: StepStatus = null;
const listeners = new Set<() => void>();

function set(next: StepStatus): void {
  status = next;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useStepStatus(): StepStatus {
  return useSyncExternalStore(
    subscribe,
    () => status,
    () => null,
  );
}

export function useShowInBar(name: string | null, failing: boolean): void {
  useEffect(() => {
    set({ name, failing });
    return () => set(null);
  }, [name, failing]);
}
