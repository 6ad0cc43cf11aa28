// The site's database as one SQLite file. One connection writes, and one reads, which in WAL mode waits for no writer
// and sees only what is committed.
import { realpathSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { makeMutex } from '#lib/node/mutex.ts';
import { type Database, defaultMaxWaitMs } from '../database.ts';
import { codeOfError } from './advice.ts';
import { clientOn } from './clients.ts';
import { scrubberOf } from './scrub.ts';

const firstPauseMs = 5;
const maxPauseMs = 200;

const writerPragmas = [
  // A review is on the disk before the browser is told that it is saved.
  'synchronous = FULL',
  'foreign_keys = ON',
  'secure_delete = ON',
  // SQLite's own waiting would block the whole server, so `transact` waits instead.
  'busy_timeout = 0',
];

const selectBytes = `SELECT (page_count - freelist_count) * page_size
  FROM pragma_page_count, pragma_freelist_count, pragma_page_size`;

const inodesOf = (file: string): string =>
  [file, `${file}-wal`].map((name) => statSync(name, { throwIfNoEntry: false })?.ino).join();

export async function openSqlite(file: string): Promise<Database> {
  const writer = clientOn(file);
  const reader = clientOn(file);
  /** The last connection to close moves the log into the file and deletes it. */
  async function close(): Promise<void> {
    for (const client of [reader, writer]) await client.close();
  }
  const usedBytes = async (): Promise<number> => (await reader.connection.query<[number]>(selectBytes, []))[0]![0];
  try {
    const [mode] = (await writer.connection.query('PRAGMA journal_mode = WAL', [])).flat();
    if (mode !== 'wal') throw new Error(`${file} cannot use SQLite's write-ahead log. Put it on a local disk.`);
    for (const pragma of writerPragmas) await writer.connection.query(`PRAGMA ${pragma}`, []);
    await reader.connection.query('PRAGMA query_only = ON', []);
    // The first read creates the log.
    await usedBytes();
    const realFile = realpathSync(file);
    const inodes = inodesOf(realFile);
    const inTurn = makeMutex();
    const scrubber = scrubberOf(realFile);
    return {
      reader: reader.connection,
      async transact(userId, work, { maxWaitMs = defaultMaxWaitMs }) {
        scrubber.postpone();
        const giveUpAt = performance.now() + maxWaitMs;
        for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
          try {
            return await inTurn(() => writer.transact(userId, work));
          } catch (error) {
            // Only taking the lock can fail in this way, so the work has not begun.
            if (!codeOfError(error).startsWith('SQLITE_BUSY') || performance.now() >= giveUpAt) throw error;
            await sleep(pauseMs);
          }
        }
      },
      async checkStorage() {
        if (inodesOf(realFile) !== inodes) throw Object.assign(new Error(), { code: 'DATABASE_GONE' });
      },
      scrub: async () => scrubber.scrub(await usedBytes()),
      close: () => scrubber.finish().then(() => inTurn(close)),
    };
  } catch (error) {
    // A monitor may call the health check every few seconds. Each failed call would leave a file open.
    await close();
    throw error;
  }
}
