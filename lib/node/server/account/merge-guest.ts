// Moves a guest's work to the account that they sign in to, a slice in each transaction. Every row belongs to one of
// the two at any time, and the next slice is whatever the guest still has, so any process can go on after a crash.
// The “account” may be another guest, such as the one whose code a phone has scanned.
import 'server-only';
import { transact } from '#lib/node/store/database.ts';
import { findFit } from '#lib/node/store/fits.ts';
import { deleteUser, findProfile, lockOtherUser, moveConsent } from '#lib/node/store/users.ts';
import { beginDeparture, isMovingTo, isStaying, listDepartures } from '#lib/node/store/whole-user/departures.ts';
import { countRows, deleteRows, findSomeRows } from '#lib/node/store/whole-user/rows.ts';
import { mergeFit } from '../merge/merge-cards.ts';
import { moveSlice } from '../merge/move-slice.ts';
import { inShortTransactions } from '../merge/slices.ts';
import { mergeUnreported } from '../merge/unreported.ts';

/** Goes on with a guest whose move has begun, and deletes them at the end. Stops if the account is deleted. */
export function finishMove(guestId: string, accountId: string): Promise<void> {
  return inShortTransactions(accountId, async (account) => {
    const guest = await lockOtherUser(account, guestId);
    if (!(await isMovingTo(guest, accountId))) return false;
    if (!(await isStaying(account))) {
      await beginDeparture(guest, null);
      return false;
    }
    if (await moveSlice(guest, account)) return true;
    await deleteUser(guest);
    return false;
  });
}

/**
 * Leaves the first user alone unless they are a guest. Also finishes moves to this account that were interrupted.
 * With `keepsPlan`, the guest's plan replaces the account's.
 */
export async function mergeGuest(guestId: string | null, accountId: string, { keepsPlan = false } = {}): Promise<void> {
  // Locking another account could deadlock with its own sign-in.
  if (guestId && guestId !== accountId && (await findProfile(guestId))?.guest) {
    await transact(accountId, async (account) => {
      const guest = await lockOtherUser(account, guestId);
      if (!(await findProfile(guest))?.guest) return;
      // Two guests who move to each other would both be deleted.
      if (!(await isStaying(account))) return;
      await beginDeparture(guest, accountId);
      if (keepsPlan && (await countRows(guest, 'Plan')) > 0) {
        await deleteRows(account, 'Plan', await findSomeRows(account, 'Plan', 1));
      }
      await moveConsent(guest, account);
      const fit = await findFit(guest);
      if (fit) await mergeUnreported(account, (merge) => mergeFit(account, fit, merge));
    });
  }
  await finishMovesTo(accountId);
}

export async function finishMovesTo(accountId: string): Promise<void> {
  for (const { userId, movesTo } of await listDepartures())
    if (movesTo === accountId) await finishMove(userId, accountId);
}
