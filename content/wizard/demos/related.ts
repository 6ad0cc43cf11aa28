// For advice whose whole design no demo runs: a demo of its key step, its problem or its trade-off. Each story says
// how the demo differs from the learner's case. The first rule that fits applies.
import type { DemoRule } from '#lib/wizard/tree.ts';

export const relatedDemos: readonly DemoRule[] = [
  // The check and the write are one step.
  {
    candidates: ['conditional-update'],
    when: { conflict: ['lost'] },
    id: 'rate-limit-race',
    shows: 'problem',
    story:
      'Servers A and B each read a count, add one, and write it back. One statement that adds would leave no gap between the read and the write.',
  },
  {
    candidates: ['conditional-update'],
    when: { entry: ['lost'] },
    id: 'rate-limit-race',
    shows: 'problem',
    story:
      'Servers A and B each read a value, change it, and write it back. One atomic command would leave no gap between the read and the write.',
  },
  {
    candidates: ['atomic-counter', 'sharded-counter'],
    id: 'rate-limit-race',
    shows: 'problem',
    story:
      'A and B each read a count, add one, and write it back. Counting in one atomic step prevents this, between servers as between threads.',
  },
  {
    candidates: ['sequence'],
    id: 'rate-limit-race',
    shows: 'problem',
    story:
      'A and B each read a count, add one, and write it back, so one step is lost. Numbers that are made this way repeat, and a sequence never gives one out twice.',
  },
  {
    candidates: ['reservation'],
    when: { row: ['overlap'] },
    id: 'seat-14a-unique',
    shows: 'step',
    story:
      'Servers A and B each insert a booking, and a constraint refuses the second. Here it is a unique seat, and yours refuses overlapping periods.',
  },
  {
    candidates: ['conditional-update', 'reservation'],
    id: 'seat-14a-conditional',
    shows: 'step',
    story:
      'Servers A and B want to change the same row, which here is a seat. Each update applies only if the row is still free.',
  },
  {
    candidates: ['shared-refresh'],
    id: 'seat-14a-conditional',
    shows: 'step',
    story:
      'A and B both try to claim one row with a conditional update, and only one succeeds. Here the row is a seat, and in your case it is the refresh.',
  },
  {
    candidates: ['conditional-put'],
    when: { store: ['fresh'] },
    id: 'seat-14a-unique',
    shows: 'step',
    story:
      'A and B each create a record only if its name is absent. Here the name is a seat in a database, and in your case it is a file’s name.',
  },
  {
    candidates: ['import-once'],
    id: 'double-click',
    shows: 'step',
    story:
      'A and B are two copies of one request, here for a room. The database saves its id together with its work, as you would save the file’s checksum.',
  },
  {
    candidates: ['outbox'],
    id: 'double-click',
    shows: 'step',
    story:
      'A relay can send one message twice, shown here as requests A and B. The receiver recognises the id, and does the work only once.',
  },
  // Writers take turns.
  {
    candidates: ['advisory-lock'],
    id: 'wallet-locked',
    shows: 'step',
    story:
      'Payments A and B take turns under a database lock, and each reads only once it has the lock. Here they lock a row, and an advisory lock does the same for a name.',
  },
  {
    candidates: ['counter-row', 'select-for-update'],
    id: 'wallet-locked',
    shows: 'step',
    story:
      'Transactions A and B change the same row, which here is a wallet. Its lock makes the second wait until the first has committed.',
  },
  {
    candidates: ['local-lock'],
    id: 'wallet-race',
    shows: 'problem',
    story:
      'Payments A and B each read a wallet and then write it, without a lock. Two threads on one machine race in the same way.',
  },
  {
    candidates: ['serializable'],
    when: { cause: ['commit'] },
    id: 'spanner-aborts',
    shows: 'step',
    story:
      'Transactions A and B change the same row, here in Spanner. The database aborts one of them rather than lose an update.',
  },
  {
    candidates: ['atomic-publish'],
    id: 'database-transaction',
    shows: 'step',
    story:
      'This demo has a database row in place of a file. A freezes before it commits, and its unfinished change never takes effect. A file that is never renamed into place has no effect either.',
  },
  {
    candidates: ['queue'],
    id: 'queue-one-consumer',
    shows: 'step',
    story: 'A and B each put a command into a queue, here for a counter. One consumer carries them out, one at a time.',
  },
  {
    candidates: ['semaphore'],
    when: { limit: ['down'] },
    id: 'semaphore-one-too-many',
    shows: 'problem',
    story:
      'Three clients share two permits that expire. That lets one too many in, which is why your machines return a permit only once they are healthy.',
  },
  {
    candidates: ['semaphore'],
    when: { where: ['one'] },
    id: 'mutex-thread',
    shows: 'problem',
    story:
      'Threads A and B share a mutex, which is a semaphore with one permit. A never returns it, which a finally block prevents after an error.',
  },
  {
    candidates: ['semaphore'],
    id: 'semaphore-one-too-many',
    shows: 'trade-off',
    story:
      'Three clients share two permits. A permit expires so that a crash cannot lose it, but then a frozen holder can be one too many.',
  },
  // A lease, and what stops its old holder.
  {
    candidates: ['best-effort-lease'],
    when: { check: ['calls'] },
    id: 'cron-unique-row',
    shows: 'step',
    story:
      'A and B both believe that it is their turn, here for a nightly job. Each first inserts the same unique id, and only the winner acts.',
  },
  {
    candidates: ['best-effort-lease'],
    id: 'redis',
    on: ['expiry', 'renew', 'owner'],
    shows: 'step',
    story:
      'Workers A and B share a renewed lease to render a report. Here it is in Redis, and it works alike in the system that you already run.',
  },
  {
    candidates: ['job-claim'],
    when: { epoch: ['no'] },
    id: 'pause-no-fence',
    shows: 'problem',
    story:
      'Worker A freezes until its lease has expired, and then carries on. A device that checks nothing would obey it, so an agent must kill A first.',
  },
  {
    candidates: ['job-claim'],
    id: 'pause-fence-seal',
    shows: 'step',
    story:
      'Workers A and B each get a lease with a rising number, and the store rejects a lower one. Here it is called a token, and it does the job of your attempt number or epoch.',
  },
  {
    candidates: ['proxy'],
    id: 'pause-fence-seal',
    shows: 'step',
    story:
      'Workers A and B send their lease’s fencing token with every request. Here the store checks it, and in your case the proxy does.',
  },
  {
    candidates: ['newer-wins', 'versioned-entry'],
    id: 'pause-fence-writes',
    shows: 'step',
    story:
      'A’s write arrives after B’s newer one, and the store rejects it because its number is lower. Here the number is a fencing token, and in your case it is the version.',
  },
  {
    candidates: ['cut-off'],
    id: 'two-leaders',
    shows: 'problem',
    story:
      'A and B elect a leader with a lease, and the storage checks nothing. Cutting A off before B starts would stop the late write.',
  },
  {
    candidates: ['lock-object'],
    id: 'slow-upload',
    shows: 'problem',
    story:
      'Workers A and B share a lock that expires. The expiry cannot stop work that is already under way, which is why your lock has none.',
  },
  {
    candidates: ['state-machine'],
    id: 'charge-under-a-lock',
    shows: 'problem',
    story:
      'Workers A and B call a payment provider under a lock. A claim that is committed before the call would tell B to find out what happened first.',
  },
  {
    candidates: ['cron-job'],
    id: 'cron-two-clocks',
    shows: 'problem',
    story:
      'A and B each have their own schedule for the 02:00 job, and share a lock. With one CronJob, there is only one schedule.',
  },
  {
    candidates: ['do-nothing'],
    id: 'crash-holder',
    shows: 'trade-off',
    story:
      'Workers A and B share a lock, so A’s crash makes B wait. Without a lock, B would start at once, and at worst repeat harmless work.',
  },
  // Inside the home region, the usual tool decides.
  {
    candidates: ['home-region'],
    when: { hold: ['work'], row: ['none'] },
    id: 'wallet-locked',
    shows: 'step',
    story:
      'A and B both go to the home region, and take turns under a lock in its database. Here they are payments that lock a row, and an advisory lock does the same for a name.',
  },
  {
    candidates: ['home-region'],
    when: { hold: ['work'] },
    id: 'pause-fence-seal',
    shows: 'step',
    story:
      'Workers A and B both go to the job’s home. Each claim gets a rising number there, here called a token, and a lower one is rejected.',
  },
  {
    candidates: ['home-region'],
    when: { conflict: ['edit'] },
    id: 'file-if-match',
    shows: 'step',
    story:
      'A and B both send their edit to the record’s home region, which checks the version. Here the record is a file.',
  },
  {
    candidates: ['home-region'],
    when: { conflict: ['unique'], hold: ['moment'] },
    id: 'seat-14a-unique',
    shows: 'step',
    story:
      'Servers A and B both send their insert to the name’s home region, where it is a unique key. Here the name is a seat.',
  },
  {
    candidates: ['home-region'],
    when: { conflict: ['no'], hold: ['moment'] },
    id: 'wallet-locked',
    shows: 'step',
    story: 'Payments A and B both go to the wallet’s home region, and take turns there in ordinary transactions.',
  },
  {
    candidates: ['home-region'],
    id: 'seat-14a-conditional',
    shows: 'step',
    story:
      'Servers A and B both send their write to the row’s home, where a conditional update decides. Here the row is a seat.',
  },
];
