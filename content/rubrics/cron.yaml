trap:
  point: run-key
  ask: What if tonight’s job takes one second, and another instance’s clock is three seconds behind?
  reply: The late instance tries to insert the same key, because it uses the scheduled time and not its own clock. The row is still there after the job ends, so the insert fails and it sends nothing.
deciding: [run-key, each-mail]
whyNot:
  ask: Why not just use a Kubernetes CronJob?
  reply: It would make a good trigger, with one clock instead of ten. But it can still start a job twice, or not at all, so I need my own record of what was sent.
points:
  - id: run-key
    idea: unique-key
    section: use-cases#one-row-for-each-run
    label: A second start does nothing
    topic: how you stop a second start
    text: Of all the instances that fire for one scheduled run, early or late, only one does each piece of its work.
    advice: All instances claim the same permanent key, based on the scheduled time, and only one wins.
    detail: The claim must be atomic, outlast the job, and use one key everywhere.
    case: A second instance finds no matching claim, and mails everyone again. Or tonight’s claim also blocks tomorrow’s run.
    level: mid
    weight: 3
    ask: One instance starts at 02:00:00 and another at 02:00:03. What keeps the second from mailing everyone again?
    reply: Both insert a row with a unique key on the job name and the scheduled time. The database refuses the second insert, so that instance skips the run. The row stays after the job ends.
    card:
      q: Ten instances schedule the same nightly job. Which unique key lets only one start it?
      a: The job name plus the scheduled time, not the current time.
      remember: A lasting unique key on job and scheduled time lets only one instance run a nightly job.
    condition:
      names:
        last: 'last_?(?:run|fire|sched|slot|date|day|tick)\w*'
        slot: '\$?(?:today|tonight|slot|tick|sched\w*|current_date|run_date)'
      rows:
        - { case: The job last ran yesterday, values: { last: 1, slot: 2 }, passes: true }
        - { case: Another instance has just claimed tonight’s run, values: { last: 2, slot: 2 }, passes: false }
    groups:
      A unique key: [unique-row, each-statement, own-key, per-host, overwrites]
      A lock, a short claim, a lookup or a leader: [freed, read-first, one-runner, overwrites]
    ways:
      - id: unique-row
        says: It hits a lasting unique key on job and scheduled time, so it exits.
        words:
          - '(?:unique\w*|primarykey|pk|insert\w*|keyed|conflict|composite key|not exists) ~~ (?:(?:schedul\w+|planned|due|launch|logical|intended|nominal|business|billing|run|fire) (?:\S+ )?(?:time|date|day|slot|for|at|run|tick)|slot|tick|(?:job|name) (?:\S+ ){0,2}(?:date|day|night))'
        also: ['unique\w*|primarykey|pk|conflicts?|constraint|composite key|duplicate key|insert ignore|not exists']
        unless: &other-key
          - '(?:job|run) ~ (?:date|time) (?:and |plus |\+ )(?:the |its |a )?(?:instance|host|pod|node|server|uuid|random)\w*(?! (?:is |are )?(?:that|which|whose|only|as|in a|column))'
          - '(?:delet|remov|drop|clear)\w* (?:the|that|its) (?:run )?(?:row|key|record|marker)'
      - id: last-run
        says: One atomic step checks and advances the last run’s date, so nothing is due.
        isUnlisted: true
        advice: I check and advance the last run’s date atomically, so a second instance finds nothing due.
        design: { check: conditional }
        words:
          - 'lock\w* the (?:\S+ )?row ~ (?:mov|advanc|updat|set|bump)\w* (?:the )?(?:next|last) (?:run|fire)'
          - '(?:holding|under|inside|with) (?:it|(?:the|that) (?:\S+ )?lock) ~ (?:check|look|read)\w* ~~ (?:tonight|today|date|slot|scheduled)'
          - 'lock ~~ (?:column|cursor|watermark|last \w+) is (?:behind|older than|before) (?:the )?(?:current |scheduled |due )?(?:period|date|day|today|slot)'
          - "(?:cursor|watermark) ~ (?:transaction|write|update) (?:that )?only (?:succeeds|commits|applies) (?:while|if)"
      - id: named-run
        says: The workflow is named after the scheduled time, so a second start is refused.
        advice: Each workflow is named after its scheduled time, so a second start is refused.
        isUnlisted: true
        design: { check: unique }
        words:
          - '(?:workflow|execution|dedup\w*|job|task) (?:with )?(?:the )?(?:id|name) ~ (?:schedul\w+ (?:time|date|day)|date|slot|20\d\d)'
        also: ['temporal|workflow|step functions|dedup\w*|sqs|queue|cloud tasks|bull\w*|kubernetes|setnx|nx']
        unless: *other-key
      - id: each-statement
        says: Both run, but each claims a statement’s unique key before sending it.
        advice: Each statement has a permanent unique key, and only the instance that claims it sends it.
        design: { check: unique }
        words:
          - '(?:unique\w*|primarykey|pk|keyed) (?:\S+ ){0,3}(?:customer|account|user|recipient)s? (?:\S+ ){0,3}(?:date|day|period|month|night)'
          - "conditional (?:put|insert|write) (?:of |on )?(?:the )?(?:customer|account|user) (?:id )?(?:and )?(?:date|day|period|month)"
        also:
          - 'claim\w*|skip locked|conditional (?:put|insert)|before (?:\S+ )?(?:send|mail|email)\w*|on conflict|insert\w* first'
          - 'every instance|duplicate\w* (?:triggers?|runs?|starts?) (?:is|are) harmless|all (?:ten|10|instances|of them) (?:may|can|run|start|fire)|(?:fire|run|start)s? twice|no (?:leader|lock|election|run (?:row|key))|not (?:elect|care)|let (?:all|every|them)|cron ?job'
        unless: ['(?:job|run) (?:\S+ ){0,2}(?:start|current) time']
      - id: own-key
        says: It hits a lasting unique key on job and current time, and exits.
        flaw: The key differs between instances, so every insert succeeds and every instance runs the job.
        design: { lock: none, check: none }
        words:
          - '(?:unique|primarykey|pk|key) (?:\S+ ){0,3}job (?:name |id )?(?:\S+ ){0,4}(?:(?:and|plus|\+) (?:the |its )?(?:instance id|hostname|host id|pod name|node id)|(?:actual|current|local) (?:start )?time\w*)(?! (?:as|is|no|round|trunc|floor))'
          - 'insert\w* job (?:name )?now ~ unique'
          - "unique (?:on )?job (?:name )?(?:fired|started|woke) at ~~ (?:instance is|its own|local) clock"
        unless: ['round\w*|trunc\w*|floor\w*']
      - id: per-host
        says: It hits a lasting unique key on job, date and host name, and exits.
        flaw: Each instance has its own host name, so all ten inserts succeed and every instance runs the job.
      - id: job-only
        says: It hits a lasting row that is unique on the job’s name alone.
        isUnlisted: true
        flaw: Tonight’s row is still there tomorrow, so the job never runs again.
        words:
          [
            '(?:unique|primarykey|key) (?:\S+ ){0,3}(?:job (?:name )?(?:only|alone)(?! one| the| lets)|(?:only|just) (?:on )?the job (?:is )?name(?! and| plus| \+))',
          ]
      - id: freed
        says: A short-lived claim is enough, held only while the job runs.
        flaw: A one-second job frees its claim, so a late instance runs it again.
        advice: My claim on each scheduled run stays after the job ends, so late instances skip it.
      - id: read-first
        says: "A lookup is enough: it checks for tonight’s run before recording its own."
        flaw: Two instances both read “not run yet” before either writes, and both send the statements.
        advice: I check and record tonight’s run in one atomic step, so only one instance wins.
      - id: one-runner
        says: Only the elected leader runs the job, so I need no record.
        flaw: The leader is replaced just after 02:00. The new one cannot tell whether the job ran, so it repeats or skips it.
        advice: The leader first records each scheduled run atomically, so a new leader can’t start it twice.
      - id: overwrites
        says: Each claims the run by upserting itself as owner, and continues only if that succeeds.
        flaw: The write refuses no instance. Each sees its own name as the owner, and sends the statements.
        advice: My claim succeeds only if tonight’s run has no owner yet, so one instance wins.
  - id: lock-gap
    idea: lock-gap
    label: A lock alone is not enough
    topic: how you rule out a lock alone
    text: Explains why a lock alone fails, both for a short job with clock skew and for a job that outlasts the TTL.
    advice: A lock doesn’t remember that the job ran, so a late instance runs it again.
    detail: Even a renewed lock is free again when a one-second job ends.
    case: The job ends and unlocks at 02:00:01. A late instance finds the lock free at 02:00:03, and mails everyone again.
    level: senior
    weight: 2
    ask: A colleague only wraps the job in a sixty-second Redis lock. Is that enough?
    reply: A one-second job releases the lock before an instance with a slow clock asks for it, so the job runs again. A twenty-minute job outlasts the TTL, so a second run can start beside it.
    card:
      q: In which two ways can a cron job run twice under a lock with a TTL?
      a: A short job releases it before a slow clock fires. A long job outlasts the TTL.
      remember: "A lock alone does not make a job run once: a quick job releases it, and a late instance runs the job too."
    onlyWith: lock
    ways:
      - id: free-again
        says: No, a quick job releases it, so a late instance runs the job too.
        words:
          - '(?:releas|unlock|free|gone)\w* ~ before ~ (?:slow|late|skew|lag)\w*'
          - '(?:late|slow\w*) (?:\S+ )?(?:instance|clock|node|host|server) ~ finds? (?:it|the lock) (?:free|released|unlocked)'
      - id: record-stays
        says: No, a lock keeps no record that the job has run.
        isUnlisted: true
        words:
          - '(?:row|key|record|marker) (?:\S+ ){0,2}(?:stays|still there|remains|outlives) ~ (?:after|late\w*|slow\w*)'
          - '(?:never|not) (?:delet|releas)\w* ~~ (?:late|slow|skew)\w*'
          - "once (?:per|a|each) (?:night|day|run) (?:and )?(?:which|that) needs a record"
          - 'lock forgets so ~ (?:insert|keep|writ)\w* ~ (?:row|record)'
          - 'lock (?:only )?(?:stops|prevents) overlap\w* ~ (?:stops|prevents) (?:repeats?|reruns?)'
          - "(?:finished|completed|done) (?:period|run|slot|night) never (?:restarts|runs again|starts again) ~ clocks?"
          - '(?:late|slow)\w* (?:\S+ ){0,3}(?:gets|takes) the lock (?:and |but )?(?:finds|sees) ~ (?:done|due|finished|ran)'
      - id: renew
        says: No, it can expire mid-job, but a heartbeat that renews it fixes that.
        flaw: A one-second job still releases it, so a late instance repeats it.
        words: ['(?:renew\w*|heartbeat\w*) (?:\S+ ){0,3}(?:would |will )?(?:fix|solve)e?s? (?:both|it all|everything)']
      - id: clocks
        says: No, the clocks differ, but syncing them with NTP closes that gap.
        flaw: Timers and networks still make an instance late, and it then finds the lock free.
  - id: resume
    idea: resume
    label: A crashed run is finished
    topic: how a crashed run gets finished
    text: If the instance dies halfway, the unfinished run is noticed and completed, and a healthy run is left alone.
    advice: Another instance atomically takes over the unfinished work, but only once the owner goes silent.
    detail: A takeover must notice a dead instance, and leave a healthy twenty-minute run alone.
    case: The job dies at 02:07, and half the customers get nothing. Or a healthy run looks dead, and a second starts beside it.
    level: senior
    weight: 2
    ask: The instance running the job dies at 02:07. What happens to the unfinished run?
    reply: The run’s row records its start, its end and a heartbeat. If the heartbeat stops before the end, another instance takes over with a conditional update and resumes the run.
    card:
      q: How can other instances tell that a nightly job crashed halfway?
      a: Its row has a start time, but no end time by the deadline.
      remember: When a nightly job’s heartbeat stops, another instance takes the run over with a conditional update.
    groups:
      Another instance takes over after some time: [overdue, sweep, too-soon, unclaimed]
      The job frees the run, or marks it done: [done-at-start, on-error]
    ways:
      - id: overdue
        says: Another instance takes over with a conditional update once the heartbeat stops.
        words:
          - '(?:overdue|deadline|stale|heartbeat\w*|lease) ~~ (?:takeover|takes? (?:it )?over|taken over|resum\w+|reclaim\w*|picks? (?:it )?up)'
        unless: ["temporal|step functions|visibility timeout"]
      - id: platform
        says: My scheduler notices the failure and restarts the run.
        advice: My scheduler notices that the instance has died, and restarts the unfinished run.
        isUnlisted: true
        words:
          - 'quartz ~ recover\w*|requests ?recovery'
          - '(?:dies|crash\w*|visibility timeout) ~ redeliver\w*'
          - 'redeliver\w* (?:\S+ ){0,2}crash\w*'
      - id: sweep
        says: Its claims lapse by themselves, so the next worker takes the remaining statements.
        words:
          - "(?:dies|crashes) ~ rows? (?:unlock|are (?:unlocked|released|freed))"
          - '(?:crash\w*|dies) ~ leaves (?:\S+ )?(?:rows?|work) (?:for|to) (?:the )?others?'
          - '(?:crash\w*|dies) ~ next (?:tick|poll|leader|instance) (?:finishes|picks up|continues|resumes)'
      - id: done-at-start
        says: I mark the run as done when it starts, so it’s never repeated.
        flaw: A run that dies halfway looks finished, so the other customers never get their statements.
        words:
          - 'mark\w* (?:the (?:row|run|job) |it )(?:as )?(?:finished|done|complete\w*) (?:right |immediately |as soon )?(?:when it is (?:inserted|claimed)|as (?:it|the job) starts|at the start|up ?front|before (?:\S+ ){0,2}(?:start|run|send)\w*)'
      - id: too-soon
        says: Another instance claims it with a conditional update when the run is a few minutes old.
        flaw: A healthy run can take twenty minutes, so a second one starts beside it.
        words:
          - '(?:no end|not (?:finished|done|ended)|unfinished|still running) (?:\S+ ){0,2}(?:after|within|in) (?:[1-9]|10|a|one|two|three|five|ten|sixty|60|30|thirty) (?:s|seconds?) ~ (?:takeover|takes? over|resum\w+)'
          - '(?:no end|not (?:finished|done|ended)|unfinished|still running) (?:\S+ ){0,2}(?:after|within|in) (?:[1-9]|10|a|one|two|three|five|ten) min\w* ~ (?:takeover|takes? over|resum\w+)'
          - '(?:reassign|takeover|restart|reclaim|rerun)\w* ~ (?:started at|start time|started) (?:is )?(?:more than|over|older than) (?:[1-9]|10|one|two|three|five|ten) min\w*'
        unless: ['(?<!no |without |without a )(?:heartbeat|renew|progress)\w*|skip locked']
      - id: on-error
        says: Its error handler frees the run, and another instance claims the remaining work.
        flaw: A machine that dies runs no error handler. No instance takes over, and the remaining customers get nothing.
      - id: unclaimed
        says: Every instance that sees it overdue restarts it, with no claim needed.
        flaw: Nine instances notice together and all restart the job, so several can reach the same customer at once.
  - id: each-mail
    idea: repeatable-work
    label: A rerun skips what was sent
    topic: how a rerun knows what was sent
    text: A run that starts again does not mail the customers who already have tonight’s statement.
    advice: I track each mail by customer and date, so only a mail in flight can repeat.
    detail: Save each mail’s record as you go, under the customer and the scheduled date.
    case: The rerun mails 500 customers again. Or their record has no date, and they never get another statement.
    level: mid
    weight: 3
    ask: The job is restarted after mailing 4,000 customers. What keeps them from getting a second statement?
    reply: I keep a unique row for each customer and statement date, and mark it as sent. The second run skips the customers that are done.
    card:
      q: How do you make a job that e-mails every customer safe to run again?
      a: Keep a unique row for each customer and run. Skip those marked as sent.
      remember: Record each mail by customer and date, so that a rerun skips those already sent.
    groups:
      A record of what was sent: [row-each, progress, customer-only, at-end, no-gap]
      A key or a token on each mail: [provider-key, per-attempt, fencing-token]
    ways:
      - id: row-each
        says: I save a record per customer and date, mail by mail.
        words:
          - '(?:row|record|marker|entry|key|keyed|unique|flag|status|log|ledger|table)s? ~ (?:customer|account|recipient|user)s? (?:id )?(?:and |plus |\+ )?(?:the )?(?:statement |billing |run )?(?:date|day|period|month|night|run|slot)'
        unless: ['(?:customer|account) (?:id )?(?:and |plus |\+ )(?:the )?(?:attempt|uuid|random|timestamp)']
      - id: provider-key
        says: The mail provider drops repeats of my idempotency key, customer plus date.
        advice: Each mail’s idempotency key is the customer plus the date, so the provider drops repeats.
        words:
          - '(?:idempotency|dedup\w*) (?:key|id) ~ (?:customer|account|user|recipient) ~ (?:date|day|period|month|night|run|slot)'
      - id: progress
        says: Only the run’s current owner advances a stored cursor, after every mail.
        advice: Only the run’s current owner advances the stored cursor, and it does so after every mail.
        words:
          - '(?:cursor|checkpoint\w*|last (?:\S+ )?(?:customer|account) id) ~ after (?:each|every) (?:mail|email|send|customer|statement|one)'
      - id: customer-only
        says: I commit a lasting record per mail, unique on the customer id alone.
        flaw: Last night’s record is still there, so no customer ever gets another statement.
        words:
          - '(?:unique|keyed|key|primarykey) (?:\S+ ){0,3}(?:(?:customer|account) (?:id )?(?:alone|only(?! once| one| if))|(?:only|just) (?:on |by )?(?:the )?(?:customer|account)(?: id)?(?! (?:id )?(?:and|plus|\+)))'
      - id: at-end
        says: I commit the sent records in one transaction, only after the whole batch.
        flaw: A crash loses the list, so the next run mails those customers again.
        advice: I commit a record after every mail, so only a mail in flight can repeat.
        words:
          - '(?:writ|sav|record|mark|commit|flush|insert)\w* (?:\S+ ){0,3}(?:all|list|customers|flags|rows|statements) ~ (?:at the (?:very )?end|(?:when|once|after) the (?:whole )?(?:job|run|batch) (?:ends|finishes|is done))'
      - id: per-attempt
        says: Each mail gets a unique idempotency key, which is new for each attempt.
        flaw: The rerun is a new attempt, so its keys match nothing and it mails every customer again.
        advice: Each mail’s idempotency key is the customer plus the date, so the provider drops repeats.
        words:
          - '(?:mail|email|statement) ~ (?:idempotency|dedup\w*) key (?:is |= )?(?:a )?(?:new|fresh|random) uuid ~ (?:send time|each (?:attempt|try|send)|every (?:attempt|try|send))'
          - '(?:unique|keyed|key|row|record) (?:\S+ ){0,3}(?:customer|account) (?:id )?(?:and |plus |\+ )(?:the |a )?(?:attempt|send time\w*|current time\w*|(?:fresh |new |random )uuid)'
          - "(?:unique|keyed) (?:on |by )?(?:customer|account) (?:id )?attempt"
      - id: local
        says: The instance keeps its own local list of the customers it has mailed.
        isUnlisted: true
        flaw: The instance that takes over cannot read that list, so it mails those customers again.
        advice: I record each mail in shared storage, so only a mail in flight can repeat.
      - id: fencing-token
        says: Each mail carries my lock’s fencing token, so stale ones are rejected.
        flaw: The mail provider checks no fencing token. The rerun has the newest token anyway, so it mails those customers again.
      - id: no-gap
        says: No crash can ever duplicate a mail, because I record each one immediately.
        flaw: The instance dies after a mail leaves and before its record. The rerun mails that customer again.
  - id: which-worse
    idea: skip-or-repeat
    label: A rule for mail in doubt
    topic: how you handle an e-mail that is in doubt
    text: Decides whether skipping this job or running it twice is worse.
    advice: I resend a mail that’s in doubt, because a missing statement is worse than a duplicate.
    detail: Recording first can lose a mail, and sending first can double it. Choose one.
    case: After a crash, one mail may or may not have left. Resending can double it, and skipping can lose it.
    level: staff
    weight: 1
    ask: The instance crashes just as it sends one customer’s e-mail. What does the rerun do about that customer?
    reply: It sends the e-mail again, because a missing statement is worse than a duplicate. For a money transfer, I’d rather stop and check than pay twice.
    card:
      q: After a crash, a job cannot tell whether it sent an e-mail. What decides whether to resend it?
      a: Which does more harm, a missing e-mail or a duplicate.
      remember: "If a crash leaves an e-mail in doubt, decide which is worse: a duplicate or a missing one."
    ways:
      - id: resend
        says: It resends, because a missing statement is worse than a duplicate.
        words:
          - '(?:accept|prefer)\w* (?:an? |the )?(?:rare |occasional )?duplicate (?:\S+ )?(?:over|to|versus) (?:an? )?(?:miss\w*|gap|skip\w*|lost)'
      - id: hold-back
        says: It holds that mail for review, since a duplicate is worse.
        advice: If a mail is in doubt, I hold it for review, because a duplicate is worse.
        words:
          - '(?:duplicate|twice|double\w*) (?:\S+ )?is worse'
      - id: trust-flag
        says: It checks the “sent” flag, which commits in one transaction with the mail.
        flaw: The mail gateway is not part of your transaction, so the flag can be wrong after a crash.
      - id: servers-drop
        says: It sends again, since mail servers drop a duplicate of the same statement.
        flaw: Mail servers promise no such thing, so the customer can get both.
      - id: mark-first
        says: It misses no one, since I mark each mail as sent before sending.
        flaw: A crash after the mark and before the mail leaves that customer without a statement.
        advice: I mark each mail after sending it, because a missing statement is worse than a duplicate.
        words:
          - '(?:mark|commit|record)\w* ~ as sent (?:first|before) ~~ (?:only (?:ever )?(?:give|cause|produce|mean)s? (?:a )?duplicates?|(?:so|gives|that is) at least once)'
  - id: no-promise
    idea: no-exactly-once
    label: No promise of exactly once
    topic: how far you can promise exactly once
    text: Says that no scheduler can promise to run a job exactly once.
    advice: No scheduler can promise exactly once, because we can crash between sending and recording.
    detail: No key or lock can tell whether a mail left just before a crash.
    case: Support promises “never again”. Then a machine dies between sending and recording, and a customer gets two statements.
    level: staff
    weight: 1
    ask: Support wants to promise that no customer will ever get two statements again. What do you tell them?
    reply: I can’t promise exactly once. A scheduler can fire twice or not at all, and we can crash between sending an e-mail and recording it. Duplicates will be rare, but still possible.
    card:
      q: A job records every e-mail after sending it. Why can it still not promise exactly once?
      a: It can crash after sending an e-mail and before recording it.
      remember: No job can promise to send a mail exactly once, because sending and recording are two steps.
    ways:
      - id: gap-remains
        says: I can’t promise that, because sending and recording are two steps.
      - id: unique-key
        says: I can promise that, because my database commits each statement exactly once.
        flaw: The key guards your database. A mail can leave just before a crash, with nothing recorded.
      - id: consensus
        says: I can’t promise that until the scheduler runs on consensus, like Raft.
        flaw: Consensus can agree on who runs the job, but not on whether a mail left before a crash.
mistakes:
  - id: lock-alone
    idea: lock-alone
    label: Trusts a lock alone to make the job run once
    correction: A lock only shows who is working now. Once it is released or expires, a late instance runs the job again. Record the run in a unique row.
    central: true
    fixedBy: [run-key, lock-gap]
    ask: The job finishes and unlocks at 02:00:01. Another instance’s clock reaches 02:00 two seconds later. What happens?
    reply: It finds the lock free and runs the job again. So I’d insert a row with a unique key on job name and scheduled time, and keep it. The late insert fails.
  - id: one-runner
    idea: single-server
    label: Relies only on a leader or one chosen server
    correction: If that server fails, the run is lost, or its replacement repeats it. Record the run and each statement in the database.
    central: true
    fixedBy: [run-key, resume]
    ask: The server in charge is replaced at 02:00:02. How does the new one know whether to run the job?
    reply: It needs a record. I’d keep a unique row for each job and scheduled time, with its start and end. The new server skips a finished run and resumes an overdue one.
  - id: trusts-tool
    idea: trusts-exactly-once
    label: Says a scheduler or queue guarantees exactly once
    correction: A scheduler can start a job twice or not at all, and a queue can redeliver. Make the job itself safe to repeat.
    central: true
    fixedBy: [each-mail, no-promise]
    ask: Your platform loses contact with the job halfway and starts it again. What do customers get?
    reply: Duplicates, because no scheduler can promise exactly once. I’d record each customer’s statement as sent, so that a second run skips it.
  - id: timing
    idea: lower-odds
    label: Relies on synchronised clocks or delays
    correction: Better clocks and random delays only change the odds. Two instances can still both start. Let a unique key refuse the second run.
    central: true
    fixedBy: [run-key]
    ask: Two instances happen to start in the same millisecond. Which one sends the statements?
    reply: Timing can’t decide that. Both insert a row with a unique key on job name and scheduled time. Only the one whose insert succeeds runs the job.
  - id: check-first
    idea: check-then-write
    label: Checks for an earlier run, then acts in a separate step
    correction: Two instances can both read “not run yet” before either writes. Claim the run first, with one insert on a unique key.
    central: true
    fixedBy: [run-key]
    ask: Two instances both read “not run yet”. What stops the second one?
    reply: Nothing, so the check and the write must be one step. Each inserts a row that is unique on job name and scheduled time, and the database refuses the second.
  - id: wrong-key
    idea: changing-key
    label: Uses a key that differs between instances
    correction: The current time, a host name or a random id gives each instance its own key, so every insert succeeds. Use the scheduled time.
    central: true
    fixedBy: [run-key]
    ask: Two instances start three seconds apart. Which key does each write, and do they collide?
    reply: They would differ, so both would run. The unique key must be the job name plus the scheduled time, which is the same on every instance.
  - id: deletes-row
    idea: forgotten-key
    label: Removes the run’s record when the job ends
    correction: After a short run, an instance with a slow clock finds no record and runs the job again. Keep the row and mark it finished.
    central: true
    fixedBy: [run-key, resume]
    ask: The job ends and cleans up at 02:00:01. What does an instance that is three seconds late find?
    reply: Nothing, so it would run again. I’d keep the unique row for that job and scheduled time, and record the end in it. Then the late insert fails.
  - id: atomic-mail
    idea: atomic-effect
    label: Says a transaction, flag or token makes e-mail exactly once
    correction: The mail gateway cannot roll back or check a fencing token. A crash between sending and recording loses or repeats one e-mail, so choose which.
    central: false
    fixedBy: [no-promise, which-worse]
    ask: The process dies just as it calls the mail gateway. Does your database know whether the e-mail left?
    reply: No. Sending and recording are separate steps, so I can’t promise exactly once. For a statement, I’d rather send it twice than not at all.
  - id: resend-all
    idea: repeat-all
    label: Sends everything again after a crash
    correction: Every customer reached before the crash gets a second statement. Record each statement, and skip the sent ones when you resume.
    central: false
    fixedBy: [each-mail]
    ask: The first run crashed after 9,000 e-mails. How many duplicates does your retry send?
    reply: It would send 9,000. I’d keep a row for each customer and run, and mark it as sent. The retry then skips the customers that are done.
  - id: local-guard
    idea: local-mutex
    label: Uses a guard that works on only one machine
    correction: Each instance has its own mutex, memory and local files, so all ten pass. Claim the run in a database that they share.
    central: true
    fixedBy: [run-key]
    ask: The ten instances run on ten machines. How does the second one see the first one’s guard?
    reply: It can’t. They need the shared database. Each inserts a row with a unique key on job name and scheduled time, and only one insert succeeds.
  - id: no-record
    idea: no-safeguard
    label: Dismisses a record of runs or statements as unnecessary
    correction: Without a record, a late or restarted instance cannot know what was sent. Keep a unique row for each run and each statement.
    central: true
    fixedBy: [run-key, each-mail]
    ask: An instance restarts at 02:05. How does it know which statements have gone out tonight?
    reply: It can’t know without a record. I’d keep a unique row for the job and scheduled time, and a row for each customer’s statement, so that it skips the sent ones.
