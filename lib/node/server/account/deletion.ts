// Deletes users: those who ask for it, and guests who left nothing.
import 'server-only';
import { database } from '../db.ts';
import { storedTime } from '../statements.ts';
import { scrub } from './scrub.ts';

/** Every table refers to its user with ON DELETE CASCADE. */
export async function deleteUser(userId: string): Promise<void> {
  const { direct } = await database();
  await direct.write(({ run }) => run('DELETE FROM User WHERE id = :userId', { userId }));
  await scrub(direct.file);
}

/** A guest's first save follows within seconds. */
const emptyGuestMs = 86_400_000;

const ownedTables = `SELECT tables.name FROM sqlite_master tables, pragma_foreign_key_list(tables.name) keys
  WHERE tables.type = 'table' AND keys."table" = 'User'`;

/** Returns how many it removed. A guest with a single row stays, however old. */
export async function removeEmptyGuests(now: number): Promise<number> {
  return (await database()).direct.write(({ read, run }) => {
    const hasNoRows = read<[string]>(ownedTables, {}).map(
      ([table]) => `NOT EXISTS (SELECT 1 FROM "${table}" WHERE userId = User.id)`,
    );
    const sql = `DELETE FROM User WHERE email IS NULL AND unixepoch(createdAt) < unixepoch(:before) AND ${hasNoRows.join(' AND ')}`;
    return run(sql, { before: storedTime(now - emptyGuestMs) });
  });
}
