// Candidates in which the write itself carries the condition: no lock, no lease, no token. A check in the resource also
// works when a timeout fails.
import { type Candidate, no, worse, yes } from '#lib/wizard/tree.ts';
import { harmless } from './against-locks.ts';

export const conditionalUpdate: Candidate = {
  id: 'conditional-update',
  title: 'No lock: one conditional update',
  name: 'Conditional update',
  say: 'I’d use one conditional update that takes the item only if it’s still available, and check the row count, because the database then refuses the second client without any lock service.',
  detail:
    'I’d put the condition in the write itself: for example, update only where the item is still free or the balance is high enough. Then I check the row count. If one row changed, I won. If none did, I read the row in a new transaction, because a retry may find my own earlier write. Otherwise another request got there first. Only the winner goes on: its other writes share the transaction, and a refund or an e-mail follows the commit, with an idempotency key.',
  because:
    'The database checks and updates the row in one atomic step. A second request cannot slip in between the read and the write, and there is no lease that could expire under a paused client.',
  watch:
    'The condition must be in the write itself, because an earlier read can be out of date. Save your request’s id in the row. If a retry changes no rows, that id tells you whether your first attempt succeeded. For “once per user”, also insert a row with a unique key on user and item. If any free row will do, pick it with `FOR UPDATE SKIP LOCKED`.',
  cost: 'It needs an existing row and a rule that fits in one condition.',
  verdicts: {
    conflict: {
      condition: yes('One condition is enough, and the database checks it as part of the write.'),
      unique: worse('There is no row to update yet. A unique key can refuse the second insert.'),
      repeat: worse('A condition stops a competing request, but it does not return the original result to a retry.'),
      edit: worse('This is the right idea. For a form, the condition is the version that the user opened.'),
      no: worse(
        'Your work has several steps. If it fits in one condition after all, prefer that to any lock on this page.',
      ),
    },
    harm: { nothing: harmless, waste: worse('A condition refuses the write only after the work has been done twice.') },
    guarded: {
      rows: yes('The database can check a row and update it in one step.'),
      external: no('The data is not in your database.'),
      file: no('A file has no `WHERE` clause. The equivalent is a conditional put.'),
      role: worse(
        'A condition protects one write. A leader needs a lease that covers many writes and expires after a crash.',
      ),
      job: worse('It works with a last-run column, but one row per run also gives you a history.'),
      counter: worse('A counter only needs an atomic increment.'),
      otherwise: worse('A condition protects one write to a row, not the work that comes before it.'),
    },
    crowd: {
      few: yes('Few clients compete for each row, so conflicts are rare and waits are short.'),
      flood: worse('It is still correct, but all requests have to wait their turn for one row.'),
      group: yes('One transaction changes all the rows or none.'),
      single: worse('It is still correct, but thousands of connections would wait for one row.'),
    },
    scope: {
      outside: no('A condition in the database does not protect the steps outside it.'),
    },
    regions: {
      many: no('If each region checks its own copy, both updates succeed. Give the row a home region first.'),
      otherwise: yes('Every write is checked against the latest value.'),
    },
    hold: {
      moment: yes('The work ends with the write, so there is nothing to hold.'),
      think: worse('Without an expiry time, a user who leaves keeps the item forever.'),
      work: no('If the worker dies, the row stays claimed forever.'),
    },
  },
  cases: [
    {
      when: { crowd: ['group'] },
      title: 'No lock: one conditional update, all rows or none',
      say: 'I’d update all the rows in one transaction, each only if it’s still available, and roll back if the row count is too low, so a client gets all of them or none.',
      detail:
        'I’d update all the rows in one transaction, each only if it still meets the condition. Then I check the row count. If I need ten rows and only nine changed, I roll back.',
      because:
        'Each condition protects one row. The row count and the rollback make sure that a request never keeps half a group.',
      watch:
        'Overlapping groups can deadlock, and an `UPDATE` promises no order. Lock the rows first with `SELECT … ORDER BY id FOR UPDATE`, and retry after an abort. If any free rows will do, pick them with `SKIP LOCKED`.',
      alternatives: [
        { id: 'queue', when: 'Use this if groups often overlap. For example, give each pool of players one matcher.' },
      ],
    },
    {
      when: { conflict: ['lost'] },
      title: 'No lock: let the database make the change',
      say: 'I’d let the database make the change in one statement, such as SET total = total + :n, so there’s no gap between my read and my write.',
      detail:
        'I’d make the change in one statement, such as SET total = total + :n, with any limit in its WHERE clause, and write only the fields that I change. If the new value has to be computed in code, I lock the row with FOR UPDATE before I read anything, or write only if its version is unchanged and otherwise start again in a new transaction. In Redis, a Lua script or WATCH makes the same check, and in MongoDB the update’s filter does. If the code also calls other services, as a workflow step does, I run one step at a time for each key, with an advisory lock or a queue.',
      because:
        'The update is lost between your read and your write. A statement that works on the current value has no such gap.',
      watch:
        'A plain transaction does not help at read committed, and an ORM’s save may write every column back. A retry adds twice, so record the request’s id if that matters. All writes to the row must go to one primary. A version check refuses the loser only after its calls to other services, so make those safe to repeat.',
      verdicts: { conflict: { lost: yes('The database applies each change to the latest value.') } },
    },
    {
      when: { entry: ['lost'] },
      title: 'No lock: change one field, in one atomic step',
      say: 'I’d change only my own field, with one atomic command such as HSET or HINCRBY, instead of reading the whole value and writing it back.',
      detail:
        'I wouldn’t read the whole value and write it back. In Redis, I’d keep it as a hash and change only my field, with HSET or HINCRBY. If the change depends on what’s there, I use a Lua script, or WATCH and retry.',
      because:
        'The update is lost between your read and your write. One command or script has no such gap, and it needs no lock that could expire.',
      watch:
        'Do not save a value that the request did not change. A late write can bring back a deleted session, so check in the script that it still exists. A failover can lose the latest writes, so keep money in a database.',
      verdicts: { guarded: {}, entry: { lost: yes('The store applies each change to the latest value.') } },
      alternatives: [
        {
          id: 'versioned-entry',
          when: 'Use this if the value must be replaced as a whole. Write only if the version is the one you read, and otherwise read again.',
        },
      ],
    },
    {
      when: { entry: ['issued'] },
      title: 'No lock: rotate the token once, and repeat the answer',
      say: 'I’d rotate the token with one conditional update and store its successor, so a repeat within a short grace period gets the same new token.',
      detail:
        'I’d rotate with one conditional update that marks the old token as used and stores its successor. For a short grace period, a second request with the old token gets that same successor. After that, reuse revokes the session.',
      because:
        'The condition lets one request win. A lock would not help the other, which can arrive after the lock is free again.',
      watch: 'A stolen token also works during the grace period, so keep it short, and encrypt the stored reply.',
      verdicts: { guarded: {}, entry: { issued: yes('Each token gets one successor, however often it is sent.') } },
      alternatives: [
        { id: 'shared-refresh', when: 'Add this in the clients that you control, so that they refresh once.' },
      ],
    },
    {
      when: { harm: ['swept'] },
      title: 'No lock: mark the file, wait, and check again before deleting',
      say: 'I’d keep a row for each file, and delete the file only after a grace period and a conditional update that finds it still unused.',
      detail:
        'I’d keep a row for each file, and let the clean-up skip files that were written or used within a grace period. It moves the row to DELETING with a conditional update, only if it’s still unused, and then deletes the file. A writer registers its use on that same row first, only if it isn’t DELETING. So only one of them succeeds.',
      because: 'The list of unused files is out of date as soon as it is made. The row decides at the last moment.',
      watch:
        'Make the grace period longer than the slowest upload or reader. Without a database, that period is your only protection. Store a new upload under a new name, so that a late delete cannot hit it.',
      verdicts: { guarded: {}, harm: { swept: yes('The writer and the clean-up compete for one row.') } },
      alternatives: [
        { id: 'local-lock', when: 'Use this on one machine. Writers share the lock, and the clean-up takes it alone.' },
      ],
    },
    {
      when: { count: ['balance'] },
      title: 'No lock: a conditional update on the balance',
      say: 'This number is worth money, so I’d spend it with one conditional update that checks the limit, in the same transaction as a ledger entry with a unique request id.',
      detail:
        'This number is worth money, so I’d keep it in the database: UPDATE … SET used = used + :n WHERE used + :n <= quota. The same transaction first adds a ledger entry with a unique request id, so a retry finds that entry and gets the first result. If the entry is new and no row changed, I roll back and refuse.',
      because:
        'The database checks the limit and records the spending in one durable step. A Redis counter can lose its latest increments in a failover.',
      watch:
        'Never let a balance expire like a rate-limit key. Replicate it synchronously if it must survive a failover. If you only know the cost afterwards, reserve an estimate and settle the difference.',
      verdicts: {
        guarded: { counter: yes('One row holds the amount and its limit.') },
        count: { balance: yes('A balance needs durable storage and a record of each change.') },
      },
      alternatives: [
        {
          id: 'escrow',
          when: 'Use this if one budget is charged thousands of times a second. Each server spends from its own share.',
        },
      ],
    },
    {
      when: { regions: ['global'], crowd: ['few'] },
      say: 'I’d take the item with one conditional update in the database that commits across regions, so only one region’s buyer gets it, and accept a cross-region round trip for each commit.',
    },
    {
      when: { commit: ['one'], crowd: ['few'] },
      say: 'I’d send every write to the one region that writes and take the item there with one conditional update, because a replica in another region may still show it as free.',
    },
  ],
  alternatives: [
    {
      id: 'select-for-update',
      when: 'Use this if the logic between the read and the write does not fit in one statement.',
    },
  ],
  lesson: 'seat-14a',
  cites: ['mysql-wl8919', 'acidrain'],
};

export const versionColumn: Candidate = {
  id: 'version-column',
  title: 'A version column, checked when the user saves',
  name: 'Version column',
  say: 'I’d use optimistic locking: the form carries the version it loaded, and the save succeeds only if that version still matches, so the second editor sees a conflict instead of erasing the first.',
  detail:
    'I wouldn’t hold a database lock while a person edits. The form carries the version it loaded. Saving is one update that increments the version, only where it still matches. If no row changed, I show the user the newer version and let them merge. If a second person must not even start, I also store the editor in the row, with an expiry time that their open page renews.',
  because:
    'The read and the write are minutes apart, in different requests, so no transaction covers both. The version shows whether another person saved in between. This is called optimistic locking.',
  watch:
    'Compare with the version from the form, not with one that you read while saving. Every writer must increment it. Do not retry automatically, because that would erase the other edit. Keep the user’s text when you show the conflict. If a save is sent again after a lost reply, the newer version may be the user’s own.',
  cost: 'The second editor has to merge or redo the change.',
  verdicts: {
    guarded: {
      rows: yes('The version is one more column in the row.'),
      file: no('A file has no columns. The equivalent is a conditional put.'),
      otherwise: no('It only protects a row that is read now and saved later.'),
    },
    harm: {
      wrong: yes('The database refuses an outdated save, so no edit is lost unnoticed.'),
      otherwise: worse('No update is lost here, so there is no version to check.'),
    },
    conflict: {
      edit: yes('Nothing has to be held, and an abandoned form blocks no other editor.'),
      lost: worse('It works, but the loser has to read again and retry.'),
      unique: no('There is no row yet whose version you could check.'),
      repeat: worse('It reports a retry as a conflict instead of returning the original result.'),
      otherwise: worse('It only protects one row, and any change to that row makes the other clients start again.'),
    },
    regions: {
      many: no('If each region checks its own copy, both saves succeed. Give the row a home region first.'),
      otherwise: yes('Every save is checked against the latest version.'),
    },
  },
  alternatives: [
    {
      id: 'reservation',
      when: 'Add this if conflicts are frequent and hard to merge. Show who is editing, and keep the version check.',
    },
  ],
  lesson: 'sql',
  cites: ['pg-isolation', 'adhoc-txn'],
};

export const conditionalPut: Candidate = {
  id: 'conditional-put',
  title: 'No lock: a conditional put',
  name: 'Conditional put (ETag)',
  say: 'I’d read the object with its ETag and write it back with If-Match, so the store refuses a writer that read an old version, however long it was paused.',
  detail:
    'I’d read the object with its ETag and write it back with If-Match. For a new object I’d use If-None-Match. If I get a 412, I read it again and retry, unless an earlier attempt of mine already made the change. If several objects must change together, I upload them under new names and switch one manifest this way. If their names are fixed, I run one writer at a time, for example in a CI concurrency group.',
  because:
    'The store checks the version and replaces the object in one step. If the object has changed, the store refuses the write, however long the writer was paused.',
  watch:
    'An ETag tells you whether two versions differ, but not which is newer. Writing the same content again can bring back an old ETag. Include a version number or a random id in the content, so that every version is different.',
  cost: 'It only protects one object at a time.',
  verdicts: {
    harm: { nothing: harmless, waste: worse('It refuses the write only after the work has been done twice.') },
    store: {
      object: yes('With `If-Match`, the store only replaces the version that you read.'),
      fresh: yes('`If-None-Match: *` creates the object only if it does not exist.'),
      service: worse('Your service would need ETags. If each change is a single write, add them instead of a lease.'),
      share: no('A plain share cannot compare versions. If you can move the file to an object store, do that.'),
    },
    guarded: {
      rows: no('ETags are for objects. For rows, use a conditional update.'),
      external: no('A charge or an e-mail has no version to compare. Use an idempotency key.'),
      file: yes('A file can be replaced as a whole, in one write.'),
      role: no('It protects one write, but a leader needs a lease that covers many.'),
      job: worse('One object per run would work, but rows are easier to query.'),
      counter: worse('Every increment would read and rewrite the whole object.'),
      input: no('The workers only read the file, so there is no write to refuse.'),
      otherwise: no('It only protects an object in a store.'),
    },
    effects: {
      none: yes('A refused writer only loses its own work.'),
      real: no('On its own, it refuses the second run too late. Both runs have already changed real resources.'),
    },
  },
  cases: [
    {
      when: { harm: ['overwrite'] },
      verdicts: {
        guarded: {},
        harm: { overwrite: worse('It is enough by itself, but many services check no version.') },
      },
    },
    {
      when: { store: ['fresh'] },
      say: 'I’d give the result a fixed name and create it only if it’s absent, so the store refuses the second writer.',
      detail:
        'I’d give the result a fixed name and create it only if it’s absent. In S3 that’s If-None-Match, and on a file system it’s an exclusive create. If the name is taken, another attempt got there first.',
      because: 'The store checks the name and creates the file in one step, so only one writer succeeds.',
      watch:
        'On a file system, a crash can leave half a file. Write a temporary file first, then hard-link it to the final name, which fails if that name exists.',
    },
  ],
  alternatives: [
    {
      id: 'redis',
      when: 'Add this if conflicts are frequent and each attempt is expensive. The lock reduces wasted work, and the conditional put still protects the data.',
    },
  ],
  lesson: 'use-cases',
  cites: ['s3-cond', 'tf-s3', 'delta-rs-4482'],
};
