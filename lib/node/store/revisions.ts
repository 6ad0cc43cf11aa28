// A revision stands for one state of a user's rows, so that what was read from them can be kept. As long as only this
// process writes, the next revision also says which cards have changed, and only those need to be read again.
import { makeMemo } from '#lib/memo.ts';

/** A card whose state, log or text has changed. A deleted row also gives its time, which can no longer be looked up. */
export type CardChange = { readonly cardId: string; readonly createdAt?: number };

/** What a transaction has done to cards. It is `isIncomplete` if it may have changed others too. */
export type Changed = { readonly cards: CardChange[]; isIncomplete?: true };

/** Revisions share one growing list of changes, until something changes that the list would miss. */
export type Revision = { readonly changes: readonly CardChange[] };

/** What the database calls the user's rows before and after a transaction. */
export type Versions = { readonly before: string | undefined; readonly after: string | undefined };

export type Revisions = {
  of(userId: string, version?: string): Revision;
  /** Call it after a transaction has ended, and before it is answered. */
  end(userId: string, changed: Changed | undefined, versions?: Versions): void;
};

/** What was read for a revision stays in memory as long as it does. */
const maxRevisions = 200;
const maxChanges = 2000;

export function makeRevisions(): Revisions {
  const revisions = makeMemo<{ readonly version: string | undefined; readonly changes: CardChange[] }>(maxRevisions);
  return {
    of(userId, version) {
      if (revisions.find(userId)?.version !== version) revisions.forget(userId);
      return revisions(userId, () => ({ version, changes: [] }));
    },
    end(userId, changed, versions) {
      const last = revisions.find(userId);
      revisions.forget(userId);
      if (!last || last.version !== versions?.before || !changed || changed.isIncomplete) return;
      if (last.changes.length + changed.cards.length > maxChanges) return;
      last.changes.push(...changed.cards);
      revisions(userId, () => ({ version: versions?.after, changes: last.changes }));
    },
  };
}
