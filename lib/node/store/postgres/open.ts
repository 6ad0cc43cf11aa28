// The site's database on a PostgreSQL server, which several processes can share.
import { makeKeyedMutex, makePool } from '#lib/node/mutex.ts';
import { type Connection, type Database, defaultMaxWaitMs } from '../database.ts';
import { openPool, prismaOn } from './clients.ts';
import { explainer } from './failures.ts';
import { queryOn } from './statements.ts';
import { openWriter } from './writer.ts';

/** Readers have their own connections, so that pages go on while saves wait for locks. */
const maxReaders = 4;
const maxWriters = 6;
const maxReadMs = 8_000;

export async function openPostgres(url: string): Promise<Database> {
  const explain = explainer(url);
  const readers = openPool(url, { max: maxReaders, min: 1, query_timeout: maxReadMs });
  const query = queryOn(readers);
  const [[schema] = ['']] = await query<[string]>('SELECT current_schema()', {}).catch(explain);
  const writers = Array.from({ length: maxWriters }, () => openWriter(url, schema));
  const withWriter = makePool(writers);
  const inTurn = makeKeyedMutex();
  const reader: Connection = {
    prisma: prismaOn(readers, url, schema),
    query: <Row extends readonly unknown[]>(...given: Parameters<typeof query>) => query<Row>(...given).catch(explain),
  };
  return {
    reader,
    transact(userId, work, { maxWaitMs = defaultMaxWaitMs }) {
      const giveUpAt = performance.now() + maxWaitMs;
      // One user's saves wait here, since they would take every connection if they waited for the row.
      return inTurn(userId, () =>
        withWriter(async (writer) => {
          const leftMs = giveUpAt - performance.now();
          // Behind a server that does not answer, the queue must not grow without end.
          if (leftMs < -maxReadMs) throw Object.assign(new Error(), { code: 'ETIMEDOUT' });
          return writer.transact(userId, work, Math.max(0, leftMs));
        }),
      ).catch(explain);
    },
    // The server looks after its files, and autovacuum frees deleted rows.
    checkStorage: async () => {},
    scrub: async () => {},
    close: async () => void (await Promise.all([readers.end(), ...writers.map((writer) => writer.close())])),
  };
}
