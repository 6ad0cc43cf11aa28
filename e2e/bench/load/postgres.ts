// A PostgreSQL that writes to the disk as a real one does.
import { connectPostgres, startPostgres } from '../../conformance/servers/postgres.ts';
import { findProgram } from '../../support/programs.ts';

export type Postgres = {
  readonly url: string;
  /** Does now what autovacuum would do within a minute after many rows were stored. */
  settle(): Promise<void>;
};

/** Null if PostgreSQL is not installed. */
export async function withPostgres<T>(use: (postgres: Postgres) => Promise<T>): Promise<T | null> {
  if (!findProgram('postgres')) return null;
  const { port, stop } = await startPostgres({ isDurable: true });
  async function settle(): Promise<void> {
    const client = await connectPostgres(port);
    for (const statement of ['VACUUM ANALYZE', 'CHECKPOINT']) await client.query(statement);
    await client.end();
  }
  return use({ url: `postgres://postgres@127.0.0.1:${port}/postgres`, settle }).finally(stop);
}
