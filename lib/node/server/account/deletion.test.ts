// A deleted user leaves no row and no byte, and no other user is touched.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { transact } from '#lib/node/store/database.ts';
import { fillTables } from '#lib/node/store/sqlite/fill-tables.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { newAccount } from './account.fixture.ts';
import { eraseUser, removeEmptyGuests } from './deletion.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const day = 86_400_000;

function filesWith(text: string): readonly string[] {
  const folder = path.dirname(site.file);
  return readdirSync(folder).filter((name) => readFileSync(path.join(folder, name)).includes(text));
}

test('deleting a user leaves nothing in any table or file, not even a note that an earlier release deleted', async () => {
  const { id: other } = await newAccount(site);
  await site.db.note.create({ data: { userId: other, about: 'x', text: 'stays', changedAt: new Date() } });
  const before = await site.everything();
  const { id } = await newAccount(site);
  expect(fillTables(site.file, id).length).toBeGreaterThan(12);
  const note = { userId: id, about: 'old', text: 'my secret '.repeat(20_000), changedAt: new Date() };
  await site.db.$queryRaw`PRAGMA secure_delete = OFF`;
  await site.db.note.create({ data: note });
  await site.db.note.deleteMany({ where: { about: 'old' } });
  await site.db.$queryRaw`PRAGMA secure_delete = ON`;
  await eraseUser(id);
  expect(await site.everything()).toEqual(before);
  expect([id, 'my secret'].flatMap(filesWith)).toEqual([]);
});

test('while another program reads, a deletion does not wait, and its traces go when that program has finished', async () => {
  const { id } = await newAccount(site);
  const other = new Sqlite(site.file).exec('BEGIN; SELECT count(*) FROM User');
  await eraseUser(id);
  await transact(id, async () => {}, { maxWaitMs: 1_000 });
  other.close();
  await expect.poll(() => filesWith(id), { timeout: 50_000 }).toEqual([]);
});

test('a guest is removed after a day if no table has a row of theirs; an account never is', async () => {
  const [empty, account, sample] = [await site.newUser(), await newAccount(site), await site.newUser()];
  const tables = fillTables(site.file, sample);
  await site.db.user.delete({ where: { id: sample } });
  const kept = [account.id];
  for (const table of tables) {
    const id = await site.newUser();
    expect(
      fillTables(
        site.file,
        id,
        tables.filter((one) => one !== table),
      ),
    ).toEqual([table]);
    kept.push(id);
  }
  expect(await removeEmptyGuests(Date.now() + day - 60_000)).toBe(0);
  expect(await removeEmptyGuests(Date.now() + 3650 * day)).toBe(1);
  const left = await site.db.user.findMany({ where: { id: { in: [empty, ...kept] } } });
  expect(left.map(({ id }) => id).sort()).toEqual(kept.sort());
});
