// Changes a learner's weights together with the states of all their cards. The slow part, folding, holds no lock. One
// transaction then stores everything and folds again only the cards whose version has changed meanwhile, so a crash
// leaves the old states or the new.
import 'server-only';
import type { Fit } from '#lib/cards/stats/fit.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { listVersions, type StoredState, saveStates } from '#lib/node/store/card-states.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { saveFit } from '#lib/node/store/fits.ts';
import { findLogs } from '#lib/node/store/review-log.ts';
import { inChunks } from '#lib/node/store/sql.ts';
import { eachLog, foldState } from '../card-log.ts';

/** Null goes back to the standard weights. */
export async function storeFit(userId: string, fit: Fit | null): Promise<void> {
  const weights = fit?.weights ?? null;
  const states = new Map<string, StoredState | null>();
  for await (const [cardId, log] of eachLog(userId)) states.set(cardId, foldState(cardId, log, weights));
  async function store(tx: Transaction): Promise<void> {
    const stored = await listVersions(tx);
    const changed = stored.flatMap(([cardId, version]) => (states.get(cardId)?.version === version ? [] : cardId));
    for (const [cardId, log] of await findLogs(tx, changed)) states.set(cardId, foldState(cardId, log, weights));
    for await (const some of givingWay(inChunks(stored))) {
      const folded = some.flatMap(([cardId]) => (states.get(cardId) ? [[cardId, states.get(cardId)!] as const] : []));
      await saveStates(tx, new Map(folded));
    }
    // No cards are left if the learner was deleted or moved to an account meanwhile.
    await saveFit(tx, stored.length > 0 ? fit : null);
  }
  await transact(userId, store);
}
