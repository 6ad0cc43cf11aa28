// A learner's operations in this browser. Each has a key of its own, so tabs that write at the same moment lose nothing. A key holds a
// list, because older releases kept the whole outbox under the bare prefix.
import { type Change, longestOperation } from '#lib/sync/operation.ts';
import { localKeys, readLocal, writeLocal } from '../storage/local-store.ts';

export type OperationStore = {
  /** Oldest first. */
  load(): readonly Change[];
  add(changes: readonly Change[]): void;
  remove(changes: readonly Change[]): void;
};

function isChange(value: Partial<Change> | null): value is Change {
  if (typeof value?.reviewId !== 'string' || JSON.stringify(value).length > longestOperation) return false;
  return !((value.kind === 'read' || value.kind === 'keep') && !value.input);
}

function listAt(key: string): readonly Change[] {
  const found = readLocal(key);
  return Array.isArray(found) ? found.filter(isChange) : [];
}

function storeAt(prefix: string): OperationStore {
  return {
    load: () => localKeys(prefix).flatMap(listAt),
    add(changes) {
      const last = Number(localKeys(prefix).at(-1)?.split(' ')[1]) || 0;
      for (const [at, change] of changes.entries()) {
        writeLocal(`${prefix} ${String(last + at + 1).padStart(9, '0')} ${change.reviewId}`, [change]);
      }
    },
    remove(changes) {
      const ids = new Set(changes.map(({ reviewId }) => reviewId));
      for (const key of localKeys(prefix)) {
        const list = listAt(key);
        const rest = list.filter(({ reviewId }) => !ids.has(reviewId));
        if (rest.length === 0) writeLocal(key, null);
        else if (rest.length < list.length) writeLocal(key, rest);
      }
    },
  };
}

export const unsentOf = (viewerId: string): OperationStore => storeAt(`fencepost-outbox-${viewerId}`);

/** Operations that the server has answered since the deck was last copied. */
export const answeredOf = (viewerId: string): OperationStore => storeAt(`fencepost-answered-${viewerId}`);

/** All that the copy of the deck may lack, oldest first. */
export const changesOf = (viewerId: string): readonly Change[] => [
  ...answeredOf(viewerId).load(),
  ...unsentOf(viewerId).load(),
];
