// Runs the caller’s side of a payment, as printed, on a real server.
import { randomUUID } from 'node:crypto';
import { beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { sharedDatabase } from './database.fixture.ts';
import { without } from './printed.ts';
import {
  type Calls,
  code,
  crasher,
  direct,
  paymentTables,
  pointsOf,
  program,
  stallBefore,
  stopAfter,
} from './services.fixture.ts';
import { Bank, type Charge, Clock, type Keyed, memories } from './services-bank.fixture.ts';
import type { Session } from './sql-session.ts';

describe.each(memories)('a payment with a pending row, if the other side %s', needs('postgres'), (_name, memory) => {
  const { a, b, db, crowd } = sharedDatabase();
  const crash = crasher(crowd);
  let provider: Bank;
  const alerts = async (): Promise<number> => (await db.column('SELECT ref FROM alerts')).length;
  const clock = new Clock();
  const order = { id: 42, amount: 60 };
  const stateOf = (charge?: Charge) => charge && (charge.paid ? 'paid' : 'failed');
  const worker = (session: Session, step = direct, source = code.pay) => {
    const { pay, settle } = program<Calls<'pay' | 'settle'>>(source, session, step, {
      ...clock.scope,
      charge: (amount: number, keyed: Keyed) => provider.client(step).charge({ amount }, keyed).then(stateOf),
      lookUp: (by: Keyed) => provider.client(step).lookUp(by).then(stateOf),
    });
    return { settle, pay: (what: typeof order, attempt = randomUUID()) => pay(what, attempt) };
  };
  async function reconcileAll(): Promise<void> {
    const { reconcile } = program<Calls<'reconcile'>>(code.reconcile, db, direct, {
      bank: provider.client(direct),
      hasFailed: async (ref: string) =>
        (await db.column("SELECT state = 'failed' FROM payments WHERE id = :ref", { ref }))[0],
    });
    for (const charge of provider.statement) await reconcile(charge);
  }
  const states = () => db.column('SELECT state FROM payments ORDER BY state');
  async function recover(session: Session): Promise<void> {
    const { rows } = await session.run("SELECT * FROM payments WHERE state = 'pending'");
    for (const row of rows) await worker(session).settle(row);
  }
  beforeEach(async () => {
    provider = new Bank(clock, memory);
    await clock.start(db, a, b);
    await db.run([paymentTables, code.onePayment]);
  });

  test('charges each order once under a crowd of workers and recovery jobs', async () => {
    await crowd(8, (one, at) =>
      worker(one)
        .pay({ ...order, id: 42 + (at % 2) })
        .then(() => recover(one)),
    );
    expect([provider.taken, await states()]).toEqual([
      [60, 60],
      ['paid', 'paid'],
    ]);
  });

  test('charges for every worker without the index', async () => {
    await db.run('DROP INDEX payments_order_id_idx');
    await crowd(2, (one) => worker(one).pay(order));
    expect(provider.taken).toEqual([60, 60]);
  });

  test.each(pointsOf(3))('charges once after a crash at point %i', async (point) => {
    await crash(point, (one, step) => worker(one, step).pay(order));
    await Promise.all(
      [a, b].map((one) =>
        worker(one)
          .pay(order)
          .then(() => recover(one)),
      ),
    );
    expect([provider.taken, await states()]).toEqual([[60], ['paid']]);
  });

  test('charges twice after a crash if a transaction surrounds the call', async () => {
    await crash(3, (one, step) => one.run('BEGIN').then(() => worker(one, step).pay(order)));
    await worker(b).pay(order);
    expect(provider.taken).toEqual([60, 60]);
  });

  test.each([2, 3])('charges once if a second worker overtakes the first before step %i', async (nth) => {
    const finish = await stallBefore(nth, (step) => worker(a, step).pay(order));
    await worker(b).pay(order);
    await recover(b);
    await finish();
    expect([provider.taken, await states()]).toEqual([[60], ['paid']]);
  });

  test.each([
    ['looks up a week-old charge', 3, [[60], ['paid'], 0]],
    ['hands a person a week-old row that the provider does not know', 1, [[], ['pending'], 1]],
  ])('%s', async (_, point, end) => {
    await crash(point, (one, step) => worker(one, step).pay(order));
    await clock.pass(db, 168);
    await Promise.all([recover(a), recover(b)]);
    await worker(b).pay(order);
    expect([provider.taken, await states(), await alerts()]).toEqual(end);
  });

  test('needs reconciliation for a request that outlives the provider’s key', async () => {
    const finish = await stallBefore(2, (step) => worker(a, step).pay(order));
    await recover(b);
    await clock.pass(db, 48);
    await finish();
    expect(provider.taken).toEqual(memory < 48 ? [60, 60] : [60]);
    await reconcileAll();
    expect([provider.taken, await states()]).toEqual([[60], ['paid']]);
  });

  test('charges twice if a timeout marks the row as failed', async () => {
    await crash(3, (one, step) => worker(one, step).pay(order));
    await db.run("UPDATE payments SET state = 'failed'");
    await worker(b).pay(order);
    expect(provider.taken).toEqual([60, 60]);
  });

  test('leaves a charge without a row that reconciliation finds, and recovery does not', async () => {
    await crash(3, (one, step) => one.run('BEGIN').then(() => worker(one, step).pay(order)));
    const lost = provider.statement[0].ref;
    await crowd(4, (one, at) =>
      worker(one)
        .pay({ ...order, id: 42 + (at % 2) })
        .then(() => recover(one)),
    );
    const unmatched = await db.column(
      `SELECT jsonb_array_elements_text(:charged) EXCEPT SELECT id::text FROM payments WHERE state = 'paid'`,
      { charged: JSON.stringify(provider.statement.map(({ ref }) => ref)) },
    );
    expect([provider.taken, await states(), unmatched]).toEqual([[60, 60, 60], ['paid', 'paid'], [lost]]);
  });

  test('gets a new key after a refusal', async () => {
    provider.accepts = () => provider.calls > 1;
    await worker(a).pay(order);
    await crowd(4, (one) => worker(one).pay(order));
    expect([provider.taken, await states()]).toEqual([[60], ['failed', 'paid']]);
  });

  test.each([
    ['keeps', code.pay, 'refunded'],
    ['without its condition, loses', without(code.pay, "AND state = 'pending'"), 'paid'],
  ])('%s a refund when a slow worker returns', async (_, source, end) => {
    const slow = stopAfter(2);
    const first = worker(a, slow.step, source).pay(order);
    await slow.stopped;
    await recover(b);
    await db.run("UPDATE payments SET state = 'refunded'");
    slow.resume();
    await first;
    expect(await states()).toEqual([end]);
  });

  test('charges nothing for a late copy of a declined attempt', async () => {
    const attempt = randomUUID();
    provider.accepts = () => provider.calls > 1;
    const finish = await stallBefore(1, (step) => worker(a, step).pay(order, attempt));
    await worker(b).pay(order, attempt);
    await finish();
    expect([provider.taken, await states()]).toEqual([[], ['failed']]);
  });

  test('refunds a late charge for a payment that a person has given up', async () => {
    const finish = await stallBefore(2, (step) => worker(a, step).pay(order));
    await clock.pass(db, 48);
    await recover(b);
    await db.run("UPDATE payments SET state = 'failed'");
    await worker(b).pay(order);
    await finish();
    await reconcileAll();
    expect([provider.taken, await states()]).toEqual([[60], ['failed', 'paid']]);
  });

  test.each([1, 2])('matches the money to the row if only call %i of two, days apart, is accepted', async (nth) => {
    provider.accepts = () => provider.calls === nth;
    const finish = await stallBefore(2, (step) => worker(a, step).pay(order));
    const { rows } = await db.run('SELECT * FROM payments');
    await crash(1, (one, step) => worker(one, step).settle(rows[0]));
    await clock.pass(db, 48);
    await reconcileAll();
    await finish();
    await reconcileAll();
    expect([provider.taken, await states()]).toBeOneOf([
      [[60], ['paid']],
      [[], ['failed']],
    ]);
  });
});
