import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ankiPackage, studied } from '#lib/node/anki/read/package.fixture.ts';
import { fillTables } from '#lib/node/store/fill-tables.fixture.ts';
import { importFile } from '../cards/import/import.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { dataFile } from './data.ts';

let site: Site;
let user: string;
let filled: readonly string[];
beforeAll(async () => {
  site = await openSite();
  user = await site.newUser();
  // These hold only random ids, which say what a cookie opens.
  filled = (await fillTables(user)).filter((table) => !['Device', 'MergedGuest'].includes(table));
});
afterAll(() => site.close());

const fileOf = async (userId: string): Promise<string> => text(await dataFile(userId, 0));

test('the file has every column of every table that belongs to a user', async () => {
  const { tables, ...head } = JSON.parse(await fileOf(user));
  expect(head).toEqual({ format: 'fencepost', version: 1, exportedAt: '1970-01-01T00:00:00.000Z' });
  expect(Object.keys(tables).sort(), 'add new tables to store/whole-user').toEqual(['User', ...filled].sort());
  const stored = await site.everything();
  for (const table of filled) {
    expect(['userId', ...Object.keys(tables[table][0])].sort()).toEqual(Object.keys(stored[table]![0]!).sort());
  }
});

test('every column that the schema describes as JSON is parsed', async () => {
  const { tables } = JSON.parse(await fileOf(user));
  const columns = [...readFileSync('prisma/schema.prisma', 'utf8').matchAll(/^model (\w+) (.*?)^\}/gms)].flatMap(
    ([, table, body]) => [...body!.matchAll(/\/\/\/ JSON.*\n +(\w+)/g)].map(([, column]) => [table!, column!] as const),
  );
  expect(columns.length).toBeGreaterThan(8);
  expect(columns.filter(([table, column]) => !Array.isArray(tables[table][0][column]))).toEqual([]);
});

test('a user gets their own media, but no password hash and no row of another user', async () => {
  await site.db.user.create({ data: { id: 'second', email: 'second@example.org', passwordHash: 'secret' } });
  await site.db.media.createMany({
    data: ['a', 'b'].map((name) => ({ userId: 'second', name, bytes: Buffer.from([0, 255]) })),
  });
  const { User, Media, ...others } = JSON.parse(await fileOf('second')).tables;
  expect(User).toEqual([{ id: 'second', email: 'second@example.org', name: null, createdAt: expect.any(String) }]);
  expect(Media).toEqual(['a', 'b'].map((name) => ({ name, bytes: 'AP8=' })));
  expect(Object.values(others).flat()).toEqual([]);
});

test('a deck that is read in several parts has each row once', { tags: 'slow' }, async () => {
  const userId = await site.newUser();
  await importFile(userId, ankiPackage(Array(1001).fill({ fields: ['q', 'a'], cards: [studied([])] })));
  const { tables } = JSON.parse(await fileOf(userId));
  for (const name of ['OwnCard', 'CardState', 'ReviewLog']) expect(tables[name], name).toHaveLength(1001);
});
