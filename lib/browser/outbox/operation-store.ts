// Operations in this browser's storage. Each has a key of its own, so tabs that write at the same moment lose nothing.
import type { Change } from '#lib/sync/operation.ts';
import { isUnstored, localKeys, readLocal, writeLocal } from '../storage/local-store.ts';

/** `owner` is the user who did it. */
export type OutboxEntry = Change & { readonly owner: string };

type OperationStore = {
  /** Oldest first. */
  load(): readonly OutboxEntry[];
  add(entries: readonly OutboxEntry[]): void;
  remove(entries: readonly Pick<OutboxEntry, 'id'>[]): void;
  /** Gives one user's operations to another, in their order. */
  transfer(from: string, to: string): void;
  /** False if some will be lost with the page. */
  isDurable(): boolean;
};

/** What storage holds may be damaged. */
export const isWhole = (entry: OutboxEntry | null): entry is OutboxEntry =>
  typeof entry?.id === 'string' && typeof entry.owner === 'string' && ('cardId' in entry || Boolean(entry.input));

function entryAt(key: string): OutboxEntry | null {
  const entry = readLocal(key) as OutboxEntry | null;
  return isWhole(entry) ? entry : null;
}

function storeAt(prefix: string): OperationStore {
  return {
    load: () => localKeys(prefix).flatMap((key) => entryAt(key) ?? []),
    add(entries) {
      const last = Number.parseInt(localKeys(prefix).at(-1)?.slice(prefix.length) ?? '', 10) || 0;
      for (const [at, entry] of entries.entries()) {
        writeLocal(`${prefix}${String(last + at + 1).padStart(9, '0')} ${entry.id}`, entry);
      }
    },
    remove(entries) {
      const ids = new Set(entries.map(({ id }) => id));
      for (const key of localKeys(prefix)) if (ids.has(key.slice(key.indexOf(' ') + 1))) writeLocal(key, null);
    },
    transfer(from, owner) {
      for (const key of localKeys(prefix)) {
        const entry = entryAt(key);
        if (entry?.owner === from) writeLocal(key, { ...entry, owner });
      }
    },
    isDurable: () => !isUnstored(prefix),
  };
}

export const unsent = storeAt('fencepost-outbox.');

/** What the server has answered about cards and lessons since the deck was last copied. */
export const answered = storeAt('fencepost-answered.');

export const ownedBy = (owner: string, store: OperationStore): readonly OutboxEntry[] =>
  store.load().filter((entry) => entry.owner === owner);

/** All that the copy of the deck may lack, oldest first. */
export const changesOf = (owner: string): readonly Change[] => [...ownedBy(owner, answered), ...ownedBy(owner, unsent)];
