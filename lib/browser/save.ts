// Saves work through the outbox, for a screen that goes on when the server has answered.
import type { Receipt, Work } from '#lib/sync/operation.ts';
import { outbox } from './outbox/outbox.ts';
import { newId } from './storage/id.ts';
import { serverTime } from './storage/server-time.ts';

/** On a network that hangs, the screen goes on after this time. */
const defaultMaxWaitMs = 5_000;

/** Null if the work still waits in the outbox. */
export function save(work: Work, maxWaitMs = defaultMaxWaitMs, id = newId()): Promise<Receipt | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, maxWaitMs, null);
    const unsubscribe = outbox.subscribe((done) => {
      const receipt = done.find((one) => one.id === id)?.answer;
      if (!receipt) return;
      unsubscribe();
      resolve(receipt);
    });
    outbox.push({ ...work, id, at: serverTime() });
    void outbox.flush().then(() => {
      clearTimeout(timer);
      resolve(null);
    });
  });
}

export const keeping = (cardId: string): Work => ({ kind: 'keep', input: { id: newId(), cardId } });
