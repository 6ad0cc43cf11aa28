// What `transact` promises only on PostgreSQL, where it has other processes and a network to deal with.
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { listScores } from '../attempts.ts';
import { type Connection, transact } from '../database.ts';
import { findNotes, saveNotes } from '../notes.ts';
import { byDialect } from '../sql.ts';
import { findProfile } from '../users.ts';
import { migratePostgres, postgresMigrations } from './apply-migrations.ts';
import { withClient } from './clients.ts';
import { statementOf } from './statements.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test('names are quoted and values numbered, but not inside a text', () => {
  const sql = `SELECT cardId, 'aB :x ?' FROM CardState WHERE ${byDialect('a', byDialect('b', ':one::text'))} IN (:two, :one)`;
  expect(statementOf(sql)).toMatchObject({
    text: `SELECT "cardId", 'aB :x ?' FROM "CardState" WHERE $1::text IN ($2, $1)`,
    keys: ['one', 'two'],
  });
});

test('any text can be an id or a note, and only the character 0 changes', async () => {
  const texts = fc.string({ unit: fc.constantFrom(...`\0'"\\$1;:?«¦»é🔒 `) });
  await fc.assert(
    fc.property(texts, async (text) => {
      const id = `${await site.newUser()} ${text}`;
      await site.db.user.create({ data: { id } });
      await transact(id, (tx) => saveNotes(tx, [{ about: text, text, changedAt: new Date() }]));
      const kept = text.replaceAll('\0', '\uFFFD');
      expect(await findNotes(id, [text])).toEqual({ [kept]: kept });
    }),
    { numRuns: 30 },
  );
});

test.each(['DateStyle%3DSQL', 'extra_float_digits%3D-1'])(
  'a server with %s is refused, with advice',
  async (setting) => {
    await expect(withClient(`${site.file}%20-c${setting}`, async () => {})).rejects.toThrow('ALTER ROLE');
  },
);

test('an interview is read whatever was typed in it', async () => {
  const userId = await site.newUser();
  const interview = JSON.stringify({ said: '\0 \uD800 \\u', untaught: ['fencing'], mock: {} });
  const rest = { questionId: 'booking', blanks: '{}', paragraph: '', seconds: 1 };
  await site.db.attempt.create({ data: { id: userId, userId, interview, ...rest } });
  expect(await listScores(userId)).toMatchObject([{ untaught: ['fencing'], isMock: true }]);
});

test('a migration waits for a save before it locks any table', async () => {
  const saving = await site.newUser();
  const sql = 'ALTER TABLE "Note" ADD later text; CREATE TABLE later (owner text REFERENCES "User")';
  const countWaiting = `SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = '"User"'::regclass`;
  let migrated: Promise<unknown> | undefined;
  await transact(saving, async (tx) => {
    migrated = migratePostgres(site.file, [...postgresMigrations(), { name: '9_later', sql, checksum: '' }]);
    await expect.poll(() => tx.query(countWaiting, {}), { timeout: 20_000 }).toEqual([[1]]);
    await findNotes(tx);
  });
  expect(await migrated).toEqual(['9_later']);
});

describe('a transaction', () => {
  const rename =
    (id: string, name: string) =>
    ({ query }: Connection) =>
      query('UPDATE User SET name = :name WHERE id = :id', { id, name });

  test('takes turns with those of another process, also while the user does not exist yet', async () => {
    const other = await site.open();
    const id = 'counter';
    onTestFinished(() => other.close());
    async function increment({ query }: Connection) {
      const [row] = await query<[number]>('SELECT sessionVersion FROM User WHERE id = :id', { id });
      if (row) await query('UPDATE User SET sessionVersion = :next WHERE id = :id', { id, next: row[0] + 1 });
      else await query('INSERT INTO User (id, sessionVersion) VALUES (:id, 1)', { id });
    }
    const both = () => [transact(id, increment), other.transact(id, increment, {})];
    await Promise.all(Array.from({ length: 20 }, both).flat());
    expect(await findProfile(id)).toMatchObject({ sessionVersion: 40 });
  });

  test('of one user, however many wait, keeps no other user waiting', async () => {
    const slow = await site.newUser();
    const quick = await site.newUser();
    let release = () => {};
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    const waiting = Array.from({ length: 20 }, () => transact(slow, () => held));
    await transact(quick, rename(quick, 'Quick'));
    release();
    await Promise.all(waiting);
    expect(await findProfile(quick)).toMatchObject({ name: 'Quick' });
  });

  test('fails if its work has swallowed an error, since nothing of it is saved', async () => {
    const id = await site.newUser();
    async function work(tx: Connection) {
      await rename(id, 'Lost')(tx);
      await tx.query('SELECT 1 / 0', {}).catch(() => {});
    }
    await expect(transact(id, work)).rejects.toThrow();
    expect(await findProfile(id)).toMatchObject({ name: null });
  });

  test('whose session the server has ended cannot commit, and the next one gets a new connection', async () => {
    const id = await site.newUser();
    async function work(tx: Connection) {
      await rename(id, 'Late')(tx);
      const [[pid] = []] = await tx.query<[number]>('SELECT pg_backend_pid()', {});
      await site.db.$queryRawUnsafe(`SELECT pg_terminate_backend(${pid}, 5000)`);
    }
    await expect(transact(id, work)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
    expect(await findProfile(id)).toMatchObject({ name: null });
    await transact(id, rename(id, 'Next'));
    expect(await findProfile(id)).toMatchObject({ name: 'Next' });
  });
});
