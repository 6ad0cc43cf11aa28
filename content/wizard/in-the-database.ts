// Candidates inside the database: row locks, serializable transactions, advisory locks and exclusion constraints. Lock
// and data commit together, so they protect nothing outside the database.
import { type Candidate, no, type WizardVerdicts, worse, yes } from '#lib/wizard/tree.ts';
import { byFencing, checkAgain, harmless, hotRow, notARow, staleForm } from './against-locks.ts';

const alreadyRefused: WizardVerdicts[string] = {
  condition: worse('You can check a condition in the write itself, which saves a round trip.'),
  unique: worse('There is no row to lock yet, and a unique key can refuse the second insert.'),
  repeat: worse('It handles concurrent requests, but a later retry would still run again.'),
  edit: staleForm,
  lost: worse('It works, but one statement is shorter if it can express the change.'),
  number: worse('It can protect “highest plus one”, but a counter row or a sequence is simpler.'),
};

export const selectForUpdate: Candidate = {
  id: 'select-for-update',
  title: 'SELECT … FOR UPDATE, in the transaction that writes',
  name: 'SELECT … FOR UPDATE',
  say: 'I’d lock the rows in id order with SELECT … FOR UPDATE and write in the same transaction, which needs no fencing token because a client that loses the lock can’t commit.',
  detail:
    'The data is in one database, so I’d lock the row with SELECT … FOR UPDATE and write in the same transaction. I check the rule only after I have the lock. If I need several rows, I lock them in id order. If a client pauses, either it still holds the lock or its transaction has been aborted. So I don’t need a fencing token.',
  because:
    'The lock and the write share a transaction. A client that loses the lock cannot commit, so it cannot write late. Row locks scale with the number of rows. They only become a bottleneck with a hot row or long transactions.',
  watch:
    'Use read committed, or a plain read after the lock can still see old data. Set a lock timeout, and roll back when it fires. Always lock rows in the same order. Lock them before you insert a row that refers to them, or its foreign keys can cause a deadlock. Never wait for a user or another service inside the transaction. If a host goes silent, it keeps its locks until TCP keepalive notices, which takes over two hours with Linux defaults. Shorten that timeout too. The lock protects nothing outside the database. Without row locks, as in DynamoDB, use a transaction that checks each record’s version.',
  cost: 'It ties up a row and a connection until the commit.',
  verdicts: {
    conflict: alreadyRefused,
    harm: {
      nothing: harmless,
      waste: worse('It would keep a transaction open during long work that is safe to repeat anyway.'),
      wrong: yes('A client that loses the lock cannot commit, so the data stays correct.'),
    },
    guarded: { rows: yes('The database can lock these rows directly.'), ...notARow },
    scope: {
      one: yes('Everything happens inside the transaction that holds the lock.'),
      outside: no('The transaction does not cover the steps outside the database.'),
    },
    regions: {
      one: yes('One primary server holds the row locks, and all clients are close to it.'),
      global: worse(
        'At serializable isolation, this kind of database detects the conflict itself. `FOR UPDATE` only reduces retries.',
      ),
      many: no(
        'The lock exists only on the primary. Other regions would either wait for slow round trips or not see the lock.',
      ),
    },
    hold: {
      moment: yes('The lock is held for one short transaction.'),
      think: no('You should not keep a transaction open while a user types a card number.'),
      work: no('It would keep a transaction open for minutes or hours.'),
    },
    row: {
      one: yes('There is a row to lock.'),
      several: no('Locking the existing rows does not stop a new row from breaking the rule.'),
      none: no('There is no row to lock.'),
      overlap: worse('The conflicting booking does not exist yet, so you would have to lock the whole room or car.'),
    },
    crowd: hotRow,
  },
  cases: [
    {
      when: { harm: ['join'] },
      title: 'Lock the batch’s row, and let the last job start the next step',
      say: 'I’d have each job lock the batch’s row and mark its own part as done, so exactly one job finds that it’s the last and queues the next step in that transaction.',
      detail:
        'I’d keep a row for the batch, with a count of its open parts. Each job locks that row with FOR UPDATE, marks its own part as done, and lowers the count only if the part was still open. The job that lowers it to zero queues the next step in the same transaction, through an outbox.',
      because:
        'Two jobs that end together can both think they are last, or both think they are not. On one row they take turns, so only one lowers the count to zero.',
      watch:
        'Save the full count before any part starts. Decide what a failed part means, and alert on batches that stay open. The next step can be delivered twice, so use the batch’s id as its idempotency key.',
      verdicts: { guarded: {}, harm: { join: yes('The jobs work in parallel, and only take turns to report.') } },
      alternatives: [
        { id: 'queue', when: 'Use this if jobs can report to one consumer, which tracks the open parts.' },
      ],
    },
    {
      when: { harm: ['deadlock'] },
      title: 'No new lock: lock rows in one order, and retry',
      say: 'I’d make every transaction lock its rows in the same order, so they can’t wait for each other in a circle, and retry any that the database still aborts.',
      detail:
        'I’d make every transaction lock its rows in the same order, for example with SELECT … ORDER BY id FOR UPDATE, and keep it short. If the database still aborts one, I retry it from its first read, after a random wait. Where I can, I give each writer its own row or partition.',
      because:
        'A deadlock needs two transactions that wait for each other. With one order, the second simply waits for the first. An abort is safe, because it rolls everything back.',
      watch:
        'Read the deadlock report first, because foreign keys and unique indexes take locks too. Lock the rows before you insert a row that refers to them. Lock only rows that exist: in MySQL, `FOR UPDATE` on a missing row locks a gap, and two inserts then deadlock. Call no other service before the commit.',
      verdicts: {
        harm: { deadlock: yes('Transactions that lock in one order cannot wait in a circle.') },
        cause: {
          order: yes('You choose the order in which your code locks existing rows.'),
          gap: no('It is the cause. Both transactions get a lock on the same gap, and each blocks the other’s insert.'),
        },
      },
      alternatives: [{ id: 'queue', when: 'Use this if the same rows keep colliding and the work can wait.' }],
    },
    {
      when: { commit: ['one'] },
      say: 'I’d run the whole transaction in the one region that writes, and lock the rows there in id order with SELECT … FOR UPDATE, because a replica in another region may be out of date.',
    },
  ],
  alternatives: [
    {
      id: 'conditional-update',
      when: 'Use this if you can express the decision as one condition. It is shorter, and it saves a round trip while the row is locked.',
    },
  ],
  lesson: 'sql',
  cites: ['pg-locking', 'pg-conn', 'mysql-wl8919'],
};

export const serializable: Candidate = {
  id: 'serializable',
  title: 'A serializable transaction, retried when it is aborted',
  name: 'Serializable transaction',
  say: 'The rule covers rows that may not exist yet, so I’d use a serializable transaction, and retry it when the database aborts it because of a conflict.',
  detail:
    'The rule covers rows that may not exist yet, so I’d use a serializable transaction. If two transactions conflict, the database aborts one of them, and I retry it. If the rows share a parent, such as a team, I can instead use read committed, and lock that row with FOR UPDATE before I count and insert.',
  because:
    'There is no single row to lock. At serializable isolation, the database detects when two transactions that are each valid would break the rule together. It lets only one of them commit.',
  watch:
    'Every transaction that changes these rows must be serializable too. Expect aborts, and retry the whole transaction from its first read. Do not call other services before the commit, or a retry will call them twice.',
  cost: 'Aborted transactions have to be retried.',
  verdicts: {
    conflict: alreadyRefused,
    harm: {
      nothing: harmless,
      waste: worse('It would keep a transaction open during long work that is safe to repeat anyway.'),
    },
    guarded: { rows: yes('All the rows are visible to one database.'), ...notARow },
    scope: {
      one: yes('The database sees all the reads and writes of both transactions.'),
      outside: no('It only detects conflicts inside the database.'),
    },
    regions: {
      one: yes('One primary server checks all transactions for conflicts.'),
      global: worse('A database that commits across regions gives you this in every region.'),
      many: no('Only the primary detects conflicts, so it would miss writes made in other regions.'),
    },
    hold: {
      moment: yes('Short transactions rarely overlap, so few are aborted.'),
      think: no('A transaction that waits for a user ties up a connection and is much more likely to be aborted.'),
      work: no('It would keep a transaction open for minutes or hours.'),
    },
    row: {
      one: worse(
        'If you know every row that the decision depends on, locking them is simpler than aborting and retrying.',
      ),
      several: yes('It protects a rule that spans many rows, including rows that do not exist yet.'),
      none: no('There are no rows to conflict on.'),
      overlap: worse('It works, but a constraint also covers code that forgets the isolation level.'),
    },
    crowd: hotRow,
  },
  cases: [
    {
      when: { cause: ['commit'] },
      title: 'No new lock: retry, and keep the writers apart',
      say: 'The abort protects the data, so I’d retry the whole transaction after a random wait, and make conflicts rare by giving each writer its own rows or partition.',
      detail:
        'The store checks for conflicts at commit, so no lock order helps. I’d keep each transaction short, and let it read only the rows or the partition that it changes. After an abort, I retry from the first read, with a random wait and a limit on the attempts.',
      because: 'An abort rolls everything back, so a retry is safe. Writers that touch different data do not conflict.',
      watch:
        'Do not call other services before the commit, or a retry will call them twice. Alert when the retries run out.',
      verdicts: {
        harm: { deadlock: yes('The data stays right, so you only need fewer aborts and a retry.') },
        cause: { commit: yes('The store already detects the conflict.') },
      },
      alternatives: [{ id: 'queue', when: 'Use this if the writers need the same data and the work can wait.' }],
    },
  ],
  alternatives: [
    {
      id: 'advisory-lock',
      when: 'Use this if too many transactions are aborted. Start each transaction by acquiring an advisory lock, for example one per team.',
    },
  ],
  lesson: 'isolation',
  cites: ['pg-locking', 'adhoc-txn'],
};

const sessionLock: Pick<Candidate, 'title' | 'say' | 'detail' | 'watch'> = {
  title: 'A session advisory lock, on the connection that does the work',
  say: 'I’d take a session advisory lock and run the migration on that same connection, so the other instances wait and then skip the steps that are recorded as done.',
  detail:
    'Where I can, I run the migration once, as a release step before the instances start. Either way, I’d take a session advisory lock and run it on that same connection, bypassing the pooler. If the session ends, both the lock and the work end. I record each finished step under a unique key. The other instances wait for the lock, read that record and skip the step.',
  watch:
    'A session lock does not work behind a pooler in transaction mode. There, use PostgreSQL’s `pg_advisory_xact_lock` and do the work in that transaction. If a step uses `CREATE INDEX CONCURRENTLY`, the other instances must poll with `pg_try_advisory_lock`, because a waiting query deadlocks with it. Never reconnect and carry on without taking the lock again. A host that disappears can keep the lock for hours, so shorten the keepalive timeout.',
};

export const advisoryLock: Candidate = {
  id: 'advisory-lock',
  title: 'An advisory lock in your existing database',
  name: 'Advisory lock',
  say: 'There’s no row to lock, so I’d take an advisory lock in the transaction that does the work, and record the finished work under a unique key.',
  detail:
    'There’s no row to lock, but we already have a database, so I’d use an advisory lock. Where possible I tie it to the transaction. It’s then released when the transaction or the connection ends. MySQL’s GET_LOCK outlasts the commit, so there I release it myself. The next client would then repeat the work, so I also record finished work under a unique key.',
  because:
    'An advisory lock locks a key that you choose, so it can represent a migration or a tenant. You need no new service. If the process crashes, its connection closes and the database releases the lock.',
  watch:
    'In PostgreSQL, prefer `pg_advisory_xact_lock`, which ends with the transaction. A session lock does not work behind a connection pooler in transaction mode. Also, a host that disappears without closing its connection can keep the lock for hours.',
  cost: 'It depends on one connection, and it only blocks code that uses the same lock.',
  verdicts: {
    conflict: alreadyRefused,
    harm: { nothing: harmless, waste: yes('It makes duplicate work rare without adding a service.') },
    guarded: {
      rows: yes('You can name the lock after the owner of the rows, such as a tenant.'),
      external: yes('You can name the lock after the external task, which is enough to avoid most duplicates.'),
      file: yes('You can name the lock after the file, which is enough to avoid most duplicate rewrites.'),
      role: worse(
        'The leader would need the same connection for as long as it leads, and a connection pooler may not allow that.',
      ),
      job: notARow.job,
      counter: notARow.counter,
      otherwise: worse('It ties up a connection, and the work continues if that connection drops.'),
    },
    scope: {
      one: yes('If you tie the lock to the transaction, it is held until the data is committed.'),
      outside: no('If the connection drops, the lock is released while the external steps keep running.'),
    },
    regions: {
      one: yes('One primary server manages all the locks.'),
      global: no('The lock exists on one primary server, but you write in several regions.'),
      many: no('The lock exists only in the primary’s region.'),
    },
    hold: {
      moment: yes('It is held for one transaction.'),
      think: no('It would tie up a connection while the user decides.'),
      work: worse('It would tie up a connection for the whole job, and the job continues if that connection drops.'),
    },
    row: {
      one: worse('A row lock is safer, because it also blocks updates from code that forgets to acquire the lock.'),
      several: worse('It works, but it makes transactions wait even when they do not conflict.'),
      none: yes('It needs no row, only a name.'),
      overlap: worse('It makes bookings wait even when their times do not overlap.'),
    },
    key: { yes: worse('It handles concurrent calls, but only the idempotency key stops a later retry.') },
    effects: { real: no('If the connection drops, the lock is released while the run keeps making changes.') },
    wait: {
      otherwise: no('The lock is lost if the connection drops, and it cannot take back a call that was already sent.'),
    },
    ...byFencing(
      no('It provides no fencing token for the resource to check.'),
      no('It provides no fencing token, and the resource could not check one anyway.'),
    ),
    run: {
      sql: yes('You already run it.'),
      spanner: no('Advisory locks depend on a single primary server. Use a lease row instead.'),
      otherwise: no('It needs PostgreSQL or MySQL, which you did not choose.'),
    },
    crowd: hotRow,
  },
  cases: [
    {
      when: { harm: ['waste'] },
      say: 'A second run only wastes work, so I’d take an advisory lock in the database we already have, and then check whether the work is already done.',
      detail: `A second run only wastes work, so I’d use an advisory lock in our database just to save that work. ${checkAgain} I release it afterwards, but a paused client can lose it earlier, along with its connection. I save any result with a conditional write, so a late one can’t replace a newer one.`,
    },
    {
      when: { harm: ['deploy'] },
      ...sessionLock,
      verdicts: {
        guarded: {},
        harm: { deploy: yes('The second run waits, and then finds the steps done.') },
        change: {
          schema: yes('The lock and the work share one connection.'),
          servers: no('If the connection drops, the lock is released while the run keeps making changes.'),
        },
      },
      alternatives: [{ id: 'lock-object', when: 'Use this if you cannot keep one connection for the whole run.' }],
    },
    {
      when: { hold: ['work'], row: ['none'] },
      ...sessionLock,
      verdicts: {
        guarded: { rows: yes('The lock is in the database that you are changing.') },
        scope: { one: yes('The lock and the work share one connection.') },
        hold: { work: yes('A session lock lasts across many transactions, with no TTL to guess.') },
      },
    },
  ],
  alternatives: [
    {
      id: 'lease-row',
      when: 'Use this if the work outlasts a connection, or if your connection pooler runs in transaction mode.',
    },
  ],
  lesson: 'sql-locks',
  cites: ['pg-locking', 'pgbouncer', 'pg-conn'],
};

const noPeriods = worse('You only need it if the rule is about overlapping ranges.');

export const exclusionConstraint: Candidate = {
  id: 'exclusion-constraint',
  title: 'An exclusion constraint on the item and its time range',
  name: 'Exclusion constraint',
  say: 'I’d let the database refuse an overlapping booking, with an exclusion constraint in PostgreSQL, or in MySQL by locking the room’s own row at read committed before I check and insert.',
  detail:
    'In PostgreSQL, I’d add an exclusion constraint: no two bookings may have the same item and overlapping time ranges. The database refuses the second insert, and I show that as “already booked”, unless a retry has found the user’s own booking. In MySQL, or if no constraint can express the rule, I lock the row of the room or person with FOR UPDATE, then check for an overlap and insert. That needs read committed, or an earlier read’s snapshot can hide the other booking.',
  because:
    'Searching for an overlap and then inserting is a race. The constraint does both in one step, for every code path that writes to the table.',
  watch:
    'Write `EXCLUDE USING gist (room WITH =, during WITH &&)`, which needs the `btree_gist` extension. Use ranges that exclude their end, so that one booking can start when another ends. For whole nights, a unique key on room and night is enough.',
  cost: 'It needs PostgreSQL and a rule about overlapping ranges.',
  verdicts: {
    conflict: { no: yes('Nothing refuses the second booking yet, but a constraint would.'), otherwise: noPeriods },
    harm: { wrong: yes('The database never stores a double booking.'), otherwise: noPeriods },
    guarded: {
      rows: yes('Each booking is a row with a time range.'),
      otherwise: no('It only compares rows in one table.'),
    },
    scope: { outside: no('The constraint does not cover the steps outside the database.') },
    hold: {
      moment: yes('A booking is one insert.'),
      otherwise: worse('On its own, it never frees an abandoned booking.'),
    },
    regions: {
      one: yes('One primary server checks all bookings.'),
      otherwise: no('It only works on one PostgreSQL primary.'),
    },
    row: { overlap: yes('The constraint expresses exactly this rule.'), otherwise: noPeriods },
  },
  alternatives: [
    {
      id: 'serializable',
      when: 'Use this if your database has no exclusion constraints. Search and insert in one transaction, and retry after an abort.',
    },
  ],
  lesson: 'isolation',
  cites: ['pg-range', 'pg-18'],
};
