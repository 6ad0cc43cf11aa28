// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { eraseUser } from '#lib/node/server/account/deletion.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { transact } from '../database.ts';
import { fillTables } from '../fill-tables.fixture.ts';
import { maxQuickBytes, quietMs, scrubberOf } from './scrub.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

function filesWith(text: string): readonly string[] {
  const folder = path.dirname(site.file);
  return readdirSync(folder).filter((name) => readFileSync(path.join(folder, name)).includes(text));
}

test('deleting a user leaves nothing in any file, not even a note that an earlier release deleted', async () => {
  const id = await site.newUser();
  expect((await fillTables(id)).length).toBeGreaterThan(12);
  const note = { userId: id, about: 'old', text: 'my secret '.repeat(20_000), changedAt: new Date() };
  await site.db.$queryRaw`PRAGMA secure_delete = OFF`;
  await site.db.note.create({ data: note });
  await site.db.note.deleteMany({ where: { about: 'old' } });
  await site.db.$queryRaw`PRAGMA secure_delete = ON`;
  await eraseUser(id);
  expect([id, 'my secret'].flatMap(filesWith)).toEqual([]);
});

test('while another program reads, a deletion does not wait, and its traces go when that program has finished', async () => {
  const id = await site.newUser();
  const other = new Sqlite(site.file).exec('BEGIN; SELECT count(*) FROM User');
  await eraseUser(id);
  await transact(id, async () => {}, { maxWaitMs: 1_000 });
  other.close();
  await expect.poll(() => filesWith(id), { timeout: 50_000 }).toEqual([]);
});

test('a large file is rewritten once no one has saved for a while, or before it is closed', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const scrubber = scrubberOf(site.file);
  async function leaveTrace(): Promise<void> {
    const other = new Sqlite(site.file);
    other
      .exec("PRAGMA secure_delete = OFF; CREATE TABLE t AS SELECT printf('%.9999c', '~') AS a; DROP TABLE t")
      .close();
    await scrubber.scrub(maxQuickBytes + 1);
  }
  const traces = () => filesWith('~'.repeat(100));
  await leaveTrace();
  vi.advanceTimersByTime(quietMs - 1);
  scrubber.postpone();
  vi.advanceTimersByTime(quietMs - 1);
  expect([vi.getTimerCount(), traces()]).toEqual([1, ['test.db']]);
  vi.advanceTimersByTime(1);
  expect(vi.getTimerCount()).toBe(0);
  await scrubber.finish();
  expect(traces()).toEqual([]);
  await leaveTrace();
  await scrubber.finish();
  expect(traces()).toEqual([]);
});
