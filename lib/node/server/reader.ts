// Reads with prepared statements, on a connection that cannot write and sees only what is committed.
import 'server-only';
import { database } from './db.ts';
import type { Read } from './statements.ts';

export { inMs, type Read, storedTime } from './statements.ts';

export async function reader(): Promise<Read> {
  return (await database()).direct.read;
}
