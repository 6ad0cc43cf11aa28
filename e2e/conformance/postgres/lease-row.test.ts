// Compares the lease row of the simulated PostgreSQL with a table in a real one. Time passes on the real server by
// moving the stored expiries back, in steps of an hour, so nothing sleeps.

import * as fc from 'fast-check';
import type pg from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FOREVER, type Json, postgres } from '#lib/lock/index.ts';
import { needs } from '../../support/programs.ts';
import { connectPostgres, type PostgresServer, startPostgres } from '../servers/postgres.ts';
import { simulatedServer } from '../simulated.ts';
import { afresh, sqlOf, tables } from './postgres-script.ts';

const hourMs = 3_600_000;

type Step = postgres.LeaseStatement | 'an hour passes';
type Now = { readonly $at: number } | null;

const take = (owner: string, ttl = hourMs, now: Now = null): Step => ({ run: 'take lease', key: 'k', owner, ttl, now });
const renew = (owner: string): Step => ({ run: 'renew lease', key: 'k', owner, ttl: hourMs, now: null });
const clear = (owner: string | null): Step => ({ run: 'clear lease', key: 'k', owner });

function statements(now: fc.Arbitrary<Now>): fc.Arbitrary<Step> {
  const key = fc.constantFrom('k', 'k', 'k', 'l');
  const owner = fc.constantFrom('A1', 'B1', 'C1');
  const run = fc.constantFrom('take lease' as const, 'take lease' as const, 'renew lease' as const);
  return fc.oneof(
    { weight: 5, arbitrary: fc.record({ run, key, owner, ttl: fc.constantFrom(hourMs, 2 * hourMs, FOREVER), now }) },
    { weight: 2, arbitrary: fc.record({ run: fc.constant('clear lease' as const), key, owner: fc.option(owner) }) },
    { weight: 1, arbitrary: fc.record({ run: fc.constant('read lease' as const), key }) },
  );
}

describe('a lease row, simulated and real', needs('postgres'), () => {
  let server: PostgresServer;
  let client: pg.Client;
  beforeAll(async () => {
    server = await startPostgres();
    client = await connectPostgres(server.port);
    await client.query(tables);
  });
  afterAll(async () => {
    await client?.end();
    await server?.stop();
  });

  /** Runs the steps on both, and returns the number of rows of each statement. */
  async function play(steps: readonly Step[]): Promise<readonly number[]> {
    await client.query(afresh);
    const simulated = simulatedServer<Json, postgres.PostgresReply>('sql', { idleTimeout: FOREVER });
    const counts: number[] = [];
    for (const step of steps) {
      if (step === 'an hour passes') {
        simulated.pass(hourMs);
        await client.query("UPDATE locks SET expires_at = expires_at - interval '1 hour'");
        continue;
      }
      const { rowCount, rows } = await client.query(sqlOf(step));
      const { results } = simulated.ask('A', postgres.query('A1', [step], true).body);
      expect(results, sqlOf(step)).toEqual([{ rows: rowCount, value: rows[0]?.value ?? null }]);
      counts.push(rowCount ?? 0);
    }
    return counts;
  }

  test('the next client takes the row only after the expiry, and never if there is none', async () => {
    expect(await play([take('A1'), take('B1'), 'an hour passes', take('B1')])).toEqual([1, 0, 1]);
    expect(await play([take('A1', FOREVER), 'an hour passes', take('B1')])).toEqual([1, 0]);
  });

  test('an expired lease can be renewed until another client takes it', async () => {
    const steps = [take('A1'), 'an hour passes', renew('A1'), 'an hour passes', take('B1'), renew('A1')] as const;
    expect(await play(steps)).toEqual([1, 1, 1, 0]);
  });

  test('only a release without an owner check frees the next holder’s lease', async () => {
    const late = [take('A1'), 'an hour passes', take('B1')] as const;
    expect(await play([...late, clear('A1'), take('C1')])).toEqual([1, 1, 0, 0]);
    expect(await play([...late, clear(null), take('C1')])).toEqual([1, 1, 1, 1]);
  });

  test('a client whose clock is ahead takes a lease that has just begun', async () => {
    expect(await play([take('A1', hourMs, { $at: 0 }), take('B1', hourMs, { $at: hourMs })])).toEqual([1, 1]);
  });

  test.each([
    ['database', fc.oneof(statements(fc.constant(null)), fc.constant<Step>('an hour passes'))],
    ['clients', statements(fc.integer({ min: 0, max: 4 }).map((hours) => ({ $at: hours * hourMs })))],
  ])('random statements get the same answers by the clock of the %s', async (_, step) => {
    const scripts = fc.array(step, { minLength: 10, maxLength: 20, size: 'max' });
    await fc.assert(
      fc.property(scripts, async (steps) => void (await play(steps))),
      { numRuns: 30 },
    );
  });
});
