trap:
  point: conditional-put
  ask: What if a worker freezes for ten minutes just before replacing the manifest, and another compacts that table meanwhile?
  reply: Its put still arrives, but with the ETag of the old manifest, so the store refuses it with a 412. The worker rereads the manifest, finds its input files gone, and stops. We only lose CPU time.
deciding: [conditional-put]
whyNot:
  ask: Why not just take a ZooKeeper lock on the table?
  reply: A worker can pause before its put, lose its session, and still overwrite the next commit. Only a check at the commit stops that. With that check, ZooKeeper would only save CPU.
points:
  - id: lost-update
    idea: lost-update
    label: You spot the lost update
    topic: how you explain the lost data
    text: Identifies the race, in which two workers read the same object and the later put silently overwrites the earlier one.
    advice: "It’s a lost update: both workers read one manifest, and the later put overwrote the earlier."
    detail: Writing back an outdated copy loses data, even in a perfectly consistent store.
    case: Two workers read the same manifest. The later put erases the earlier one’s changes, even in a perfect store.
    level: mid
    weight: 2
    ask: Two workers compacted one table, and both reported success. How did the data vanish?
    reply: Both workers read the same manifest and each built a new one from its own copy. The later put silently overwrote the earlier one, so files added in between were no longer listed.
    card:
      q: Two workers read the same object, change it and write it back with plain puts. What happens?
      a: Both puts succeed, and the later one silently erases the earlier change.
      remember: If two workers read the same file and both upload a changed copy, the later upload erases the earlier.
    ways:
      - id: overwritten
        says: Both read one manifest, so the later put overwrote the earlier.
        words:
          - '(?:later|second|last|slower) (?:put|writ\w+|upload|worker|one|save) (?:\S+ )?(?:overwr|eras|clobber|wip)\w+ ~ (?:first|earlier|other)'
      - id: refuse-stale
        says: Nothing refused a put that was built from an outdated copy.
        isUnlisted: true
        words:
          - '(?:files|data|changes|commits|appends) (?:\S+ )?(?:appended|added|arrived|ingested|committed) ~~ (?:survives?|(?:can not|never) (?:get |be )?(?:lost|erased|overwritten))'
          - 'keep\w* (?:any|the) (?:appended|concurrent) (?:files|changes)'
          - "(?:stop|never) (?:replacing|overwriting|overwrites?) the manifest"
          - "rejects? ~ if ~ inputs? ~ current manifest"
        also:
          - 'ifmatch|condition\w*|cas|precondition|transaction'
      - id: mixed
        says: Both wrote the same manifest together, and the two puts interleaved their bytes.
        flaw: A put replaces the whole object at once. The later manifest was whole, but built from an old copy.
        words: ['(?:puts|writes|uploads|bytes) (?:\S+ ){0,2}(?:interleaved|mixed)']
      - id: slow-store
        says: The store is eventually consistent, so one worker read an old manifest.
        flaw: Even when every read is current, two workers can read before either puts, and the later put wins.
  - id: conditional-put
    idea: conditional-write
    label: A stale commit is refused
    topic: how you stop a stale commit
    text: A commit that was built on an outdated manifest is refused, and its worker reads again before it retries.
    advice: My commit fails atomically if the manifest I read has changed. Then I rebuild.
    detail: The store must check the version you built on, and every retry must rebuild.
    case: Your manifest comes from an old copy, and the store accepts it. The other worker’s files vanish from every query.
    level: mid
    weight: 3
    ask: Two workers start from the same manifest and finish a second apart. How does the second commit?
    reply: It writes with If-Match and the ETag it read, so the store refuses it with a 412. It reads the manifest again, and reapplies its change only if its input files are still listed.
    card:
      q: How do you replace a shared object in S3 without erasing another writer’s change?
      a: Put with `If-Match` and the ETag you read. After a 412, read again; redo the change if it is missing.
      remember: Replace a shared file with `If-Match` and the ETag that you built on, and rebuild if it is refused.
    groups:
      A put to the same file: [etag-read, fresh-etag, none-match, plain-put, resend]
      A new file name, or a pointer in a database: [next-number, pointer-row, random-name]
    ways:
      - id: etag-read
        says: It sends `If-Match` with the ETag it built on, and rebuilds if refused.
        design: { check: conditional }
        words:
          - '(?:412|refused|conflict|loser|precondition fail\w*) ~ (?:re ?(?:read|load|base)\w*|read\w* (?:\S+ ){0,2}again|reads? the new\w* manifest)'
        also: ['ifmatch|condition\w*|cas|precondition|if ?generation ?match|(?:store|storage|bucket|s3) ~ only']
        unless:
          - &numbered '(?:n|version|v|current|latest) (?:\+|plus) (?:1|one)|next (?:\S+ )?(?:number|version|sequence)|numbered'
          - 'catalog\w*|metastore|update \S+ set'
          - "last modified|etag of (?:the|my|its) (?:new|data|merged|output)"
      - id: next-number
        says: It creates the next numbered manifest if absent, and rebuilds if refused.
        design: { check: conditional }
        words: [*numbered]
        also: ['ifmatch|if (?:\S+ ){0,2}(?:absent|not exist\w*)|create only|conditional\w*|exclusive']
      - id: pointer-row
        says: It does a compare-and-swap on a database pointer, and rebuilds if refused.
        design: { check: conditional }
        words:
          - '(?:catalog\w*|metastore|postgres|dynamodb|database|etcd|row) ~~ (?:cas|condition\w*|only if|where (?:version|manifest))'
        also: ['pointer|current (?:version|manifest|snapshot) in|points? (?:at|to)|catalog\w*|metastore']
      - id: store-lease
        says: It reads and puts under a lease that the store itself checks.
        advice: I read and commit under a lease that the store itself checks on every put.
        isUnlisted: true
        design: { check: conditional }
        words: ['lease id ~~ (?:412|reject\w*|refus\w+)|(?:store|storage|azure) (?:\S+ )?enforces ~ lease']
        also: ["blob|azure"]
      - id: fresh-etag
        says: It gets the latest ETag with `HEAD`, then commits its manifest with `If-Match`.
        flaw: A fresh ETag matches even if the manifest has changed since you read it, so you erase that change.
        design: { check: none }
        words:
          - '(?:when|after|once) (?:the )?(?:merg|compact)\w* (?:\S+ ){0,3}head (?:the manifest|it) ~ etag ~ (?:put|upload|send)s? (?:my|its|the) manifest'
          - '(?:just|right|immediately) before (?:\S+ ){0,2}(?:put|upload|writ|commit)\w* ~ (?:fetch|get|head|grab|ask)\w* (?:\S+ ){0,3}etag'
          - '(?:fetch|get|head|grab)\w* (?:\S+ ){0,3}etag (?:\S+ ){0,2}(?:just|right|immediately) before'
          - '(?:with|on|using) (?:the|an) (?:\S+ )?etag (?:fetched|taken|from a head) (?:just|right|immediately) before'
          - '(?:new|fresh|latest|current) etag ~ (?:re ?send|send|put|upload|retry|retrie)s? (?:\S+ )?(?:the |my |its )?same (?:manifest|body|content)'
          - '(?:re ?send|send|put|upload|retr[iy])\w* (?:the |my |its )same (?:manifest|body|content|put) ~ (?:new|fresh|latest|current) etag'
          - "(?:does|do|sends?|issues?) a head ~ (?:latest|current|fresh) etag (?:and |then )+(?:puts?|commits?)"
        unless: ['(?:manifest|body) (?:and|with) (?:its|the) etag ~~ (?:re ?appl|appl|rebas)\w*']
      - id: none-match
        says: It sends `If-None-Match` with the ETag it built on, and rebuilds if refused.
        flaw: "`If-None-Match` with an old ETag or a random name does not test that the manifest is unchanged, so it cannot pick out a stale commit."
        design: { check: none }
        typed: 'if.?none.?match\W+(?:(?:header|set|to|with|on|the|and|my|its|old|that)\W+){0,5}e.?tag'
        words: ["ifmatch ~ etag"]
      - id: random-name
        says: It creates a manifest named by a unique UUID, and readers take the newest.
        flaw: Each worker picks a different name, so both puts succeed. The newest manifest was built from the old copy, and lacks the other worker’s change.
        advice: I create the next numbered manifest only if it’s absent, and rebuild if that fails.
      - id: plain-put
        says: It does an ordinary put, but only after a check, such as still holding the lock.
        flaw: A pause after the check lets it overwrite another commit.
      - id: resend
        says: After a 412, it resends the same manifest with the new ETag.
        flaw: Your manifest was built from the old copy. The retry gets it past the store’s check, and erases the other worker’s change.
  - id: immutable-files
    idea: immutable-files
    label: Queries never see half a change
    topic: how you write the merged files
    text: A query sees the old table or the new one, even if a worker crashes or loses the race.
    advice: I upload under unique names, then commit, and never delete a file that might be listed.
    detail: Upload under unique names before committing. A commit that times out may have succeeded.
    case: A query finds a listed file half written, overwritten by the losing worker, or deleted after a commit that only seemed to fail.
    level: senior
    weight: 2
    ask: A worker can crash at any step while queries run. How do you write the merged files?
    reply: Data files are immutable, and output goes under new names. It becomes visible only when we swap the manifest in one atomic step, so until then queries see the old table.
    card:
      q: How do you change several files in an object store so that readers see all the changes or none?
      a: Write new files under new names, then conditionally replace one pointer to them.
      remember: Upload changed files under new, unique names, and then switch the manifest that lists them.
    groups:
      I upload first, and then commit: [new-names, fixed-names, delete-inputs, deleted-on-error]
      I commit first, or overwrite the old files: [manifest-first, in-place]
    ways:
      - id: new-names
        says: I upload them under new, unique names, then commit, leaving other files alone.
        words:
          - "(?:data )?files (?:are |is |stay )?(?:immutable|write once|never (?:modified|changed|overwritten))"
        unless: ['overwrit\w+ (?:\S+ ){0,3}in place|immutable (?:except|apart)']
      - id: manifest-first
        says: I commit, then upload them under unique names, so losers leave no garbage.
        flaw: A query or a crash in between finds a manifest that lists files that do not exist.
        words:
          - '(?:commit|swap|put|writ|publish|updat|upload|replac)\w* the (?:new )?manifest (?:first )?(?:and )?(?:then|afterwards|before) (?:i |we )?(?:upload|writ)\w* (?:\S+ ){0,4}files'
          - '(?:once|after|when) the (?:manifest )?(?:put|commit|swap) (?:succeeds|lands|is done|wins) (?:i |we )?upload\w* ~ files'
      - id: fixed-names
        says: I upload them under deterministic names, like the day, then commit.
        flaw: A worker that loses the race has already overwritten files that the winner’s manifest lists.
        words:
          - '(?:output|merged|compacted)\w* ~~ overwrit\w+ (?:whatever|what) is there'
          - '(?:output|merged files?) (?:\S+ ){0,4}(?:fixed|the same) (?:file )?(?:names?|keys?|paths?)(?! prefix)'
          - "the same (?:file )?name for (?:whichever|every|each|any|all) workers?"
      - id: in-place
        says: I overwrite the small files in place, then commit the manifest.
        flaw: The current manifest still lists those files. A query or a crash in between finds rows twice, or not at all.
      - id: delete-inputs
        says: I upload them, delete the small files, and then commit.
        flaw: The current manifest still lists the small files. A query or a crash before the commit finds them gone.
      - id: deleted-on-error
        says: I upload them first, and delete them after any commit error, including timeouts.
        flaw: A commit can succeed although its reply is lost. You then delete files that the current manifest lists.
  - id: lock-saves-work
    idea: efficiency-lock
    label: An overlap only costs CPU
    topic: how much your design depends on the lock
    text: Two workers on one table only waste CPU, so the data does not depend on any lock.
    advice: The lock only saves CPU. Every commit is conditional, so an overlap loses no data.
    detail: A holder can lose its lock unnoticed, so its commit needs checking too.
    case: A worker loses its lock without knowing, and its put erases the next worker’s commit.
    level: senior
    weight: 2
    ask: Suppose each table has a lock. What if two workers still compact the same table?
    reply: That costs four minutes of CPU. The lock is only there to avoid duplicate work, so losing it loses no data. The conditional put refuses the second manifest.
    card:
      q: A conditional put already protects the result of a long job. What does a lock add?
      a: It saves duplicate work. Losing the lock costs CPU time but no data.
      remember: If the store checks a condition on every commit, a lock only saves work, and its failure loses no data.
    onlyWith: lock
    ways:
      - id: only-cpu
        says: We waste CPU, but the store checks the condition on every commit.
        words:
          - '(?:lock|lease) ~ (?:only|just|purely) ~ (?:sav|avoid)\w* ~ (?:cpu|work|wast\w+|duplicate\w*|twice)'
        unless: &skips
          - '(?:hold|have|under|with)\w* the lock ~ (?:skip|drop|omit)\w* (?:the )?(?:condition\w*|ifmatch|etag)'
          - '(?:lock )?holder (?:can |may |just )?(?:skips?|drops?) (?:the )?(?:condition\w*|ifmatch|etag)'
      - id: holder-skips
        says: The lock holder wins, and only the other worker’s commit needs a condition.
        flaw: A holder can lose its lock unnoticed, and overwrite another commit.
        design: { check: none }
        words: *skips
      - id: never-two
        says: They can’t, because the lock is granted atomically to one worker.
        flaw: A pause or a failover can still give the table to a second worker.
  - id: lease-renewal
    idea: renewal
    label: A crashed worker’s lock expires
    topic: how long a table stays locked
    text: A table’s lock lasts through a compaction, and is free soon after its holder dies.
    advice: The lock lasts through a healthy compaction, but frees itself within minutes of a crash.
    detail: The lock must last four busy minutes, and end soon after a crash.
    case: The lock expires during a healthy compaction, and a second worker starts. Or a dead worker blocks its table for hours.
    level: senior
    weight: 1
    ask: A worker locks a table for four minutes of work, and may crash. When does the lock end?
    reply: Within thirty seconds of a crash. I’d use a thirty-second TTL and renew every ten, so one missed heartbeat is fine. A worker that cannot renew stops.
    card:
      q: A job takes four minutes. How can its lock last that long and still be free soon after a crash?
      a: Use a 30-second TTL and renew every 10 seconds. Stop working if renewal fails.
      remember: A lock for minutes of work is a short lease, which its holder renews well before it expires.
    onlyWith: lock
    setsLease: true
    groups:
      A lease that I renew: [renewed, slow-renewal]
      One fixed TTL, or none: [fixed, too-short, too-long, cleanup]
    ways:
      - id: renewed
        says: It’s a short lease, which I renew well before it expires.
        words:
          - '(?:renew|extend|refresh|heartbeat|keepalive|topped)\w* ~ (?:every|each|third|half|periodic\w*|while)'
        when: "!(lease > 900) && !(renewal >= lease)"
      - id: fixed
        says: It has one fixed TTL, some minutes longer than the job.
        when: lease > 240 && lease <= 1800 && renewal == null
      - id: session
        says: It ends together with its holder’s session.
        isUnlisted: true
        words:
          - '(?:free|releas|goes|dies|drop|vanish)\w* ~ (?:connection|session)'
        also: ["advisory|ephemeral|zookeeper|get lock"]
      - id: too-short
        says: It has one fixed TTL under four minutes, so crashes clear quickly.
        flaw: A compaction takes four minutes, so the lock expires under a healthy worker and saves no work.
        words:
          [
            '(?:no|without|never|not) (?:any |a )?(?:renew\w*|heartbeats?|extend\w*)(?! (?:i|we|the worker|it) (?:stop|abort)\w*)',
          ]
        unless: ['(?:renew|extend|heartbeat|refresh)\w* ~ every|(?:can|could|does) not (?:renew|extend)']
        when: lease < 240 && renewal == null
      - id: too-long
        says: It has a TTL of hours, which covers the slowest compaction.
        flaw: A worker that crashes then blocks its table for hours.
        words:
          - '(?:lock|lease) (?:(?!files?|delet\w+|vacuum\w*|clean\w*|gc)\S+ ){0,10}(?:ttl|expir\w+|lasts) (?:(?:is|of|after|in|to|=) )?(?:(?:a|one|1) day|(?:[3-9]|\d\d|six|twelve) (?:hours|h))'
          - '(?:(?:one|1) day|(?:[3-9]|\d\d|six|twelve) (?:hour|h)) (?:ttl|lease|lock)(?! (?:on|for) (?:old|the old|unref))'
      - id: slow-renewal
        says: It’s a short lease, with at least a full TTL between renewals.
        flaw: The lock expires before each renewal, so another worker starts on the same table.
        words:
          - '(?:ttl|lease) (?:of )?(?:10|15|20|30|ten|twenty|thirty) (?:s|seconds?) ~ (?:renew|extend|refresh)\w* (?:it )?every (?:(?:45|60|90|sixty) (?:s|seconds?)|minute)'
      - id: cleanup
        says: It ends only when its holder releases it, in a `finally` block.
        flaw: A worker that is killed runs no clean-up code, so its table stays locked.
      - id: taken-away
        says: It ends when the next worker asks for it and deletes it.
        isUnlisted: true
        flaw: That worker cannot tell a dead holder from a busy one, so it also deletes healthy workers’ locks.
  - id: late-cleanup
    idea: late-cleanup
    label: Old files are deleted later
    topic: how you clean up old files
    text: Deletes old files only when no worker or query can still need them.
    advice: I delete a file only once it’s been unlisted longer than any query or job runs.
    detail: Count the grace period from when a file left the manifest. Spare uncommitted uploads.
    case: You delete files that a running query still reads, or that a worker is about to list.
    level: staff
    weight: 1
    ask: The new manifest is in place. When do you delete the files that it doesn’t list?
    reply: They stay for now, because a running query may still read them. A cleanup job deletes files only after they have been unreferenced for longer than any query or compaction can run.
    card:
      q: A compaction has replaced a table’s small files. When can you delete them?
      a: Only when no running query or job can still need them.
      remember: Delete a file only after it has been out of the manifest for longer than any query or compaction takes.
    ways:
      - id: later
        says: I wait until they’ve been unlisted for longer than queries and compactions take.
      - id: at-once
        says: I delete them as soon as the store confirms that my commit succeeded.
        flaw: A query that loaded the old manifest is still reading those files.
      - id: sweep-all
        says: An hourly sweep checks the current manifest, and deletes every unlisted file it finds.
        flaw: The sweep also deletes files that a running worker has written and is about to list.
      - id: by-creation
        says: A sweep deletes each unlisted file once its creation time is old enough.
        flaw: A month-old file may have left the manifest a second ago, while a running query still reads it.
mistakes:
  - id: lock-alone
    idea: lock-alone
    label: Trusts a lock or a single owner to protect the manifest
    correction: A paused worker can lose its lock or role, wake up and overwrite the next worker’s manifest. Make the store refuse that put with `If-Match`.
    central: true
    fixedBy: [conditional-put]
    ask: The holder freezes just before its put. Another worker takes over and finishes. What stops the first when it wakes?
    reply: The lock cannot stop it. The put has to be conditional on the ETag that the worker read, so the store refuses the stale manifest.
  - id: separate-check
    idea: check-then-write
    label: Relies on a separate check before or after a plain put
    correction: Another worker can write just after you check the ETag, the lock or the result. Send `If-Match`, so the store checks and writes in one step.
    central: true
    fixedBy: [conditional-put]
    ask: Your check passes, and another worker’s put lands a millisecond later. Whose change survives?
    reply: With plain puts, only the later one. I’d send the ETag in If-Match, so the store compares and writes in one step. The loser reads the manifest again.
  - id: trusts-timing
    idea: trusts-timing
    label: Says a long TTL or a heartbeat rules out a second writer
    correction: A pause can outlast any TTL, and it stops the heartbeat too. Protect the manifest with a conditional put.
    central: true
    fixedBy: [conditional-put]
    ask: The worker’s whole machine is suspended for longer than your TTL. What happens to its put afterwards?
    reply: It still arrives, so the store has to refuse it. I’d use a conditional put that succeeds only if the manifest is unchanged since the worker read it.
  - id: blind-retry
    idea: forced-write
    label: Sends a stale manifest with a fresh ETag, or forces it
    correction: That still erases the other change. Use the ETag of the manifest you built on. After a 412, read again and reapply or drop your change.
    central: true
    fixedBy: [conditional-put]
    ask: Another worker added files while you compacted. Are they in the manifest that you finally upload?
    reply: They have to be. After a 412 I read the new manifest, check that my inputs are still listed, reapply my change and put with If-Match again.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses the conditional put as unnecessary
    correction: Without a condition, the store accepts a stale manifest and reports no error. `If-Match` is one header and prevents that loss.
    central: true
    fixedBy: [conditional-put]
    ask: A manifest built from an outdated copy reaches the store. What keeps it from replacing the current one?
    reply: Only a condition on the put. I’d send If-Match with the ETag I read, and reload the manifest if the store refuses.
  - id: trusts-store
    idea: plain-transaction
    label: Says atomic writes, consistency or versioning stop the loss
    correction: An atomic put or rename still replaces the other worker’s change, and versioning only helps you recover. The write needs a condition.
    central: true
    fixedBy: [conditional-put, lost-update]
    ask: Two complete manifests arrive one after the other, both based on the same old one. What do queries see?
    reply: Only the later one, which silently overwrites the first worker’s change. I need a conditional put on the ETag, so that the store refuses the second.
  - id: lower-odds
    idea: lower-odds
    label: Relies on schedules or delays to keep workers apart
    correction: Delays and faster jobs make an overlap rarer, but one slow run still loses data. A conditional put makes the overlap harmless.
    central: true
    fixedBy: [conditional-put]
    ask: One compaction runs ten times longer than usual and overlaps the next. What protects the data?
    reply: The store has to. Each worker replaces the manifest only if it still has the ETag it read, and otherwise reads it again.
  - id: marker-race
    idea: racy-acquire
    label: Looks for a lock file or flag, then creates it
    correction: Two workers can both find no marker and both create it. Create it with `If-None-Match`, and protect the manifest with `If-Match`.
    central: true
    fixedBy: [conditional-put]
    ask: Two workers look for the marker in the same millisecond, and neither finds it. What protects the manifest?
    reply: Both would start, so the manifest needs its own protection. A conditional put with If-Match lets one commit and gives the other a 412.
  - id: local-lock
    idea: local-mutex
    label: Uses a mutex or an operating system’s file lock
    correction: A mutex or a local file lock cannot stop workers on other machines. Let the store decide with a conditional put.
    central: true
    fixedBy: [conditional-put]
    ask: The two workers run on different machines and share only the bucket. What stops the second one?
    reply: The bucket does. I’d write the manifest with If-Match on the ETag I read, so the second put fails and that worker reads again.
  - id: edit-in-place
    idea: separate-commits
    label: Changes live data files, or publishes a change in parts
    correction: A query or a crash can catch the table half changed. Write complete files under new names, then replace the manifest once.
    central: false
    fixedBy: [immutable-files]
    ask: A query starts when the worker is halfway through its writes. What does it read?
    reply: It should read the old table. I’d never modify data files. The worker writes new ones under unique names and switches the manifest in one step.
  - id: early-delete
    idea: early-delete
    label: Deletes old or unlisted files straight away
    correction: Running queries still read the old files, and another worker may be about to list its new ones. Delete only after a grace period.
    central: false
    fixedBy: [late-cleanup]
    ask: A twenty-minute query loaded the manifest just before you replaced it. Can it finish?
    reply: Only if its files still exist. I’d keep the old files for longer than the longest query or job, and let a cleanup job delete them later.
  - id: no-expiry
    idea: no-expiry
    label: Uses a lock that never expires
    correction: One crashed worker then blocks the table until an operator steps in. Use a short lease and renew it while you work.
    central: false
    fixedBy: [lease-renewal]
    ask: The holder’s machine dies on Friday night. When is that table compacted again?
    reply: It should take seconds. I’d give the lock a thirty-second TTL, renew it every ten, and stop the work if renewal fails.
    onlyWith: lock
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy worker. Renew after about a third of the TTL, so that one renewal can fail.
    central: false
    fixedBy: [lease-renewal]
    ask: With your timings, the lock runs out before the first renewal. Who is compacting the table now?
    reply: Two workers could be. I’d use a TTL of 30 seconds and renew it every 10, and stop the work if a renewal fails.
    onlyWith: lock
  - id: short-lease
    idea: guessed-ttl
    label: The lock expires before the compaction ends
    correction: A second worker then starts while the first is still healthy. Renew the lease during the work, and let the conditional put decide.
    central: false
    fixedBy: [lease-renewal]
    ask: A compaction takes four minutes. What happens when your lock’s TTL runs out after thirty seconds?
    reply: Another worker could start on the same table. So I keep the TTL at 30 seconds, renew it every 10, and stop the work if a renewal fails.
    onlyWith: lock
