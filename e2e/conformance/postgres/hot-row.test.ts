// The engine's crowd at one row, against a real PostgreSQL behind a real pool. Both take the same turns, so no time is
// measured: after each, the same buyers must hold a row, wait for a row and wait for a connection.
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { afterTurn, idleLoad } from '#lib/lock/index.ts';
import { needs } from '../../support/programs.ts';
import { connectPostgres, type PostgresServer, startPostgres } from '../servers/postgres.ts';

const poolSize = 20;
const turns = 16;
const stock = 1000;

const seenByServer = `SELECT
  count(*) FILTER (WHERE state = 'idle in transaction')::int AS holding,
  count(*) FILTER (WHERE wait_event_type = 'Lock')::int AS blocked,
  (SELECT sum(${stock} - units)::int FROM stock) AS sold
FROM pg_stat_activity WHERE application_name = 'shop'`;

function openShop(port, rows) {
  const pool = new pg.Pool({ host: '127.0.0.1', port, user: 'postgres', max: poolSize, application_name: 'shop' });
  const holders = [];
  const counts = { buyers: 0, queued: 0, pages: 0 };
  return {
    pool,
    holders,
    counts,
    async buy() {
      const row = counts.buyers++ % rows;
      counts.queued += 1;
      const connection = await pool.connect();
      counts.queued -= 1;
      await connection.query(`BEGIN; UPDATE stock SET units = units - 1 WHERE id = ${row} AND units > 0`);
      holders.push(connection);
    },
    async openPage() {
      counts.pages += 1;
      await pool.query('SELECT units FROM stock');
      counts.pages -= 1;
    },
    async commitHolders() {
      for (const connection of holders.splice(0)) {
        await connection.query('COMMIT');
        connection.release();
      }
    },
  };
}

describe('a crowd at a real PostgreSQL', needs('postgres'), () => {
  let server: PostgresServer;
  beforeAll(async () => {
    server = await startPostgres();
  });
  afterAll(() => server?.stop());

  // A turn is 5 ms, so these are the rates of the flash sale's demo.
  test.each([
    { rows: 1, perSecond: 150, pagesWait: false },
    { rows: 1, perSecond: 1000, pagesWait: true },
    { rows: 10, perSecond: 1000, pagesWait: false },
    { rows: 10, perSecond: 9000, pagesWait: true },
  ])('queues like the model with $rows rows and $perSecond buyers a second', async ({ rows, perSecond, pagesWait }) => {
    const observer = await connectPostgres(server.port);
    await observer.query(`DROP TABLE IF EXISTS stock;
      CREATE TABLE stock AS SELECT generate_series(0, ${rows - 1}) AS id, ${stock} AS units`);
    const shop = openShop(server.port, rows);
    onTestFinished(async () => {
      const closed = shop.pool.end();
      await expect
        .poll(() => shop.commitHolders().then(() => shop.pool.totalCount), { interval: 5, timeout: 20_000 })
        .toBe(0);
      await Promise.all([closed, observer.end()]);
    });
    const real = async () => ({
      ...(await observer.query(seenByServer)).rows[0],
      ...shop.counts,
      told: shop.holders.length,
    });

    let load = idleLoad(rows);
    let sold = 0;
    for (let turn = 1; turn <= turns; turn += 1) {
      const buyers = Math.floor((turn * perSecond) / 200) - shop.counts.buyers;
      load = afterTurn({ ...load, pages: [...load.pages, load.queued] }, buyers, poolSize);
      void shop.openPage();
      await shop.commitHolders();
      for (let one = 0; one < buyers; one += 1) void shop.buy();
      const holding = load.atRows.filter((count) => count > 0).length;
      const blocked = load.atRows.reduce((sum, count) => sum + count, -holding);
      await expect
        .poll(real, { message: `turn ${turn}`, interval: 10, timeout: 20_000 })
        .toMatchObject({ holding, told: holding, blocked, sold, queued: load.queued, pages: load.pages.length });
      sold += holding;
    }
    expect(shop.counts.pages > 0).toBe(pagesWait);
  });
});
