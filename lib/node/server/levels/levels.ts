// The campaign levels that a learner has won, and how well. The caller judges whether a level was won.
import 'server-only';
import { transact } from '#lib/node/store/database.ts';
import { saveWin } from '#lib/node/store/level-results.ts';

export function storeLevel(userId: string, level: string, best: number, now: number): Promise<void> {
  return transact(userId, (tx) => saveWin(tx, level, best, now));
}
