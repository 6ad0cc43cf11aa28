// Runs the whole transfer of the SQL chapter, as printed, on a real PostgreSQL with its foreign keys and checks.
import { beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { until } from '../servers/until.ts';
import { sharedDatabase } from './database.fixture.ts';
import { meetAt, openWallet, type Transfer, type WalletOptions, walletSchema } from './wallet.fixture.ts';

describe('the transfer', needs('postgres'), () => {
  const { a, db, port } = sharedDatabase();
  beforeEach(async () => {
    await db.run(walletSchema);
  });

  const there: Transfer = { id: 'there', payer: 1, payee: 2, amount: 80 };
  const back: Transfer = { id: 'back', payer: 2, payee: 1, amount: 30 };
  const balances = () => db.column('SELECT balance FROM accounts ORDER BY id');
  const oneWaits = () =>
    until('a transfer waits', async () => Boolean(await db.changes('SELECT FROM pg_locks WHERE NOT granted')));

  test('a crowd of opposite and repeated transfers moves each amount once, without a deadlock', async () => {
    await db.run('INSERT INTO accounts VALUES (3, 0); UPDATE accounts SET balance = 5000');
    const { transfer } = openWallet(port());
    const orders = Array.from({ length: 60 }, (_, at): Transfer => {
      const payer = 1 + (at % 3);
      const payee = 1 + ((payer + (at % 2)) % 3);
      return { id: `t${at}`, payer, payee, amount: at + 1 };
    });
    const results = await Promise.all(orders.map((one) => Promise.all([one, one, one].map(transfer))));
    expect(results.map((three) => three.join())).toEqual(orders.map(() => 'paid,paid,paid'));
    const changeOf = (id: number, { payer, payee, amount }: Transfer): number =>
      (payee === id ? amount : 0) - (payer === id ? amount : 0);
    expect(await balances()).toEqual([1, 2, 3].map((id) => orders.reduce((sum, one) => sum + changeOf(id, one), 5000)));
  });

  test('of twelve different payments of €80, one is paid', async () => {
    const { transfer } = openWallet(port());
    const results = await Promise.all(Array.from({ length: 12 }, (_, at) => transfer({ ...there, id: `t${at}` })));
    expect(results.toSorted()).toEqual(['paid', ...Array(11).fill('refused')]);
    expect(await balances()).toEqual([20, 180]);
  });

  test('two copies at once pay once, and the second waits at the accounts', async () => {
    const meet = meetAt('FOR UPDATE');
    let inserts = 0;
    async function before(query: string): Promise<void> {
      await meet(query);
      if (!query.includes('INSERT')) return;
      inserts += 1;
      if (inserts === 1) await oneWaits();
    }
    const { transfer } = openWallet(port(), { before });
    expect(await Promise.all([there, there].map(transfer))).toEqual(['paid', 'paid']);
    expect(await balances()).toEqual([20, 180]);
  });

  const insertFirst = [
    '(tx) => {',
    '(tx) => { await tx`INSERT INTO transfers VALUES (gen_random_uuid(), 1, 2, 1)`;',
  ] as const;

  test.each<[string, string, WalletOptions['change'], string[]]>([
    ['as printed, do not deadlock', 'SELECT', undefined, []],
    ['with an insert before the lock, deadlock on their foreign keys', 'SELECT', insertFirst, ['40P01']],
    ['without the lock, deadlock on their credits', 'balance + ', ['FOR UPDATE', ''], ['40P01']],
  ])('opposite transfers, %s, and both are paid', async (_, meeting, change, expected) => {
    const { transfer } = openWallet(port(), { change, before: meetAt(meeting) });
    const errors: string[] = [];
    const both: Promise<string>[] = [there, back].map((one, at) =>
      transfer(one).catch(async ({ code }) => {
        errors.push(code);
        // The phone's retry lets the survivor finish, or the two could deadlock again.
        await both[1 - at];
        return transfer(one);
      }),
    );
    expect([await Promise.all(both), await balances(), errors]).toEqual([['paid', 'paid'], [50, 150], expected]);
  });

  test.each<[string, WalletOptions['change'], number[]]>([
    ['holds no other row', undefined, [2]],
    ['holds Ben’s without ORDER BY', ['ORDER BY id', ''], []],
  ])('while it waits for Ann’s row, it %s', async (_, change, expected) => {
    await a.run('BEGIN; SELECT FROM accounts WHERE id = 1 FOR UPDATE');
    const late = openWallet(port(), { change }).transfer(back);
    await oneWaits();
    const free = await db.column('SELECT id FROM accounts FOR UPDATE SKIP LOCKED');
    await a.run('COMMIT');
    expect([free, await late]).toEqual([expected, 'paid']);
  });

  test.each([
    ['COMMIT', 'refused', [100, 100]],
    ['ROLLBACK', 'paid', [20, 180]],
  ])('a retry waits for an open attempt with its id, and after %s says “%s”', async (end, result, left) => {
    await a.run("BEGIN; INSERT INTO transfers VALUES ('there', 1, 2, 80, 'refused')");
    const late = openWallet(port()).transfer(there);
    await oneWaits();
    await a.run(end);
    expect([await late, await balances()]).toEqual([result, left]);
  });

  test('a retry pays twice if its row has been deleted', async () => {
    const { transfer } = openWallet(port());
    await transfer(back);
    await db.run('DELETE FROM transfers');
    expect([await transfer(back), await balances()]).toEqual(['paid', [160, 40]]);
  });

  test('a retry pays twice if the code ignores the insert’s row count', async () => {
    const { transfer } = openWallet(port(), { change: ['(count === 0) {', '(false) {'] });
    expect([await transfer(back), await transfer(back), await balances()]).toEqual(['paid', 'paid', [160, 40]]);
  });

  test.each<[string, WalletOptions['change'], string, number[]]>([
    ['is refused again', undefined, 'refused', [130, 70]],
    [
      'pays if the refusal is not stored',
      ['return result;', "await tx`DELETE FROM transfers WHERE result = 'refused'`; return result;"],
      'paid',
      [10, 190],
    ],
  ])('once Ann has enough, a late copy of her refused transfer %s', async (_, change, late, left) => {
    const { transfer } = openWallet(port(), { change });
    const tooMuch = { ...there, amount: 120 };
    expect([await transfer(tooMuch), await transfer(back), await transfer(tooMuch)]).toEqual(['refused', 'paid', late]);
    expect(await balances()).toEqual(left);
  });

  test.each([{ amount: 10 }, { payer: 2 }, { payee: 1 }])('a used id with %j is not called paid', async (other) => {
    const { transfer } = openWallet(port());
    expect([await transfer(there), await transfer({ ...there, ...other })]).toEqual(['paid', 'id reused']);
    expect(await balances()).toEqual([20, 180]);
  });

  test.each([
    ['an unknown account', { payee: 9 }, '23503'],
    ['a negative amount', { amount: -80 }, '23514'],
  ])('%s fails, and moves nothing', async (_, wrong, code) => {
    const { transfer } = openWallet(port());
    await expect(transfer({ ...there, ...wrong })).rejects.toMatchObject({ code });
    expect(await balances()).toEqual([100, 100]);
  });

  test.each(['INSERT', 'SELECT', 'balance - ', 'balance + ', 'SET result', 'COMMIT'])(
    'the connection dies before “%s”: nothing is kept, and the retry pays',
    async (words) => {
      const end = "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE state = 'idle in transaction'";
      const dying = openWallet(port(), { before: (query) => query.includes(words) && db.run(end) });
      await expect(dying.transfer(there)).rejects.toThrow(/connection/i);
      expect([await balances(), await db.column('SELECT id FROM transfers')]).toEqual([[100, 100], []]);
      expect([await openWallet(port()).transfer(there), await balances()]).toEqual(['paid', [20, 180]]);
    },
  );

  test('the reply to the commit is lost, and the retry says “paid” without paying again', async () => {
    const dying = openWallet(port(), { after: (query) => query === 'COMMIT' && Promise.reject(new Error('lost')) });
    await expect(dying.transfer(there)).rejects.toThrow('lost');
    expect([await openWallet(port()).transfer(there), await balances()]).toEqual(['paid', [20, 180]]);
  });
});
