// Deletes users: those who ask for it, and guests who left nothing.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { database, transact } from '#lib/node/store/database.ts';
import { deleteEmptyGuest, deleteUser, listEmptyGuests } from '#lib/node/store/users.ts';

export async function eraseUser(userId: string): Promise<void> {
  await transact(userId, deleteUser);
  await (await database()).scrub();
}

/** A guest's first save follows within seconds. */
const emptyGuestMs = 86_400_000;

/** Returns how many it removed. A guest with a single row stays, however old. */
export async function removeEmptyGuests(now: number): Promise<number> {
  let removed = 0;
  for (const id of await listEmptyGuests(now - emptyGuestMs)) {
    removed += await transact(id, deleteEmptyGuest);
    await setImmediate();
  }
  return removed;
}
