// The table Throttle: the recent tries that count towards a limit. No user owns a row, so each has its own lock.
import { type Connection, connect, transact } from './database.ts';
import { storedTime } from './sql.ts';

export type Tries = { readonly times: readonly number[]; readonly until: number };

const save = `INSERT INTO Throttle (key, tries, until) VALUES (:key, :tries, :until)
  ON CONFLICT (key) DO UPDATE SET tries = excluded.tries, until = excluded.until`;

async function timesIn({ query }: Connection, key: string): Promise<readonly number[]> {
  const [row] = await query<[string]>('SELECT tries FROM Throttle WHERE key = :key', { key });
  return JSON.parse(row?.[0] ?? '[]') as number[];
}

export const findTries = async (key: string): Promise<readonly number[]> => timesIn(await connect(key), key);

/** `change` returns null to leave the tries as they are. Returns whether they were changed. */
export function changeTries(key: string, change: (times: readonly number[]) => Tries | null): Promise<boolean> {
  return transact(
    `throttle ${key}`,
    async (tx) => {
      const { query } = tx;
      const changed = change(await timesIn(tx, key));
      if (!changed) return false;
      if (changed.times.length === 0) await query('DELETE FROM Throttle WHERE key = :key', { key });
      else await query(save, { key, tries: JSON.stringify(changed.times), until: storedTime(changed.until) });
      return true;
    },
    { onlyPrepared: true },
  );
}

export async function deleteOldTries(now: number): Promise<void> {
  const sql = 'DELETE FROM Throttle WHERE until < :now';
  await transact('throttles', ({ query }) => query(sql, { now: storedTime(now) }), { onlyPrepared: true });
}
