// PostgreSQL's session-level advisory lock. It ends with the session and has no lease and no token, so this file reads
// a number from a sequence while it holds the lock. PostgreSQL's other lock, FOR UPDATE, is part of a transaction, so
// it does not fit this interface.
import { connectPostgres } from '../servers/postgres.ts';
import type { Lock, LockOptions } from './lock.ts';

export async function advisoryLock({ port, name }: LockOptions): Promise<Lock> {
  const client = await connectPostgres(port);
  return {
    async acquire() {
      await client.query('SELECT pg_advisory_lock(hashtext($1))', [name]);
      const { rows } = await client.query("SELECT nextval('fencing') AS token");
      return Number(rows[0].token);
    },
    async stillMine() {
      const held = await client.query("SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()");
      return held.rowCount === 1;
    },
    async release() {
      await client.query('SELECT pg_advisory_unlock(hashtext($1))', [name]);
    },
    close: () => client.end(),
  };
}
