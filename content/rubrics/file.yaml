points:
  - id: lost-update
    idea: lost-update
    label: The later put erases the earlier one
    text: Identifies the race, in which two workers read the same object and the later put silently overwrites the earlier one.
    advice: Start by explaining how one put erased the other.
    lesson: use-cases
    level: mid
    weight: 2
    ask: Both workers reported success last month. Step by step, how did the data vanish?
    reply: Both workers read the same manifest and each built a new one from its own copy. The later put silently overwrote the earlier one, so files added in between were no longer listed.
    right: Both read the same manifest, and the later put silently replaced the earlier one.
    wrong:
      - Both puts ran at once, and the store mixed their bytes into one manifest.
      - The store rejected the later put, so the earlier worker’s files were rolled back.
    card:
      q: Two workers read the same object, change it and write it back with plain puts. What happens?
      a: Both puts succeed, and the later one silently erases the earlier change.
  - id: conditional-put
    idea: conditional-write
    label: A conditional put
    text: Uses a conditional put (`If-Match`). After a 412, reads the manifest again and decides whether to retry.
    advice: Replace the manifest only if it is unchanged. Otherwise, read it again.
    lesson: use-cases
    level: mid
    weight: 3
    ask: Two workers start from the same manifest and finish a second apart. What happens to the second upload?
    reply: It writes with If-Match and the ETag it read, so the store refuses it with a 412. It reads the manifest again. If its input files are still listed, it reapplies its change. If its own new files are listed, an earlier attempt succeeded. Otherwise it drops its work.
    right: "`If-Match` fails with a 412, so the worker rereads the manifest."
    wrong:
      - "`If-Match` fails with a 412, so the worker resends it with the new ETag."
      - The store merges it with the first. Both started from one ETag.
    card:
      q: How do you replace a shared object in S3 without erasing another writer’s change?
      a: Put with `If-Match` and the ETag you read. After a 412, read again; redo the change if it is missing.
  - id: immutable-files
    idea: immutable-files
    label: New files, one pointer swap
    text: Keeps data files immutable and replaces a single pointer atomically.
    advice: Write new files under new names, then switch only the manifest.
    lesson: use-cases
    level: senior
    weight: 2
    ask: A worker crashes after writing three of its five files. What does a query see?
    reply: The old table. Data files are immutable, and output goes under new names. It becomes visible only when we swap the manifest in one atomic step.
    right: The old table, because the manifest does not list any of the new files yet.
    wrong:
      - Duplicate rows, because the three new files are visible at once.
      - The old table, because the store rolls back a crashed worker’s puts.
    card:
      q: How do you change several files in an object store so that readers see all the changes or none?
      a: Write new files under new names, then conditionally replace one pointer to them.
  - id: lock-saves-work
    idea: efficiency-lock
    label: The lock only saves work
    text: Explains that the lock only saves work, so losing it does not lose data.
    advice: Say that a lock only saves CPU, and losing it is harmless.
    lesson: need-a-lock
    level: senior
    weight: 2
    ask: Suppose each table has a lock, and a failover gives it to two workers. What does that cost you?
    reply: Four minutes of CPU. The lock is only there to avoid duplicate work, so losing it loses no data. The conditional put refuses the second manifest.
    right: Four minutes of CPU, because the conditional put refuses the second manifest.
    wrong:
      - Lost data, because conditional puts are safe only under a lock.
      - Nothing. The first worker stops the moment that the lock moves.
    card:
      q: A conditional put already protects the result of a long job. What does a lock add?
      a: It saves duplicate work. Losing the lock costs CPU time but no data.
  - id: lease-renewal
    idea: renewal
    label: A short lease with renewal
    text: Justifies the TTL and heartbeat, and stops the work if renewal fails.
    advice: Give a TTL and a renewal interval, and stop if renewal fails.
    lesson: leases
    level: senior
    weight: 1
    ask: Suppose a worker locks a table for a four-minute job and then dies. How soon can another start, and why?
    reply: Within thirty seconds. I’d use a thirty-second TTL and renew every ten, so a crash frees the table quickly and one missed heartbeat is fine. A worker that cannot renew stops.
    right: Within one short TTL, because the heartbeats stop.
    wrong:
      - Immediately. A lease ends the moment its holder dies.
      - After four minutes at best. A TTL must cover the whole job.
    card:
      q: A job takes four minutes. How can its lock last that long and still be free soon after a crash?
      a: Use a 30-second TTL and renew every 10 seconds. Stop working if renewal fails.
  - id: late-cleanup
    idea: late-cleanup
    label: Old files are deleted later
    text: Deletes old files only when no worker or query can still need them.
    advice: Keep unused files until every job and query that needs them has ended.
    lesson: use-cases
    level: staff
    weight: 1
    ask: The new manifest is in place. What happens to the small files that it no longer lists?
    reply: They stay for now, because a running query may still read them. A cleanup job deletes files only after they have been unreferenced for longer than any query or compaction can run.
    right: They stay until no running query or compaction can need them. Then a job deletes them.
    wrong:
      - The worker deletes them at once. No query can need unlisted files.
      - The store deletes them by itself. Nothing refers to them any more.
    card:
      q: A compaction has replaced a table’s small files. When can you delete them?
      a: Only when no running query or job can still need them.
mistakes:
  - id: lock-alone
    idea: lock-alone
    label: Trusts a lock or a single owner to protect the manifest
    correction: A paused worker can lose its lock or role, wake up and overwrite the next worker’s manifest. Make the store refuse that put with `If-Match`.
    lesson: pauses
    central: true
    fixedBy: [conditional-put]
    ask: The holder freezes just before its put. Another worker takes over and finishes. What stops the first when it wakes?
    reply: The lock cannot stop it. The put has to be conditional on the ETag that the worker read, so the store refuses the stale manifest.
    right: Only `If-Match` on its put, with the ETag that it originally read.
    wrong:
      - The lock, because the store refuses puts from an expired holder.
      - Only a check that it still holds the lock, just before its put.
  - id: separate-check
    idea: check-then-write
    label: Relies on a separate check before or after a plain put
    correction: Another worker can write just after you check the ETag, the lock or the result. Send `If-Match`, so the store checks and writes in one step.
    lesson: pauses
    central: true
    fixedBy: [conditional-put]
    ask: Your check passes, and another worker’s put lands a millisecond later. Whose change survives?
    reply: With plain puts, only the later one. I’d send the ETag in If-Match, so the store compares and writes in one step. The loser reads the manifest again.
    right: With plain puts, only the later one. I need `If-Match`.
    wrong:
      - Both, because my check confirmed that the manifest was still current.
      - Both, if I also read the manifest back after my put.
  - id: trusts-timing
    idea: trusts-timing
    label: Says a long TTL or a heartbeat rules out a second writer
    correction: A pause can outlast any TTL, and it stops the heartbeat too. Protect the manifest with a conditional put.
    lesson: leases
    central: true
    fixedBy: [conditional-put]
    ask: The worker’s whole machine is suspended for longer than your TTL. What happens to its put afterwards?
    reply: It still arrives, so the store has to refuse it. I’d use a conditional put that succeeds only if the manifest is unchanged since the worker read it.
    right: It still arrives, so the store must refuse it if the manifest has changed.
    wrong:
      - It is still safe, because the heartbeat thread kept the lock alive.
      - It is never sent. The expired lock interrupts the worker.
  - id: blind-retry
    idea: forced-write
    label: Sends a stale manifest with a fresh ETag, or forces it
    correction: That still erases the other change. Use the ETag of the manifest you built on. After a 412, read again and reapply or drop your change.
    lesson: use-cases
    central: true
    fixedBy: [conditional-put]
    ask: Another worker added files while you compacted. Are they in the manifest that you finally upload?
    reply: They have to be. After a 412 I read the new manifest, check that my inputs are still listed, reapply my change and put with If-Match again.
    right: Only if I reread the manifest and reapply my change to it.
    wrong:
      - Yes, as long as I resend my manifest with the latest ETag.
      - Yes. A conditional put merges my manifest with the current one.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses the conditional put as unnecessary
    correction: Without a condition, the store accepts a stale manifest and reports no error. `If-Match` is one header and prevents that loss.
    lesson: use-cases
    central: true
    fixedBy: [conditional-put]
    ask: A manifest built from an outdated copy reaches the store. What keeps it from replacing the current one?
    reply: Only a condition on the put. I’d send If-Match with the ETag I read, and reload the manifest if the store refuses.
    right: Only `If-Match` with the ETag that the worker read.
    wrong:
      - The store’s strong consistency, which rejects writes based on old reads.
      - Only `If-Match` with an ETag fetched just before the put.
  - id: trusts-store
    idea: plain-transaction
    label: Says atomic writes, consistency or versioning stop the loss
    correction: An atomic put or rename still replaces the other worker’s change, and versioning only helps you recover. The write needs a condition.
    lesson: use-cases
    central: true
    fixedBy: [conditional-put, lost-update]
    ask: Two complete manifests arrive one after the other, both based on the same old one. What do queries see?
    reply: Only the later one, which silently overwrites the first worker’s change. I need a conditional put on the ETag, so that the store refuses the second.
    right: Only the later one, because a plain put overwrites the first change.
    wrong:
      - Both changes. Each put is atomic and strongly consistent.
      - Only the earlier one, if versioning is on. It refuses the second put.
  - id: lower-odds
    idea: lower-odds
    label: Relies on schedules or delays to keep workers apart
    correction: Delays and faster jobs make an overlap rarer, but one slow run still loses data. A conditional put makes the overlap harmless.
    lesson: pauses
    central: true
    fixedBy: [conditional-put]
    ask: One compaction runs ten times longer than usual and overlaps the next. What protects the data?
    reply: The store has to. Each worker replaces the manifest only if it still has the ETag it read, and otherwise reads it again.
    right: A conditional put, which refuses a manifest built from an old copy.
    wrong:
      - The staggered schedule, which keeps the two puts from landing together.
      - The store’s atomic puts, which keep one manifest from overwriting another’s changes.
  - id: marker-race
    idea: racy-acquire
    label: Looks for a lock file or flag, then creates it
    correction: Two workers can both find no marker and both create it. Create it with `If-None-Match`, and protect the manifest with `If-Match`.
    lesson: use-cases
    central: true
    fixedBy: [conditional-put]
    ask: Two workers look for the marker in the same millisecond, and neither finds it. What protects the manifest?
    reply: Both would start, so the manifest needs its own protection. A conditional put with If-Match lets one commit and gives the other a 412.
    right: Only `If-Match` on the manifest, because both will start.
    wrong:
      - The marker. A second plain put of the same name fails.
      - Only a second look for the marker, after a short random delay.
  - id: local-lock
    idea: local-mutex
    label: Uses a mutex or an operating system’s file lock
    correction: A mutex or a local file lock cannot stop workers on other machines. Let the store decide with a conditional put.
    lesson: thirty-seconds
    central: true
    fixedBy: [conditional-put]
    ask: The two workers run on different machines and share only the bucket. What stops the second one?
    reply: The bucket does. I’d write the manifest with If-Match on the ETag I read, so the second put fails and that worker reads again.
    right: The bucket does, if the manifest’s put is conditional on the ETag that was read.
    wrong:
      - The file lock does, if both workers use the same path.
      - The bucket does, because it locks an object once a worker reads it.
  - id: edit-in-place
    idea: separate-commits
    label: Changes live data files, or publishes a change in parts
    correction: A query or a crash can catch the table half changed. Write complete files under new names, then replace the manifest once.
    lesson: use-cases
    central: false
    fixedBy: [immutable-files]
    ask: A query starts when the worker is halfway through its writes. What does it read?
    reply: It should read the old table. I’d never modify data files. The worker writes new ones under unique names and switches the manifest in one step.
    right: The old table, provided data files are immutable and the manifest switches last.
    wrong:
      - The old table. Each overwrite of a live file is atomic.
      - The old table, provided the worker holds the compaction lock while it writes.
  - id: early-delete
    idea: early-delete
    label: Deletes old or unlisted files straight away
    correction: Running queries still read the old files, and another worker may be about to list its new ones. Delete only after a grace period.
    lesson: use-cases
    central: false
    fixedBy: [late-cleanup]
    ask: A twenty-minute query loaded the manifest just before you replaced it. Can it finish?
    reply: Only if its files still exist. I’d keep the old files for longer than the longest query or job, and let a cleanup job delete them later.
    right: Only if the old files are kept until it ends.
    wrong:
      - Yes, because the manifest it loaded keeps deleted files readable.
      - Yes. The store keeps any file that a running query may need.
  - id: no-expiry
    idea: no-expiry
    label: Uses a lock that never expires
    correction: One crashed worker then blocks the table until an operator steps in. Use a short lease and renew it while you work.
    lesson: leases
    central: false
    fixedBy: [lease-renewal]
    ask: The holder’s machine dies on Friday night. When is that table compacted again?
    reply: It should take seconds. I’d give the lock a thirty-second TTL, renew it every ten, and stop the work if renewal fails.
    right: Soon, if the lock has a short TTL. Otherwise, only after manual cleanup.
    wrong:
      - Soon. The holder’s shutdown hook releases the lock.
      - At the next scheduled run, because each run starts with free locks.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy leader. Renew after about a third of the TTL, so that one renewal can fail.
    lesson: leases
    central: false
    fixedBy: [lease-renewal]
    ask: With your timings, the lock runs out before the first renewal. Who is compacting the table now?
    reply: Two workers could be. I’d use a TTL of 30 seconds and renew it every 10, and stop the work if a renewal fails.
    right: Possibly two workers. Renew after about a third of the TTL.
    wrong:
      - Only the first worker, because it may still renew a lock that has expired.
      - Possibly two workers. A shorter TTL would prevent the overlap.
  - id: short-lease
    idea: guessed-ttl
    label: The lock expires before the compaction ends
    correction: A second worker then starts while the first is still healthy. Renew the lease during the work, and let the conditional put decide.
    lesson: leases
    central: false
    fixedBy: [lease-renewal]
    ask: A compaction takes four minutes. What happens when your lock’s TTL runs out after thirty seconds?
    reply: Another worker could start on the same table. So I keep the TTL at 30 seconds, renew it every 10, and stop the work if a renewal fails.
    right: Another worker can start on the table, unless the holder renews the lock.
    wrong:
      - Nothing. The lock stays taken for as long as its holder is working.
      - The lock service stops the first worker, and the second one starts cleanly.
