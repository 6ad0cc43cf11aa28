// Candidates for background work: a worker's job, an import, a scheduled job on Kubernetes, and a run that changes real
// resources.
import { type Candidate, no, worse, yes } from '#lib/wizard/tree.ts';
import { staleForm } from './against-locks.ts';

export const jobClaim: Candidate = {
  id: 'job-claim',
  title: 'Claim the job with a lease and an attempt number',
  name: 'Claim with lease and attempt number',
  say: 'I’d claim the job’s row with a lease that the worker renews, and check an attempt number on every result, so a dead worker’s job moves on and a paused worker can’t overwrite it.',
  detail:
    'I’d claim the job’s row with one update that sets a lease and increments an attempt number. The worker renews the lease while it works, and stops if a renewal fails. If it dies, the lease expires and another worker takes over. Every result write checks the attempt number, so the old worker can’t overwrite the new one.',
  because:
    'Long work has a holder that can crash or pause. Without a lease, a dead worker keeps the job forever. Without the attempt number, a paused worker can still save its result.',
  watch:
    'Pick jobs with `FOR UPDATE SKIP LOCKED`, and commit before you start the work. In MySQL, an index must supply their order, or one claim locks them all. All claims must go to one primary. Renew only while the job makes progress, and limit the attempts. Calls to other services need an idempotency key. On a GPU, kill the old process before the next attempt starts. In SQS, the visibility timeout is the lease.',
  cost: 'Workers have to renew the lease, and a job can run more than once.',
  verdicts: {
    conflict: { repeat: worse('Your problem is a repeated request, not a worker that dies.'), edit: staleForm },
    harm: { nothing: worse('Duplicates are harmless, so you do not need to track an owner.') },
    guarded: {
      rows: yes('A row can store the owner, the expiry time and the attempt number.'),
      task: yes('A job needs one owner at a time, and a new one after a crash.'),
      device: yes('One row per device records which client is using it.'),
      input: yes('A row for each file records which worker imports it.'),
      otherwise: worse('It suits jobs that workers take from a table or a queue.'),
    },
    run: { otherwise: worse('You only want to save work, so a lease without an attempt number is enough.') },
    scope: { otherwise: yes('The work runs between two short transactions, which claim it and record the result.') },
    hold: {
      moment: worse('The work is too short to need a renewed lease.'),
      think: worse('A user needs a fixed deadline, not a renewed lease.'),
      work: yes('A short lease that is renewed covers hours of work, and still expires soon after a crash.'),
    },
    epoch: {
      yes: yes('The attempt number increases with each claim, so it can serve as the epoch.'),
      no: yes('The device would obey an old holder, so an agent has to stop that holder first.'),
    },
    length: {
      short: worse('The import is too short to need a renewed lease.'),
      long: yes('After a crash, the next worker resumes from the last batch.'),
    },
    regions: {
      many: no('Two regions could each grant the claim. Give the row a home region first.'),
      otherwise: yes('All workers see the same claim.'),
    },
    where: {
      many: yes('All machines see the same claim.'),
      one: worse('On one machine, a local lock needs no expiry.'),
    },
    row: {
      none: worse('An attempt number cannot stop an old worker’s schema change.'),
      one: yes('You can store the claim in that row.'),
      otherwise: yes('Add one row for the whole group, such as the team or the room, and claim that.'),
    },
  },
  cases: [
    {
      when: { harm: ['stuck'] },
      verdicts: { harm: { stuck: yes('The lease expires when its worker stops making progress.') } },
    },
    {
      when: { harm: ['overlap'] },
      title: 'One lease for the job, renewed while it runs',
      say: 'I’d have each run claim the job’s row with a renewed lease and an attempt number, so the next run skips its turn and a replaced run can’t save its result.',
      detail:
        'I’d keep one row for the job, or for each account that it works on. A run claims it with a lease and an attempt number, and renews the lease while it works. If the lease is taken, the new run skips its turn. If its changes must not be missed, it sets a “run again” flag in that same update, and the holder runs once more before it can release. On a schedule, the row also stores the last scheduled time, so no run starts twice. Result writes check the attempt number, and calls to other services carry an idempotency key.',
      because:
        'A record for each scheduled time does not help, because the two runs have different times. The lease covers the whole run, and expires after a crash.',
      watch:
        'Limit how long a run may take, and alert when runs are skipped. If a rare overlap is harmless, a Kubernetes CronJob with `concurrencyPolicy: Forbid` is enough. In CI, use a concurrency group. Runs that only work through pending rows may overlap if each picks its rows with `FOR UPDATE SKIP LOCKED`.',
      verdicts: { guarded: {}, harm: { overlap: yes('The next run finds the lease taken.') } },
      cites: ['shedlock', 'k8s-cronjob', 'kleppmann'],
    },
    {
      when: { harm: ['order'] },
      title: 'One lock for each key, in the database you already have',
      say: 'I’d claim the account’s own row with a lease and an attempt number before I read its state, so operations on one account take turns while other accounts run in parallel.',
      detail:
        'If one conditional update or a unique key can refuse the second operation, I need no lock. Otherwise I’d lock the account or resource, not the job. If the work fits in one transaction, I lock its row with FOR UPDATE, or take an advisory lock on its id. If it’s long or calls other services, I claim that row with a lease and an attempt number, and renew it. Either way, I read the state only once it’s mine, and a second operation waits or is refused. Result writes check the attempt number, and calls carry an idempotency key.',
      because:
        'Different keys still run in parallel. The lock lives with the data, so the database can refuse a holder that has lost it.',
      watch:
        'Every operation has to take it, including a delete. Put a job that finds it taken back in the queue, so that it does not block a worker.',
      verdicts: {
        guarded: {},
        harm: { order: yes('Only one operation owns the key at a time.') },
        events: { any: yes('Any waiter may go next.'), otherwise: worse('A lock does not keep the order.') },
      },
    },
    {
      when: { hold: ['think'], guarded: ['task', 'device'] },
      verdicts: { hold: { think: yes('The user’s open page renews the lease, and it expires when they leave.') } },
    },
    {
      when: { epoch: ['no'] },
      title: 'Lease the device, and stop the old holder first',
      say: 'I’d lease the device in a database row, and since an expired lease stops no process, an agent next to the device kills the old holder before the next one starts.',
      detail:
        'I’d claim the device in a row with a lease and an attempt number. An expired lease doesn’t stop a running process. So an agent next to the device kills the old process or closes its session before the next one starts. Saving a result checks the attempt number.',
      because:
        'The lease frees the device after a crash. The attempt number protects your records, but only the agent can keep the old holder away from the hardware.',
      watch:
        'Wait for the agent to confirm that the old holder is gone, then reset the device. If the agent does not answer, leave the device out of service.',
    },
    {
      when: { epoch: ['yes'] },
      title: 'Lease the device, and send an epoch with every command',
      say: 'I’d lease the device in a database row and send an epoch with every command, so the device refuses an old holder that wakes up from a pause.',
      detail:
        'I’d claim the device in a row with a lease. Each claim increments an epoch, and every command carries it. The device remembers the highest epoch and refuses lower ones, so a paused holder can’t interfere when it wakes up.',
      because:
        'The lease frees the device after a crash. The device itself refuses the old holder, however late its command arrives.',
      watch:
        'Send the new epoch before you read the device’s state. The device must keep the highest epoch across a restart. An epoch does not undo a command that has already started, so bring the device to a known state first.',
      lesson: 'fencing',
    },
    {
      when: { length: ['long'] },
      title: 'Claim the file with a lease, and import it in batches',
      say: 'I’d claim the file’s row with a lease, and commit each batch with its position only if my attempt number still matches, so the next worker can resume after a crash.',
      detail:
        'I’d keep one row for each file, identified by its name and checksum. A worker claims that row with a lease, which increments an attempt number. Each batch commits together with its position in the file, and only if the attempt number still matches. After a crash, the next worker resumes from that position.',
      because:
        'One transaction would stay open for the whole import, and a crash would lose all of it. Batches keep the progress, and the attempt number stops a paused worker from adding a batch twice.',
      watch:
        'Check the attempt number with the update that saves the position, and roll back if no row changed. Readers can see half an import, so use a staging table if that matters. Have the sender rename the file when it is complete.',
      alternatives: [{ id: 'import-once', when: 'Use this if the sender can split the data into small files.' }],
    },
    {
      when: { conflict: ['condition'], hold: ['work'] },
      say: 'I’d claim the item’s row with a lease that the worker renews, and check an attempt number on the final write, so a crash frees the item and a paused worker can’t take it back.',
    },
    {
      when: { need: ['database'], action: ['claim'], hold: ['work'] },
      say: 'I’d pick a job with FOR UPDATE SKIP LOCKED, commit a lease that the worker renews, and check an attempt number on the result, so a dead worker’s job moves on and a paused worker can’t overwrite it.',
    },
    {
      when: { commit: ['global'], action: ['claim'] },
      say: 'I’d claim the job’s row in the database that commits across regions, with a renewed lease and an attempt number that every result must match, and accept a cross-region round trip for each claim and renewal.',
    },
    {
      when: { commit: ['one'], action: ['claim'] },
      say: 'I’d have workers in every region claim jobs in the one region that writes, with a lease that allows for the cross-region delay, and an attempt number that every result must match.',
    },
  ],
  alternatives: [
    {
      id: 'queue',
      when: 'Use this if work on the same key must run in order. The consumer still has to handle repeats.',
    },
  ],
  lesson: 'fencing',
  cites: ['pg-select', 'sqs-visibility', 'kleppmann'],
};

export const importOnce: Candidate = {
  id: 'import-once',
  title: 'Record each file in the transaction that imports it',
  name: 'Unique import record',
  say: 'I’d insert the file’s name and checksum under a unique key, in the same transaction as the imported rows, so a second import fails and a crash rolls everything back.',
  detail:
    'The workers only read the file, so I wouldn’t lock it. I’d insert its name and checksum under a unique key, in the same transaction as the imported rows. A second worker’s insert fails, and a crash rolls everything back.',
  because:
    'A duplicate import does its damage in the database, so the check belongs there. It needs nothing from the file share.',
  watch:
    'Have the sender rename the file when it is complete, so that you never read half of it. Without a database, claim the file with an atomic rename into the worker’s own folder. Move files back from a folder whose worker is known to be dead.',
  cost: 'The import has to fit in one transaction.',
  verdicts: {
    harm: { nothing: worse('A second run is harmless, so you need no record.') },
    guarded: {
      input: yes('The name and checksum identify the file, even if it arrives again next week.'),
      otherwise: no('There is no input file to record.'),
    },
    length: {
      short: yes('The whole file fits in one short transaction.'),
      long: worse('The transaction would stay open for the whole import, and a crash would lose all progress.'),
    },
  },
  alternatives: [
    {
      id: 'job-claim',
      when: 'Use this if a file is too large for one transaction. Import it in batches that are safe to repeat.',
    },
  ],
  lesson: 'idempotency',
  cites: ['pg-isolation'],
};

export const cronJob: Candidate = {
  id: 'cron-job',
  title: 'One CronJob instead of a scheduler in every pod',
  name: 'Kubernetes CronJob',
  say: 'I’d move the schedule out of the pods into one CronJob with concurrencyPolicy: Forbid, which leaves nothing to lock, and accept that it can occasionally run twice.',
  detail:
    'I’d move the schedule out of the pods into one CronJob with concurrencyPolicy: Forbid. Then there’s only one scheduler and nothing to lock. It can occasionally run twice or skip a run, and that’s fine for this job.',
  because: 'The duplicates come from having a scheduler in every pod. Removing them is simpler than coordinating them.',
  watch:
    'Keep the job safe to repeat. Set `activeDeadlineSeconds`, or one stuck run blocks all later ones. Alert when the last successful run is too old.',
  cost: 'It can run twice or not at all.',
  verdicts: {
    harm: {
      waste: yes('A rare second run only wastes work.'),
      overlap: worse('On Kubernetes, `concurrencyPolicy: Forbid` makes an overlap rare, but not impossible.'),
      wrong: worse('A CronJob can start twice, so it does not replace a unique run record.'),
    },
    guarded: {
      job: yes('Kubernetes can start the job on its schedule.'),
      otherwise: no('This work does not run on a schedule.'),
    },
    run: {
      kubernetes: yes('Your cluster already includes CronJobs.'),
      otherwise: no('It needs Kubernetes, which you did not choose.'),
    },
  },
  alternatives: [{ id: 'unique-run', when: 'Add this if a second run could do harm.' }],
  lesson: 'use-cases',
  cites: ['k8s-cronjob'],
};

export const lockObject: Candidate = {
  id: 'lock-object',
  title: 'A lock object without expiry, plus a conditional put',
  name: 'Lock object without expiry',
  say: 'The run changes real resources that check no token, so I’d create a lock object with create-if-absent and hold it for the whole run, and after a crash a person checks what happened and releases it.',
  detail:
    'I’d create a lock object with create-if-absent, put the owner in it, and hold it for the whole run. It has no expiry: after a crash, a person checks what happened and releases it. I’d still save the state with a conditional put.',
  because:
    'With only a conditional put, both runs create real resources. The store then refuses one state file, and that run’s resources are left untracked. You have to stop the second run before it starts.',
  watch:
    'A crash blocks all runs until a person steps in, so alert on old locks. Confirm that the old process is dead before you force an unlock. Read the state only after you have the lock. If the file is on a plain share, move it to a store with conditional writes, such as S3.',
  cost: 'After a crash, a person has to release the lock.',
  verdicts: {
    harm: {
      wrong: yes('A blocked run costs less than two runs at once.'),
      otherwise: worse('A duplicate costs less than a lock that stays taken after a crash.'),
    },
    guarded: {
      file: yes('The lock can live next to the file.'),
      otherwise: no('A crash would block the work until a person releases the lock.'),
    },
    effects: {
      none: worse('You can throw a failed attempt away, so a crash should not block other writers.'),
      real: yes('Those changes cannot be refused later, so only one run may start.'),
    },
  },
  cases: [
    {
      when: { harm: ['deploy'] },
      title: 'One run for each environment, under a lock without expiry',
      say: 'I’d run one deployment at a time for each environment, under a lock without expiry, and once it’s mine, stop if a newer version is already live.',
      detail:
        'I’d send all runs for an environment through one pipeline that runs them one at a time, such as a concurrency group in CI. If runs can start elsewhere too, each first creates a lock record with create-if-absent. It has no expiry: after a crash, a person checks what happened and releases it. A migration or first-time setup runs once, as a release step. If instances must do it at startup, the others wait and then skip what is recorded as done.',
      because:
        'Servers and cloud APIs check no fencing token, so you cannot refuse an old run’s changes. You have to stop the second run before it starts.',
      watch:
        'Test runs need no lock if each gets its own environment, and a rejected Git push can rebase and retry. A host that updates itself keeps the lock until it is healthy. Do not cancel a run halfway. Once you have the lock, check that your version is still the newest. Confirm that the old run is dead before you force an unlock.',
      verdicts: {
        guarded: {},
        harm: { deploy: yes('A blocked run costs less than two runs at once.') },
        change: {
          servers: yes('The lock cannot expire in the middle of a slow step.'),
          schema: worse('After a crash a person has to release it, while a session lock frees itself.'),
        },
      },
    },
    {
      when: { regions: ['global'], row: ['none'] },
      title: 'One migration runner, and a lock row without expiry',
      say: 'I’d run the migration from one deployment step that first claims a lock row without expiry, because a lease can’t stop a schema change that is already running.',
      detail:
        'I’d run the migration from one deployment step, which first claims a lock row with a conditional update. The row has no expiry, because a lease can’t stop a schema change that is already running. After a crash, a person checks which steps finished and releases it.',
      because:
        'A schema change does not check an attempt number, and it can keep running after its client dies. You have to stop the second run before it starts.',
      watch:
        'A crash blocks all migrations, so alert on old locks. Before you force an unlock, confirm that the old process is dead and that its schema change has ended. Record each step, and make it safe to repeat.',
      verdicts: {
        conflict: { no: yes('The database would accept both runs, so only one may start.') },
        guarded: { rows: yes('The lock can be a row in the database that you are changing.') },
        scope: { one: yes('Every run needs that database, so it can check the lock there.') },
        hold: { work: yes('The lock cannot expire in the middle of a slow step.') },
        regions: { global: yes('All regions see the same lock row.') },
        row: { none: yes('You add one row that represents the whole migration.') },
      },
      cites: ['spanner-paper', 'kleppmann'],
    },
  ],
  alternatives: [
    { id: 'queue', when: 'Add this if all runs can go through one pipeline. Keep the lock for runs that bypass it.' },
  ],
  lesson: 'use-cases',
  cites: ['tf-s3', 's3-cond'],
};
