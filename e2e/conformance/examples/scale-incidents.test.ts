// The queries and the migration of the lesson on incidents, on a real PostgreSQL.
import { describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { sharedDatabase } from './database.fixture.ts';
import { openShop } from './flash-sale.fixture.ts';
import { sql } from './scale.fixture.ts';

describe('in PostgreSQL', needs('postgres'), () => {
  const { a, b, db, crowd, waits } = sharedDatabase();

  test('a read queues behind a waiting migration, unless the migration gives up', async () => {
    await openShop(db, 1);
    await a.run('BEGIN; SELECT * FROM orders');
    await crowd(1, async (migrator) => {
      const migration = migrator.run(sql.migration.replace('200ms', '0')).catch(({ code }) => code);
      await waits(migrator);
      const read = b.run('SELECT * FROM orders');
      await waits(b);
      const { rows } = await db.run(sql.chain);
      expect(Object.fromEntries(rows.map((row) => [row.pid, row.pg_blocking_pids]))).toEqual({
        [migrator.pid]: [a.pid],
        [b.pid]: [migrator.pid],
      });
      await db.run('SELECT pg_cancel_backend(:pid)', { pid: migrator.pid });
      await Promise.all([migration, read]);
      await expect(migrator.run(sql.migration)).rejects.toThrow('lock timeout');
      await a.run('COMMIT');
      await migrator.run(sql.migration);
    });
  });

  test('the second of two migrations gives up, and its retry finds the column', async () => {
    await openShop(db, 1);
    await a.run(['BEGIN', sql.migration]);
    await expect(b.run(sql.migration)).rejects.toThrow('lock timeout');
    await a.run('COMMIT');
    await expect(b.run(sql.migration)).rejects.toThrow('already exists');
    for (const one of [a, b]) await one.run('RESET lock_timeout');
  });

  test('a concurrent index that times out is invalid, and must be dropped before the retry', async () => {
    const create = 'CREATE INDEX CONCURRENTLY by_status ON orders (status)';
    const invalid = () => db.column('SELECT indexrelid::regclass::text FROM pg_index WHERE NOT indisvalid');
    await openShop(db, 1);
    await a.run('BEGIN; DELETE FROM orders');
    await b.run("SET lock_timeout = '20ms'");
    await expect(b.run(create)).rejects.toThrow('lock timeout');
    await Promise.all([a.run('ROLLBACK'), b.run('RESET lock_timeout')]);
    await expect(b.run(create)).rejects.toThrow('already exists');
    expect(await invalid()).toEqual(['by_status']);
    await b.run('DROP INDEX by_status');
    await b.run(create);
    expect(await invalid()).toEqual([]);
  });

  test('the provider’s charges show each invoice that was paid twice, first charge first', async () => {
    await db.run(`CREATE TABLE provider_charges (id text PRIMARY KEY, invoice int, status text, at timestamptz);
      INSERT INTO provider_charges VALUES ('a', 42, 'succeeded', now()), ('b', 42, 'succeeded', 'yesterday'),
        ('c', 43, 'failed', 'yesterday'), ('d', 43, 'succeeded', now())`);
    expect((await db.run(sql.doubleCharges)).rows).toEqual([{ invoice: 42, array_agg: ['b', 'a'] }]);
  });
});
