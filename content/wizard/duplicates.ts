// Candidates that let a duplicate happen, or recognise it by a unique key.
import { type Candidate, no, worse, yes } from '#lib/wizard/tree.ts';
import { harmless, staleForm } from './against-locks.ts';

export const doNothing: Candidate = {
  id: 'do-nothing',
  title: 'No lock: let duplicates happen',
  name: 'Do nothing',
  say: 'A duplicate is cheap and harmless here, so I’d use no lock and just keep the work safe to repeat.',
  detail:
    'A duplicate is cheap and harmless here, so I wouldn’t use a lock. I’d just make sure the work is safe to repeat.',
  because:
    'A lock adds a service that can go down, a timeout that can be wrong and a release that can fail. If a second run does no harm, you take those risks for no benefit.',
  watch:
    'Explain why a duplicate is harmless, for example because the second run writes the same result. If that changes, you need a different design.',
  cost: 'It only suits work that is safe to run twice.',
  verdicts: {
    harm: {
      nothing: yes('Running both requests costs almost nothing, so there is nothing to protect.'),
      waste: no('Duplicates waste work, so you should make them rare.'),
      wrong: no('Duplicates would corrupt your data.'),
    },
    guarded: {
      counter: no('Requests that read the count and write it back would overwrite each other.'),
    },
    entry: {
      hot: worse('One extra rebuild is harmless, but thousands at once can take the database down.'),
      stale: no('Users would keep seeing the old value.'),
      token: no('A second refresh would break the first token.'),
    },
  },
  cases: [
    {
      when: { guarded: ['job'] },
      say: 'A second run is cheap and harmless, so I’d use no lock and just keep the job safe to repeat.',
      detail:
        'A second run is cheap and harmless, so I wouldn’t use a lock. I’d keep the job safe to repeat. On Kubernetes, I’d move the schedule into one CronJob with concurrencyPolicy: Forbid.',
    },
  ],
  alternatives: [
    {
      id: 'redis',
      when: 'Use this if duplicates become expensive but still do no harm. A best-effort lock makes them rare.',
    },
  ],
  lesson: 'trade-offs',
  cites: ['kleppmann'],
};

export const uniqueConstraint: Candidate = {
  id: 'unique-constraint',
  title: 'No lock: a unique constraint',
  name: 'Unique constraint',
  say: 'I’d add a unique constraint and just insert, because the database then refuses the second record, whichever server sends it.',
  detail:
    'I’d add a unique constraint on the value that may exist only once. The database then refuses the second insert, and I show that error to the user as “already taken”, unless a retry has found the user’s own row. For get-or-create, I catch the error, roll back and read the existing row. If my code picked the value, it picks another and retries. For “one active per user”, a partial index covers only active rows. In MySQL, I index an expression that is NULL for the others.',
  because:
    'A unique index allows at most one row per key. It applies to every code path and every service that writes to the table.',
  watch:
    'Enforce the rule in the database. If the application checks first and inserts afterwards, two requests can both find nothing and both insert. Only the request whose insert succeeded may send the e-mail or grant the reward. Normalise names first, so that “Ann” and “ann” are one key. Periods that must not overlap need PostgreSQL’s exclusion constraint instead.',
  cost: 'It only enforces rules of the form “at most one per key”.',
  verdicts: {
    conflict: {
      condition: worse(
        'The row already exists, so a conditional update is simpler than a second table with a unique key.',
      ),
      unique: yes('A unique constraint enforces exactly this rule.'),
      number: worse('It refuses a duplicate number, but the loser has to retry with a new one.'),
      repeat: worse('The key refuses a retry, but the caller also needs the original result.'),
      edit: staleForm,
      no: worse('Your work has several steps. If one unique key expresses the rule after all, use that.'),
    },
    harm: {
      nothing: harmless,
      waste: worse('A unique key refuses the result only after the work has been done twice.'),
    },
    guarded: {
      rows: yes('The database checks the key in the same step as the insert.'),
      external: no('A key in your database cannot tell you whether the external call succeeded.'),
      file: no('File systems and object stores have no unique constraints. The equivalent is create-if-absent.'),
      role: no('A unique key never expires, so a crashed instance would stay the leader.'),
      job: worse('This is the right idea. For a job, use its name and scheduled time as the key.'),
      counter: no('A counter has no duplicate row to refuse.'),
      otherwise: worse('A unique key refuses a second row, but not the work that comes before the insert.'),
    },
    row: {
      several: worse('The rule spans many rows, so no single key expresses it.'),
    },
    scope: {
      outside: no('The constraint does not cover the steps outside the database.'),
    },
    hold: {
      moment: yes('The work ends with the insert, so there is nothing to hold.'),
      otherwise: worse('A unique key never expires, so an abandoned claim would stay forever.'),
    },
    regions: {
      many: no('If each region checks its own index, both inserts succeed. Give the key a home region first.'),
      otherwise: yes('Every insert is checked against the same index.'),
    },
  },
  cases: [
    {
      when: { harm: ['twin'] },
      title: 'No lock: a unique key for each waiting job',
      say: 'I’d give each waiting job a unique key made of its type and subject, so the queue refuses a second copy until the first one starts.',
      detail:
        'I’d give the job a key made of its type and its subject, and let the queue refuse a second waiting job with that key. In a jobs table, that’s a unique index on a column that holds the key only while the job waits, and is NULL afterwards. The key is freed when the job starts, so a change during the run queues one more.',
      because: 'Looking for an equal job and then adding one is a race. A unique key does both in one step.',
      watch:
        'Let the job read the current data instead of carrying it. The next job can start while the last still runs, and a job can be delivered twice, so keep it safe to repeat.',
      verdicts: { guarded: {}, harm: { twin: yes('The second insert finds the key taken.') } },
      alternatives: [{ id: 'queue', when: 'Add this if two jobs for one subject must never run at the same time.' }],
    },
    {
      when: { cause: ['gap'] },
      title: 'Remove the lock: insert, and let a unique key decide',
      say: 'In MySQL, FOR UPDATE on a missing row locks a gap that blocks the other insert, so I’d remove that read, insert under a unique key, and handle the duplicate.',
      detail:
        'At repeatable read, MySQL’s default, a locking read that finds no row locks the gap in the index. Two transactions can both hold that lock, even for different keys, and then each insert waits for the other. So I’d drop the locking read and use INSERT … ON DUPLICATE KEY UPDATE on a unique key. I still retry a transaction that the database aborts.',
      because:
        'The gap lock blocks inserts, but it does not make the two readers take turns. A unique key refuses the second row without that read.',
      watch:
        'An `UPDATE` or `DELETE` that matches no row locks the gap too. Read committed turns these gap locks off, but you still need the unique key. Inserts of the same key can still deadlock, so keep the retry.',
      verdicts: {
        harm: { deadlock: yes('Without the locking read, the two inserts no longer wait for each other’s gap lock.') },
        cause: { gap: yes('A unique key needs no existing row to lock.') },
      },
      alternatives: [{ id: 'queue', when: 'Use this if no unique key can express the rule, and the work can wait.' }],
      lesson: 'sql',
      cites: ['mysql-locks-set', 'mysql-isolation'],
    },
    {
      when: { regions: ['global'] },
      say: 'I’d add a unique constraint in the database that commits across regions, so it refuses the second record from any region, and accept a cross-region round trip for each insert.',
    },
    {
      when: { commit: ['one'] },
      say: 'I’d send every insert to the one region that writes, where a unique constraint refuses the second record, and accept a cross-region round trip for distant users.',
    },
  ],
  alternatives: [
    {
      id: 'conditional-update',
      when: 'Use this if the rows already exist, for example one for each seat.',
    },
  ],
  lesson: 'seat-14a',
  cites: ['pg-locking', 'acidrain', 'adhoc-txn'],
};

export const uniqueRun: Candidate = {
  id: 'unique-run',
  title: 'No lock: one record for each job and scheduled time',
  name: 'Unique run record',
  say: 'I’d let every instance try to insert a row with the job name and scheduled time as its unique key, so only one runs it, and keep each step safe to retry after a crash.',
  detail:
    'I’d have each instance try to insert a row with the job name and scheduled time as a unique key. Only one insert succeeds, and that instance runs the job. It might crash halfway and be run again, so I also claim each item, such as each e-mail, with its own unique row before I act on it. A second run then skips those items.',
  because:
    'A lock only stops runs from overlapping, while a record shows that a run has already happened. Even with a perfect lock, a short job can finish on one host and then run again on a host whose clock is behind.',
  watch:
    'Record the start and end of each run, so that you can find runs that crashed. A crash can leave one item claimed but unconfirmed. Retry it with an idempotency key, or decide which is worse: skipping it or doing it twice. If a run can outlast its interval, also hold a lease that it renews.',
  cost: 'You have to store a row for every run.',
  verdicts: {
    harm: {
      waste: yes('One insert is cheaper than the work it saves.'),
      wrong: yes('Unlike a lock, the record is still there after the job has finished.'),
    },
    guarded: {
      rows: no('There is no scheduled time to use as the key.'),
      external: no('There is no scheduled time to use as the key. The equivalent here is an idempotency key.'),
      file: no('There is no scheduled time to use as the key.'),
      role: no('Leading is ongoing work, not a scheduled run.'),
      job: yes('All instances know the scheduled time, so they use the same key without coordinating.'),
      counter: no('There is no run to record.'),
      otherwise: no('There is no scheduled time to use as the key.'),
    },
    run: {
      kubernetes: worse('A CronJob almost always starts the job once, which is enough if a duplicate is harmless.'),
      redis: worse(
        'You already run Redis. A key that includes the scheduled time is enough if a duplicate is harmless.',
      ),
      sql: yes('You can add the table to your existing database.'),
      etcd: yes('You can store the record with a transaction that creates the key only if it is absent.'),
      zookeeper: yes('You can store the record as a node named after the scheduled time.'),
      spanner: yes('The primary key keeps the record unique across all regions.'),
      other: yes('Any store with a unique key will do.'),
      dynamodb: yes('You can store the record with a write that succeeds only if the key is absent.'),
    },
  },
  cases: [
    {
      when: { action: ['cron'] },
      say: 'I’d have every region try to insert the job name and scheduled UTC time under a unique key in one home region’s database, so only one runs it, and keep each step safe to retry.',
    },
  ],
  alternatives: [
    {
      id: 'queue',
      when: 'Use this if runs are long and can start late. Queue each run once, and let one consumer process it.',
    },
  ],
  lesson: 'use-cases',
  cites: ['sre-cron', 'k8s-cronjob'],
};

const messageOnce =
  'A message can be delivered twice, so I’d insert its id under a unique constraint, in the same transaction as its database changes, and acknowledge it after the commit.';

export const idempotencyKey: Candidate = {
  id: 'idempotency-key',
  title: 'No lock: an idempotency key and conditional updates',
  name: 'Idempotency key',
  say: 'I’d give each operation one idempotency key, store it under a unique constraint and send it with every attempt, so the service acts once and a retry gets the first result.',
  detail:
    'I’d create one idempotency key per operation, store it under a unique constraint, and send it to the provider. The key comes from what may happen only once, such as this checkout or this refund, so two clicks or two workers get the same one. Every state change is a conditional update. A retry then gets the original result instead of charging again.',
  because:
    'The main risk is a retry after a lost reply. A lock does not help, because it is free again by the time the retry arrives. An idempotency key tells the receiver that both attempts are the same request.',
  watch:
    'Reuse the key for every retry. Stripe may forget it after 24 hours, so save the result yourself. Look it up on the primary: a lagging replica may not have the first result yet, so the retry would charge again. Check any unknown results against the provider’s records. A key does not stop two different requests from spending one balance, so reserve the amount first, with a conditional update.',
  cost: 'Every request needs a key and a stored result.',
  verdicts: {
    conflict: {
      repeat: yes('The database recognises a retry by its id and returns the original result.'),
      edit: staleForm,
      otherwise: worse('Competing requests have different idempotency keys, so both would pass.'),
    },
    key: {
      yes: yes('The service recognises a retry by its key and returns the original result.'),
      no: worse('The service does not recognise retries. If it ever supports a key, send one.'),
    },
    count: {
      events: yes('The stored id shows that an event has already been counted.'),
      otherwise: worse('It recognises a retry, but different requests would still race for the count.'),
    },
    guarded: {
      rows: yes('You can commit the key, the result and the data in one transaction.'),
      external: yes('A lock cannot undo a call, but the service will not act twice for the same key.'),
      file: worse('The object’s own name or version can serve as the key.'),
      role: no('A role is not a request that can be repeated.'),
      job: worse('This is the right idea. For a job, use the scheduled time as the key.'),
      counter: yes('You can store the event id and update the count in one transaction.'),
      task: yes('The job’s id stays the same on every delivery.'),
      otherwise: worse('It recognises a retry, but it does not coordinate different clients.'),
    },
    harm: {
      nothing: harmless,
      waste: worse('You would store a result for every request, although the work is safe to repeat.'),
    },
    hold: {
      moment: yes('The work fits in the transaction that records its id.'),
      otherwise: worse('A key does not hand the work to another client when its holder disappears.'),
    },
  },
  cases: [
    {
      when: { guarded: ['rows', 'counter', 'task'] },
      title: 'No lock: record the id together with the change',
      say: 'I’d insert the request’s id under a unique constraint, in the same transaction as its database changes, so a repeat changes nothing and gets the first result.',
      detail:
        'I’d insert the event or request id under a unique constraint, in the same transaction as its effect. If the id is already there, I change nothing and answer 200 with the original result, so the sender stops retrying.',
      because:
        'A repeat can arrive hours later, when any lock is free again. The stored id is still there. It commits with the change, so a crash cannot leave one without the other.',
      watch:
        'If two routes report the same thing, such as a webhook and a redirect, use the id that they share, or change the status with a conditional update. Acknowledge only after the commit, and keep the ids for longer than the sender retries. Events can also arrive out of order, so check the state before you change it. Pass the id on as an idempotency key if you call another service. With a primary in each region, always send the same id to the same region.',
      alternatives: [
        {
          id: 'queue',
          when: 'Add this if events for one key must be handled in order. The consumer still records the ids.',
        },
      ],
    },
    {
      when: { guarded: ['task'] },
      say: messageOnce,
      detail:
        'A work queue already hands each job to one worker, so I need no lock for that. But a job, message or webhook can be delivered again. So I’d insert its id under a unique constraint, in the same transaction as its effect, and acknowledge after the commit. With a jobs table, I’d pick rows with FOR UPDATE SKIP LOCKED. If different jobs change the same row, each uses a conditional update or locks that row. An e-mail or a charge can’t join that transaction. For those, I pass the id on as an idempotency key, or I commit a claim first and check what happened before I retry.',
      verdicts: {
        harm: { waste: yes('One insert is cheaper than repeating the job.') },
      },
    },
    { when: { work: ['message'], rerun: ['rows'] }, say: messageOnce },
    {
      when: { risk: ['charge'] },
      say: 'I’d give each payment one idempotency key, store it under a unique constraint and send it to the provider, so a retry gets the first result instead of charging again.',
    },
    {
      when: { rerun: ['key'] },
      title: 'No lock: send an idempotency key',
      say: 'I’d derive one idempotency key from the request and send it with every attempt, so the service acts once and a repeat gets the first result.',
      detail:
        'I’d derive the key from what may happen only once, such as this order’s shipment, so two workers compute the same key. I send it with every attempt and save the result. If a reply is lost, I retry with the same key.',
      watch:
        'Never create a new key for a retry. A service keeps its keys for a limited time, so save the result yourself, and look there first.',
    },
    {
      when: { work: ['message'], rerun: ['key'] },
      say: 'A message can be delivered twice, so I’d send its id to the service as the idempotency key, and acknowledge the message only after the call has succeeded.',
    },
  ],
  alternatives: [
    {
      id: 'state-machine',
      when: 'Use this if the other service does not support idempotency keys. Claim the work in your own database, and check what happened before you retry.',
    },
    {
      id: 'atomic-counter',
      when: 'Use this if you can accept occasionally counting an event twice.',
    },
  ],
  lesson: 'idempotency',
  cites: ['stripe', 'airbnb', 'twilio'],
};
