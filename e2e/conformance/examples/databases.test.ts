// Runs the code of the lessons on seats, stays, rooms and leases, as printed, on a real server.
import { beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { sharedDatabase } from './database.fixture.ts';
import { printed, untested } from './printed.ts';
import { type Session, statementsOf, type Values } from './sql-session.ts';
// transfer.test.ts and row-locks.test.ts run the blocks that this fixture asks for.
import { walletSchema } from './wallet.fixture.ts';

const sql = {
  checkThenSell: printed('seat-14a', 'SELECT available'),
  sell: printed('seat-14a', 'AND available = true'),
  unique: printed('seat-14a', 'ADD UNIQUE'),
  hold: printed('seat-14a', "SET status = 'held'"),
  confirm: printed('sql-locks', "SET status = 'sold'"),
  nights: printed('sql-locks', 'UPDATE stock'),
  lease: printed('sql-locks', 'UPDATE locks'),
  migration: printed('sql-locks', 'pg_advisory_xact_lock'),
  exclusion: printed('sql', 'EXCLUDE'),
  version: printed('sql', 'version + 1'),
  onePayment: printed('isolation', 'CREATE UNIQUE INDEX'),
};

test('every block has a test', () => {
  expect(untested('databases')).toEqual([]);
});

describe('in PostgreSQL', needs('postgres'), () => {
  const { a, b, db, race, waits, expire, crowd } = sharedDatabase();

  const seat = () =>
    db.run(`CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders SELECT generate_series(0, 50);
      CREATE TABLE seats (
        id text PRIMARY KEY, available bool NOT NULL DEFAULT true, holder int REFERENCES orders, expires_at timestamptz,
        status text NOT NULL DEFAULT 'free' CHECK (status IN ('free', 'held', 'sold')));
      INSERT INTO seats VALUES ('14A'), ('14B')`);

  const ann = { me: 42 };

  const bob = { me: 43 };

  /** How many of twelve clients change a row. */
  async function winners(statement: string, values: Values = {}): Promise<number> {
    const counts = await crowd(12, (one, me) => one.changes(statement, { me, ...values }));
    return counts.filter(Boolean).length;
  }

  test('an index on an expression refuses a second payment until the first has failed', async () => {
    await db.run(['CREATE TABLE payments (order_id int NOT NULL, state text NOT NULL)', sql.onePayment]);
    const pay = "INSERT INTO payments VALUES (42, 'pending') ON CONFLICT DO NOTHING";
    for (let card = 0; card < 2; card += 1) {
      expect(await race(pay)).toEqual([1, 0]);
      await db.run("UPDATE payments SET state = 'failed'");
    }
  });

  test('two buyers who check before either writes both sell the seat', async () => {
    await seat();
    const [check, sell] = statementsOf(sql.checkThenSell);
    expect([await a.column(check), await b.column(check)]).toEqual([[true], [true]]);
    expect(await race(sell)).toEqual([1, 1]);
  });

  test('with the check in the write, the second changes no row, and so does a retry', async () => {
    await seat();
    expect([...(await race(sql.sell)), await a.changes(sql.sell)]).toEqual([1, 0, 0]);
    expect(await db.column('SELECT id FROM seats WHERE available')).toEqual(['14B']);
  });

  test('one buyer of a crowd gets the seat, its hold, or its expired hold', async () => {
    await seat();
    expect([await winners(sql.sell), await winners(sql.hold)]).toEqual([1, 1]);
    await expire('seats');
    expect(await winners(sql.hold)).toBe(1);
  });

  test.each([
    ['without the constraint', false, 12],
    ['with the constraint', true, 1],
  ])('%s, a crowd inserts this many tickets for one seat', async (_, isUnique, tickets) => {
    await seat();
    await db.run(`CREATE TABLE tickets (
      order_id int PRIMARY KEY REFERENCES orders, flight text NOT NULL, seat text NOT NULL REFERENCES seats)`);
    if (isUnique) await db.run(sql.unique);
    const insert = "INSERT INTO tickets VALUES (:me, 'Friday', :seat) ON CONFLICT DO NOTHING";
    expect(await winners(insert, { seat: '14A' })).toBe(tickets);
    if (isUnique) expect(await race(insert, { ...ann, seat: '14B' }, { ...bob, seat: '14B' })).toEqual([1, 0]);
  });

  test('a hold keeps the next buyer out until it expires', async () => {
    await seat();
    expect(await race(sql.hold, ann, bob)).toEqual([1, 0]);
    await expire('seats');
    expect(await b.changes(sql.hold, bob)).toBe(1);
  });

  test('only the holder confirms a hold, and only in time', async () => {
    await seat();
    await a.run(sql.hold, ann);
    expect(await b.changes(sql.confirm, bob)).toBe(0);
    await expire('seats');
    expect(await a.changes(sql.confirm, ann)).toBe(0);
    await b.run(sql.hold, bob);
    expect(await a.changes(sql.confirm, ann)).toBe(0);
    expect(await b.changes(sql.confirm, bob)).toBe(1);
  });

  test('a retried confirmation succeeds even after the hold would have expired, and the seat stays sold', async () => {
    await seat();
    await a.run(sql.hold, ann);
    expect(await race(sql.confirm, ann)).toEqual([1, 1]);
    await expire('seats');
    expect(await a.changes(sql.confirm, ann)).toBe(1);
    expect([await b.changes(sql.hold, bob), await b.changes(sql.confirm, bob)]).toEqual([0, 0]);
  });

  test.each([
    ['its conditions', sql.confirm, ['cancelled', 'captured']],
    ['no condition', "UPDATE seats SET status = 'sold' WHERE id = '14A'", ['captured', 'captured']],
  ])('a late checkout races with the next holder’s, and confirms with %s', async (_, confirmation, payments) => {
    await seat();
    await a.run(sql.hold, ann);
    await expire('seats');
    await b.run(sql.hold, bob);
    async function checkOut(session: Session, order: Values): Promise<string> {
      const confirm = () => session.changes(confirmation, order);
      const isMine = (await confirm()) || ((await session.changes(sql.hold, order)) && (await confirm()));
      return isMine ? 'captured' : 'cancelled';
    }
    expect(await Promise.all([checkOut(a, ann), checkOut(b, bob)])).toEqual(payments);
    expect(await db.column("SELECT holder FROM seats WHERE status = 'sold'")).toEqual([bob.me]);
  });

  describe.each([
    ['with a result on the locked order', true],
    ['without one', false],
  ])('a retried checkout whose hold has expired, %s', (_, isStored) => {
    beforeEach(async () => {
      await seat();
      await db.run(['ALTER TABLE orders ADD result text', sql.hold], ann);
      await expire('seats');
    });

    async function checkOut(session: Session, beforeCommit?: () => Promise<unknown>): Promise<unknown> {
      await session.run('BEGIN');
      const [stored] = isStored ? await session.column('SELECT result FROM orders WHERE id = :me FOR UPDATE', ann) : [];
      const confirm = () => session.changes(sql.confirm, ann);
      const isMine = async () => (await confirm()) || ((await session.changes(sql.hold, ann)) && (await confirm()));
      const result = String(stored ?? ((await isMine()) ? 'capture' : 'cancel'));
      await session.run('UPDATE orders SET result = :result WHERE id = :me', { ...ann, result });
      await beforeCommit?.();
      await session.run('COMMIT');
      return result;
    }

    test(`two copies at once ${isStored ? 'agree' : 'cancel the payment for a sold seat'}`, async () => {
      let late: Promise<unknown> | undefined;
      const first = await checkOut(a, () => {
        late = checkOut(b);
        return waits(b);
      });
      expect([first, await late]).toEqual(['capture', isStored ? 'capture' : 'cancel']);
    });

    test(`a copy after the cancellation ${isStored ? 'leaves' : 'takes'} the seat`, async () => {
      await b.run(sql.hold, bob);
      expect(await checkOut(a)).toBe('cancel');
      await expire('seats');
      expect(await checkOut(a)).toBe(isStored ? 'cancel' : 'capture');
    });
  });

  /** One room a night, stored last night first. */
  const stock = () =>
    db.run(`CREATE TABLE stock (room_type text, night int, rooms int NOT NULL, PRIMARY KEY (room_type, night));
      INSERT INTO stock SELECT 'double', generate_series(7, 1, -1), 1`);

  const nights = statementsOf(sql.nights).filter((one) => !/^(BEGIN|COMMIT)/.test(one));

  test('a stay that overlaps another changes too few rows, and no night is oversold', async () => {
    await stock();
    expect(await race(nights.join(';'), { first: 1, last: 5 }, { first: 3, last: 7 })).toEqual([5, 2]);
    expect(await db.column('SELECT min(rooms) FROM stock')).toEqual([0]);
  });

  test('two copies of one stay take two rooms a night, unless they store its id', async () => {
    await stock();
    await db.run('UPDATE stock SET rooms = 9; CREATE TABLE stays (id int PRIMARY KEY)');
    const stay = { first: 1, last: 5 };
    expect(await race(nights.join(';'), stay)).toEqual([5, 5]);
    const withId = ['BEGIN', ...nights, 'INSERT INTO stays VALUES (42)'];
    await a.run(withId, stay);
    const late = b.run([...withId, 'COMMIT'], stay).catch(({ code }) => code);
    await waits(b);
    await a.run('COMMIT');
    expect([await late, await db.column('SELECT min(rooms) FROM stock')]).toEqual(['23505', [6]]);
  });

  test('a stay locks its nights in order: while it waits for the first, it holds no later one', async () => {
    await stock();
    await a.run('BEGIN; SELECT FROM stock WHERE night = 1 FOR UPDATE');
    const booking = b.run(sql.nights, { first: 1, last: 5 });
    await waits(b);
    const free = await db.changes('SELECT FROM stock FOR UPDATE SKIP LOCKED');
    await a.run('COMMIT');
    await booking;
    expect(free).toBe(6);
  });

  const leaseRow = () =>
    db.run(`CREATE TABLE locks (name text PRIMARY KEY, token int NOT NULL, owner text, expires_at timestamptz);
      INSERT INTO locks VALUES ('report', 0, NULL, '-infinity')`);

  test('a lease row has one holder, and the next one gets a higher token', async () => {
    await leaseRow();
    expect(await race(sql.lease, ann, bob)).toEqual([1, 0]);
    await expire('locks');
    expect([await b.column(sql.lease, bob), await a.column(sql.lease, ann)]).toEqual([[2], []]);
  });

  test('a retry after the release gets a new token, which a repeated release leaves alone', async () => {
    await leaseRow();
    const release = "UPDATE locks SET expires_at = now() WHERE name = 'report' AND token = 1";
    expect(await race(sql.lease, ann)).toEqual([1, 0]);
    expect([await a.changes(release), await b.column(sql.lease, ann), await a.changes(release)]).toEqual([1, [2], 0]);
  });

  describe('a migration', () => {
    async function migrateTwice(statements: readonly string[]): Promise<string> {
      await a.run(statements.slice(0, -1));
      const late = b.run(statements).then(
        () => 'done',
        ({ message }) => message,
      );
      await waits(b);
      await a.run('COMMIT');
      return late;
    }

    test('waits for the advisory lock, and then finds its table', async () => {
      expect(await migrateTwice(statementsOf(sql.migration))).toBe('done');
    });

    test('fails without the lock, in spite of IF NOT EXISTS', async () => {
      const unlocked = statementsOf(sql.migration).filter((one) => !one.includes('advisory'));
      expect(await migrateTwice(unlocked)).toContain('duplicate key');
    });
  });

  describe('overlapping meetings', () => {
    beforeEach(async () => {
      await db.run(`CREATE TABLE rooms (id int PRIMARY KEY); INSERT INTO rooms VALUES (1), (2);
        CREATE TABLE bookings (room int REFERENCES rooms, during tsrange, PRIMARY KEY (room, during))`);
    });
    const book = 'INSERT INTO bookings VALUES (:room, :during) ON CONFLICT DO NOTHING';
    const search = 'SELECT FROM bookings WHERE room = :room AND during && :during';
    const first = { room: 1, during: '[2030-01-01 10:00, 2030-01-01 11:00)' };
    const second = { room: 1, during: '[2030-01-01 10:30, 2030-01-01 11:30)' };

    test('pass a search and a unique key', async () => {
      expect([await a.changes(search, first), await b.changes(search, second)]).toEqual([0, 0]);
      expect([await a.changes(book, first), await b.changes(book, second)]).toEqual([1, 1]);
    });

    test.each([
      ['REPEATABLE READ', 1],
      ['SERIALIZABLE', '40001'],
    ])('at %s, the second booking ends with %s', async (level, end) => {
      await a.run([`BEGIN ISOLATION LEVEL ${level}`, search], first);
      await b.run([`BEGIN ISOLATION LEVEL ${level}`, search], second);
      await a.run([book, 'COMMIT'], first);
      expect(await b.changes(book, second).catch(({ code }) => code)).toBe(end);
    });

    test('are refused by the exclusion constraint, but only in the same room', async () => {
      await db.run(sql.exclusion);
      expect(await race(book, first, second)).toEqual([1, 0]);
      expect(await b.changes(book, { ...second, room: 2 })).toBe(1);
    });

    test.each([
      ['READ COMMITTED', 1],
      ['REPEATABLE READ', 0],
    ])('at %s, the search after a wait for the room’s row finds %d', async (level, found) => {
      const look = `BEGIN ISOLATION LEVEL ${level}; SELECT FROM rooms WHERE id = :room FOR UPDATE; ${search}`;
      await a.run([look, book], first);
      const late = b.changes(look, second);
      await waits(b);
      await a.run('COMMIT');
      expect(await late).toBe(found);
    });
  });

  const account = () => db.run(`${walletSchema}; ALTER TABLE accounts ADD version int NOT NULL DEFAULT 7`);

  test('of a crowd that has read one version, one saves, and without the check all do', async () => {
    await account();
    const debit = { ann: 1, version: 7, new_balance: 20 };
    expect(await winners(sql.version, debit)).toBe(1);
    expect(await winners(sql.version.replace(' AND version = :version', ''), debit)).toBe(12);
  });

  test('of two transfers that read one version, the second must read again', async () => {
    await account();
    const read = { ann: 1, version: 7 };
    expect(await race(sql.version, { ...read, new_balance: 20 }, { ...read, new_balance: 130 })).toEqual([1, 0]);
    const { rows } = await b.run('SELECT balance + 30 AS new_balance, version FROM accounts WHERE id = 1');
    expect([rows, await b.changes(sql.version, { ann: 1, ...rows[0] })]).toEqual([
      [{ new_balance: 50, version: 8 }],
      1,
    ]);
  });
});
