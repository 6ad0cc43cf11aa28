// Runs the code of the chapter on leaders, as printed, on real servers.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { type EtcdServer, startEtcd } from '../servers/etcd.ts';
import { sharedDatabase } from './database.fixture.ts';
import { type ElectionClient, electionClient } from './election.fixture.ts';
import { load, printed, untested } from './printed.ts';
import { statementsOf } from './sql-session.ts';

const [record, decide] = statementsOf(printed('leader-election', 'UPDATE leader')) as [string, string];
const code = {
  campaign: printed('leader-election', 'function campaign'),
  renew: printed('leader-election', 'function renew'),
  leave: printed('leader-election', 'function leave'),
};

test('every block has a test', () => {
  expect(untested('clusters')).toEqual([]);
});

describe('in PostgreSQL', needs('postgres'), () => {
  const { a, b, db, crowd, waits } = sharedDatabase();

  describe('the epoch check', () => {
    const payers = 'SELECT payer FROM payouts ORDER BY id';
    const old = { epoch: 1, id: 1, node: 1 };
    beforeEach(() =>
      db.run(`CREATE TABLE leader (one boolean PRIMARY KEY DEFAULT true CHECK (one), epoch bigint NOT NULL);
        CREATE TABLE nodes (id int PRIMARY KEY);
        CREATE TABLE shops (id int PRIMARY KEY);
        CREATE TABLE payouts (
          id int PRIMARY KEY, shop int NOT NULL REFERENCES shops,
          cents int NOT NULL CHECK (cents > 0), payer int REFERENCES nodes);
        CREATE INDEX ON payouts (payer);
        INSERT INTO leader (epoch) VALUES (1);
        INSERT INTO nodes SELECT generate_series(1, 6);
        INSERT INTO shops SELECT generate_series(1, 20);
        INSERT INTO payouts SELECT id, id, 400000 FROM shops`),
    );

    test('lets six overlapping leaders assign each payout exactly once', async () => {
      const assigned = await crowd(6, async (leader, at) => {
        const epoch = at + 1;
        const mine: number[] = [];
        await leader.run(record, { epoch });
        for (const id of (await leader.column('SELECT id FROM payouts WHERE payer IS NULL')) as number[])
          if (await leader.changes(decide, { epoch, id, node: epoch })) mine.push(id);
        return mine;
      });
      expect(assigned.flat().sort((one, two) => one - two)).toEqual(Array.from({ length: 20 }, (_, at) => at + 1));
    });

    test('refuses a decision that meets the new epoch, and a return to the old epoch', async () => {
      await b.run(['BEGIN', record], { epoch: 2 });
      const late = a.changes(decide, old);
      await waits(a);
      await b.run('COMMIT');
      expect(await late).toBe(0);
      expect(await a.changes(record, old)).toBe(0);
    });

    test('makes the new leader wait for a decision that is under way, and then see it', async () => {
      await a.run(['BEGIN', decide], old);
      const recorded = b.run(record, { epoch: 2 });
      await waits(b);
      await a.run('COMMIT');
      await recorded;
      expect((await b.column(payers))[0]).toBe(1);
    });

    test('keeps the higher epoch when two new leaders record at once', async () => {
      await b.run(['BEGIN', record], { epoch: 3 });
      const lower = a.changes(record, { epoch: 2 });
      await waits(a);
      await b.run('COMMIT');
      expect(await lower).toBe(0);
      expect(await b.changes(record, { epoch: 3 })).toBe(1);
    });

    test('without its row lock, lets both leaders assign one payout', async () => {
      const unlocked = decide.replace(' FOR UPDATE', '');
      expect((await a.run(['BEGIN', unlocked], old)).rowCount).toBe(1);
      await b.run(record, { epoch: 2 });
      expect((await b.column(payers))[0]).toBeNull();
      await a.run('COMMIT');
      expect(await b.changes(unlocked, { epoch: 2, id: 1, node: 2 })).toBe(1);
    });
  });
});

describe('the election in etcd', needs('etcd'), () => {
  type Campaign = (me: string) => Promise<{ lease: string; revision: number }>;
  type Deadline = { renew(lease: string): Promise<void>; mayLead(): boolean };
  let server: EtcdServer;
  let etcd: ElectionClient;
  beforeEach(async () => {
    server = await startEtcd();
    etcd = electionClient(server.port);
  });
  afterEach(() => server.stop());

  const nodes = ['A', 'B', 'C', 'D', 'E', 'F'];
  const campaignWith = (changes: Partial<ElectionClient> = {}): Campaign =>
    load<{ campaign: Campaign }>(code.campaign, { etcd: { ...etcd, ...changes } }).campaign;
  const leaveWith = (source: string, finishWork: () => Promise<void>) =>
    load<{ leave(lease: string): Promise<void> }>(source, { etcd, stopTakingWork() {}, finishWork }).leave;

  test('has one of six rivals lead at a time, with a rising epoch, until its work is finished', async () => {
    const epochs: number[] = [];
    const lead = async (me: string) => {
      const { lease, revision } = await campaignWith()(me);
      epochs.push(revision);
      const finishWork = async () => expect(await etcd.read('leader')).toEqual({ value: me, created: revision });
      await leaveWith(code.leave, finishWork)(lease);
    };
    await Promise.all(nodes.map(lead));
    expect(epochs).toEqual([...new Set(epochs)].sort((one, two) => one - two));
    expect(epochs).toHaveLength(6);
  });

  test('has a second leader during the work of one that releases before it finishes', async () => {
    const { lease } = await campaignWith()('A');
    const rival = campaignWith()('B');
    const hasty = code.leave.replace(/(await finishWork.*)\n(.*revoke.*)/, '$2\n$1');
    let leader: string | undefined;
    const finishWork = async () => {
      await rival;
      leader = (await etcd.read('leader'))?.value;
    };
    await leaveWith(hasty, finishWork)(lease);
    expect(leader).toBe('B');
  });

  test('elects the loser of a race, even if the winner leaves before the loser watches', async () => {
    const lost = Promise.withResolvers<void>();
    const left = Promise.withResolvers<void>();
    const campaign = campaignWith({
      async waitUntilDeleted(key, revision) {
        lost.resolve();
        await left.promise;
        await etcd.waitUntilDeleted(key, revision);
      },
    });
    const both = [campaign('A'), campaign('B')];
    const first = await Promise.race(both);
    await lost.promise;
    await etcd.revoke(first.lease);
    left.resolve();
    expect((await Promise.all(both)).filter(({ revision }) => revision > first.revision)).toHaveLength(1);
  });

  test('keeps the successor when a leader leaves twice at once, and retries later', async () => {
    const { lease } = await campaignWith()('A');
    const rival = campaignWith()('B');
    const leave = leaveWith(code.leave, async () => {});
    await Promise.allSettled([leave(lease), leave(lease)]);
    const { revision } = await rival;
    await expect(leave(lease)).rejects.toThrow('lease not found');
    expect(await etcd.read('leader')).toEqual({ value: 'B', created: revision });
  });

  test('gives a node that campaigns again a new epoch, only after its former key is gone', async () => {
    const first = await campaignWith()('A');
    const waiting = Promise.withResolvers<void>();
    const again = campaignWith({
      waitUntilDeleted(key, revision) {
        waiting.resolve();
        return etcd.waitUntilDeleted(key, revision);
      },
    })('A');
    await waiting.promise;
    await etcd.revoke(first.lease);
    expect((await again).revision).toBeGreaterThan(first.revision);
  });

  test('gains no time from a renewal whose reply is overtaken by the next', async () => {
    let now = 0;
    const overtaken = Promise.withResolvers<void>();
    const delays = [overtaken.promise];
    const keepAlive = async (lease: string) => (await Promise.all([etcd.keepAlive(lease), delays.shift()]))[0];
    const { renew, mayLead } = load<Deadline>(code.renew, { etcd: { keepAlive }, performance: { now: () => now } });
    const { lease } = await campaignWith()('A');
    const slow = renew(lease);
    now = 5000;
    await renew(lease);
    now = 9000;
    overtaken.resolve();
    await slow;
    expect(mayLead()).toBe(true);
    now = 17_000;
    expect(mayLead()).toBe(false);
  });

  test('replaces a leader that does not renew', async () => {
    // The shortest lease that etcd grants.
    const first = await campaignWith({ newLease: () => etcd.newLease(2) })('A');
    const second = await campaignWith()('B');
    expect(second.revision).toBeGreaterThan(first.revision);
    expect(await etcd.keepAlive(first.lease)).toBe(0);
  });

  test('stops a leader 12 s after it sent its last successful renewal', async () => {
    let now = 0;
    const keepAlive = (lease: string) =>
      etcd.keepAlive(lease).finally(() => {
        now += 4000;
      });
    const given = { etcd: { keepAlive }, performance: { now: () => now } };
    const { renew, mayLead } = load<Deadline>(code.renew, given);
    const { lease } = await campaignWith()('A');
    await renew(lease);
    await etcd.revoke(lease);
    await renew(lease);
    await server.stop();
    await expect(renew(lease)).rejects.toThrow();
    now = 11_999;
    expect(mayLead()).toBe(true);
    now = 12_000;
    expect(mayLead()).toBe(false);
  });
});
