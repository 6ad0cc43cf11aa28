'use client';
// Saves work through the outbox. What goes wrong is told by save-notice.tsx, on whichever page the learner is then.
import { useCallback, useState, useSyncExternalStore } from 'react';
import { idle, type OutboxState, outbox } from '#lib/browser/outbox/outbox.ts';
import { save } from '#lib/browser/save.ts';
import type { Work } from '#lib/sync/operation.ts';

type Saving = {
  /** `saved` also while the work waits for the network. */
  readonly state: 'idle' | 'saving' | 'saved';
  /** Resolves to whether the server has saved all of it. */
  readonly save: (...work: readonly Work[]) => Promise<boolean>;
};

export function useSave(): Saving {
  const [state, setState] = useState<Saving['state']>('idle');
  const saveAll = useCallback(async (...work: readonly Work[]) => {
    setState('saving');
    const receipts = await Promise.all(work.map((one) => save(one)));
    const isRefused = receipts.some((receipt) => receipt && receipt.kind !== 'saved');
    setState(isRefused ? 'idle' : 'saved');
    return receipts.every((receipt) => receipt?.kind === 'saved');
  }, []);
  return { state, save: saveAll };
}

export const useOutboxState = (): OutboxState =>
  useSyncExternalStore(
    outbox.subscribe,
    () => outbox.state,
    () => idle,
  );
