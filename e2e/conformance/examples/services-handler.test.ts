// Runs the provider’s side of a payment, as printed, on a real server.
import { beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { sharedDatabase } from './database.fixture.ts';
import {
  type Calls,
  code,
  crashAt,
  crasher,
  direct,
  pointsOf,
  program,
  shopTables,
  stallBefore,
  stopAfter,
} from './services.fixture.ts';
import { Bank, Clock, memories } from './services-bank.fixture.ts';
import type { Session } from './sql-session.ts';

describe.each(memories)('the idempotent handler, if the other side %s', needs('postgres'), (_name, memory) => {
  const { a, b, db, crowd, race, waits } = sharedDatabase();
  const crash = crasher(crowd);
  let bank: Bank;
  const alerts = async (): Promise<number> => (await db.column('SELECT ref FROM alerts')).length;
  const clock = new Clock();
  const paid = expect.objectContaining({ status: 201, paid: 60 });
  const request = { shop: 1, headers: { 'idempotency-key': '42' }, body: { amount: 60 } };
  const server = (session: Session, step = direct) =>
    program<Calls<'postCharge' | 'recover' | 'reconcile'>>(`${code.handler}\n${code.reconcile}`, session, step, {
      ...clock.scope,
      hash: JSON.stringify,
      bank: bank.client(step),
      hasFailed: async (ref: string) =>
        (await session.column("SELECT response->>'paid' = '0' FROM charges WHERE ref = :ref", { ref }))[0],
      log: () => {},
    });
  const post = (session: Session, change = {}, step = direct) =>
    server(session, step).postCharge({ ...request, ...change });
  const loseReply = (change = {}) => crash(3, (one, step) => post(one, change, step));
  const purgeAfter = (hours: number) => clock.pass(db, hours).then(() => db.changes(code.forget));
  const twoPurchases = { bank: [60, 60], shops: [120, 0] };
  const money = async () => ({ bank: bank.taken, shops: await db.column('SELECT balance FROM shops ORDER BY id') });
  const once = { bank: [60], shops: [60, 0] };
  beforeEach(async () => {
    bank = new Bank(clock, memory);
    await clock.start(db, a, b);
    await db.run([shopTables, code.keys]);
  });

  test('calls the bank once for a crowd of duplicates, and then repeats its response', async () => {
    for (const reply of await crowd(10, (one) => post(one))) expect(reply).toBeOneOf([paid, { status: 409 }]);
    await clock.pass(db, 0.1);
    expect([await post(a), bank.calls, await money()]).toEqual([paid, 1, once]);
  });

  test('keeps shops apart, needs a key, and repeats a refusal', async () => {
    bank.accepts = () => bank.calls === 1;
    const declined = expect.objectContaining({ status: 402, paid: 0 });
    expect([await post(a), await post(a, { shop: 2 }), await post(a, { shop: 2 })]).toEqual([paid, declined, declined]);
    expect([await post(a, { headers: {} }), bank.calls, await money()]).toEqual([{ status: 400 }, 2, once]);
  });

  test('refuses another amount, both in place of a takeover and after the response', async () => {
    await crash(1, (one, step) => post(one, {}, step));
    await clock.pass(db, 0.1);
    const changed = () => post(a, { body: { amount: 90 } });
    expect([await changed(), await post(a), await changed()]).toEqual([{ status: 422 }, paid, { status: 422 }]);
    expect(await money()).toEqual(once);
  });

  test.each(pointsOf(7))('lets one of a crowd finish after a crash at point %i', async (point) => {
    await crash(point, (one, step) => post(one, {}, step));
    const before = bank.calls;
    await clock.pass(db, 0.1);
    await crowd(4, (one) => post(one));
    const hadCommitted = point === 13;
    expect([await post(a), bank.calls - before, await money()]).toEqual([paid, hadCommitted ? 0 : 1, once]);
  });

  test('credits the shop once when a slow request is taken over', async () => {
    const slow = stopAfter(2);
    const first = post(a, {}, slow.step);
    await slow.stopped;
    expect(await post(b)).toEqual({ status: 409 });
    await clock.pass(db, 0.1);
    expect(await post(b)).toEqual(paid);
    slow.resume();
    expect([await first, await post(a), await money()]).toEqual([{ status: 409 }, paid, once]);
  });

  test('blocks a duplicate, and loses its row in a crash, if the claim is not committed', async () => {
    await a.run('BEGIN');
    await crashAt(3, (step) => post(a, {}, step));
    const held = stopAfter(1);
    const duplicate = post(b, { body: { amount: 90 } }, held.step);
    expect(await waits(b)).toEqual([a.pid]);
    await a.run('ROLLBACK');
    await held.stopped;
    expect([bank.taken, await db.column('SELECT hash FROM keys')]).toEqual([[60], ['{"amount":90}']]);
    held.resume();
    await duplicate;
  });

  test('purges only finished keys that are a day old, and charges for a retry that it credits', async () => {
    await post(a);
    await crash(1, (one, step) => post(one, { shop: 2 }, step));
    expect(await purgeAfter(23)).toBe(0);
    await clock.pass(db, 2);
    expect(await race(code.forget)).toEqual([1, 0]);
    expect([await post(a), await money()]).toEqual([paid, twoPurchases]);
  });

  test('looks an old row up, even if its latest attempt is recent', async () => {
    await loseReply();
    await clock.pass(db, 22);
    await crash(7, (one, step) => post(one, {}, step));
    await purgeAfter(3);
    expect([await post(a), await purgeAfter(1), await post(a), await money()]).toEqual([paid, 0, paid, once]);
  });

  test('alerts once and keeps an old row open while the bank knows nothing, since its request may arrive', async () => {
    const finish = await stallBefore(2, (step) => post(a, {}, step));
    await purgeAfter(168);
    await server(b).recover();
    expect(await alerts()).toBe(1);
    await clock.pass(db, 0.1);
    expect([await post(b), await alerts(), bank.calls]).toEqual([{ status: 409 }, 1, 0]);
    expect([await finish(), await money()]).toEqual([paid, once]);
  });

  describe.each([0.1, 168])('%d hours later, without a retry', (hours) => {
    test.each(pointsOf(7))('the job balances the money after a crash at point %i', async (point) => {
      await crash(point, (one, step) => post(one, {}, step));
      await purgeAfter(hours);
      await server(a).recover();
      const isCharged = point >= (hours < 23 ? 1 : 3);
      expect(await money()).toEqual(isCharged ? once : { bank: [], shops: [0, 0] });
    });

    test.each([2, 3, 4])('two jobs credit once if one stalls before step %i', async (nth) => {
      await loseReply();
      await purgeAfter(hours);
      const finish = await stallBefore(nth, (step) => server(a, step).recover());
      await clock.pass(db, 0.1);
      await server(b).recover();
      await finish();
      expect(await money()).toEqual(once);
    });
  });

  test('recovers the next row when one keeps failing', async () => {
    await crash(1, (one, step) => post(one, { shop: 2 }, step));
    await loseReply();
    bank.accepts = () => {
      throw new Error('timeout');
    };
    await clock.pass(db, 0.1);
    await server(a).recover();
    expect(await money()).toEqual(once);
  });

  test('asks for a retry if the purge comes between its insert and its read', async () => {
    await post(a);
    const finish = await stallBefore(2, (step) => post(b, {}, step));
    await purgeAfter(25);
    expect([await finish(), await money()]).toEqual([{ status: 409 }, once]);
    expect([await post(b), await money()]).toEqual([paid, twoPurchases]);
  });

  test('does not let a worker from before the purge finish a new row with the same key', async () => {
    const finishOld = await stallBefore(3, (step) => post(a, {}, step));
    await clock.pass(db, 0.1);
    await post(b);
    await purgeAfter(25);
    const finishNew = await stallBefore(2, (step) => post(b, { body: { amount: 90 } }, step));
    await finishOld();
    await finishNew();
    expect(await money()).toEqual({ bank: [60, 90], shops: [150, 0] });
  });

  test('needs reconciliation for a request that outlives the bank’s key', async () => {
    const finish = await stallBefore(2, (step) => post(a, {}, step));
    await clock.pass(db, 0.1);
    await post(b);
    await purgeAfter(48);
    await finish();
    expect(await money()).toEqual({ ...once, bank: memory < 48 ? [60, 60] : [60] });
    for (const charge of bank.statement) {
      const slow = stopAfter(1);
      const first = server(a, slow.step).reconcile(charge);
      await slow.stopped;
      await server(b).reconcile(charge);
      slow.resume();
      await first;
    }
    expect(await money()).toEqual(once);
  });

  test('refunds the first charge if such a late request saves a decline, even after the purge', async () => {
    const finish = await stallBefore(2, (step) => post(a, {}, step));
    await clock.pass(db, 0.1);
    await crash(7, (one, step) => post(one, {}, step));
    await purgeAfter(48);
    bank.accepts = () => false;
    await finish();
    await purgeAfter(25);
    for (const charge of bank.statement) await server(b).reconcile(charge);
    expect(await money()).toEqual(memory < 48 ? { bank: [], shops: [0, 0] } : once);
  });

  test('still finds a charge by the shop’s reference after the purge', async () => {
    await post(a, { body: { amount: 60, ref: 'ann' } });
    expect(await purgeAfter(25)).toBe(1);
    expect(await db.column("SELECT response FROM charges WHERE shop = 1 AND body->>'ref' = 'ann'")).toEqual([paid]);
  });
});
