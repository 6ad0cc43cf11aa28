trap:
  point: fence
  ask: What if a worker freezes just before saving, and wakes up while another worker is running the same job?
  reply: The takeover raised the job’s attempt number, and the save is conditional on the old one. So it changes no row, and that worker stops. If it also calls billing, the job’s idempotency key prevents a second charge.
deciding: [fence, lease]
whyNot:
  ask: Why not lock each job in ZooKeeper?
  reply: It would work, but it’s another cluster to run for twenty workers. A frozen worker can outlive its session and still write, so PostgreSQL has to guard the result anyway.
points:
  - id: claim
    idea: atomic-acquire
    section: fencing#claiming-a-job-from-a-table
    label: One worker starts each job
    topic: how a worker claims a job
    text: Two idle workers never both start a waiting job, and no transaction stays open while it runs.
    advice: I check and claim a job atomically, and keep no transaction open while it runs.
    detail: Checking and taking the job is one atomic step, committed before the work.
    case: Both workers start the same job. Or a frozen worker’s open transaction keeps the job locked forever.
    level: mid
    weight: 2
    ask: Two idle workers see the same waiting job. What stops both from starting it?
    reply: Each claims a job with one update that sets the owner only if the job is still free, using SKIP LOCKED. One gets the row and commits before it starts work. The other takes the next job.
    card:
      q: How does a worker take an hour-long job from a table without locking the row for an hour?
      a: It writes an owner and an expiry in one atomic update, commits, then works.
      remember: A worker checks and claims a job’s row in one atomic step, and commits before it starts the work.
    groups:
      A claim on the job’s row: [atomic-update, select-then-update, holds-row, commits-between]
      A queue, or a lock that lasts the whole job: [handed-out, lock-per-job, holds-row]
    ways:
      - id: atomic-update
        says: A worker checks and claims the row atomically, then commits before working.
        words:
          - '(?:claim|tak|grab|pick|dequeu|updat|select)\w* ~~ skip ?locked'
        unless:
          [
            '(?:transaction|lock) (?:\S+ ){0,2}(?:open|held) ~ (?:whole|entire|until|hour|throughout|while)|commit\w* (?:only )?(?:at the end|after the (?:work|job|report)|when (?:\S+ ){0,3}(?:done|finish\w*))|autocommit|(?:separate|another|second) (?:\S+ )?(?:update|statement|transaction)',
            "next transaction ~~ running",
          ]
      - id: handed-out
        says: A dispatcher, such as a queue, hands each job to one worker.
        advice: A dispatcher hands each job to one worker, so two workers never start it together.
        words:
          - "job id as (?:the )?workflow id|workflow id (?:is|=) (?:the )?job id"
          - "(?:extends?|renews?) (?:the |its )?visibility timeout"
      - id: lock-per-job
        says: A worker first wins that job’s lock outside the table.
        advice: A worker starts a job only after it has won that job’s lock.
        words:
          - "(?:job|worker) ~~ (?:advisory lock|create if absent|setnx|ephemeral node)"
      - id: select-then-update
        says: A worker checks the row with `SELECT`, then claims it by id and commits.
        flaw: Two workers can read the same job as waiting, and both updates succeed.
        words: ["(?:selects?|reads?|finds?) ~ (?:waiting|pending|queued) (?:job|row) ~ then (?:updates?|marks?|sets?)"]
        unless:
          [
            'skip ?locked|forupdate|atomic\w*|cas|serializable|still (?:waiting|pending|queued|free)|where ~ status|conditional update|advisory|rows? (?:count|affected)',
          ]
        design: { lock: none }
      - id: holds-row
        says: A worker holds the row lock in one transaction until the job finishes.
        flaw: A frozen worker keeps its transaction open, so its job stays locked for as long as its connection lasts.
        design: { lock: open-transaction }
      - id: commits-between
        says: A worker selects it `FOR UPDATE`, commits, then marks it running by id.
        flaw: The commit frees the row while it still looks waiting, so a second worker takes the same job.
        advice: I lock the row and mark it running in one transaction, and commit before working.
  - id: lease
    idea: lease
    label: A dead worker’s job moves on
    topic: how a dead worker’s job moves on
    text: Another worker soon takes over the job of a dead one, and a healthy worker keeps its job however long it runs.
    advice: A frequent heartbeat renews a short lease. Once the server sees it expire, another worker takes over.
    detail: You renew on a timer, several times per lease, and one clock judges expiry.
    case: A dead worker’s job stays “running” for hours. Or a slow, healthy worker loses its job to another.
    level: mid
    weight: 3
    ask: A worker loses power ten minutes into a job. What lets another take over?
    reply: The claim is a sixty-second lease that the worker renews every twenty seconds. When the renewals stop, the lease expires, and another worker takes the job over within about a minute.
    card:
      q: A job takes an hour. How do you notice within a minute that its worker has died?
      a: Give it a one-minute lease that the worker must keep renewing.
      remember: A long job has a short lease, renewed several times per TTL, which expires by the server’s clock.
    setsLease: true
    groups:
      A lease that it was renewing: [renewed, late-renewal, between-steps, own-clock]
      A timeout, or its shutdown handler: [short-steps, long-lease, handler]
    ways:
      - id: renewed
        says: Its short lease, renewed several times per TTL, expires by the server’s clock.
        when: "!(lease >= 1800) && !(renewal >= lease)"
        words:
          - '(?:(?:renew|heartbeat|refresh|exten[ds]|ping|prolong)\w*) ~~ (?:expir\w+|timeout|reaper|sweeper|requeue\w*|takeover|silent|stale|reclaim\w*|reassign\w*)'
        unless:
          [
            '(?:no|without) renewals?|(?:(?:renew|heartbeat|refresh|exten[ds]|ping|prolong)\w*) (?:it )?(?:only )?(?:after|between|at the end of) (?:each|every|the)',
          ]
      - id: short-steps
        says: The job runs as small steps, and the current one times out.
        advice: The job runs as short steps, and a step that times out goes to another worker.
        words:
          - "idle in transaction (?:session )?timeout"
      - id: long-lease
        says: One generous timeout, longer than the whole job, runs out.
        flaw: If a worker dies in its first minute, its job waits for that whole timeout.
        when: lease >= 7200
      - id: handler
        says: The dying worker’s shutdown handler puts the job back.
        flaw: A worker that is killed or loses power runs no clean-up, so its job stays claimed.
      - id: half-hour
        says: The job is reassigned once it has run for half an hour.
        isUnlisted: true
        flaw: A healthy job takes an hour, so every job is reassigned before it finishes.
      - id: late-renewal
        says: Its short lease, renewed at most once per TTL, expires.
        flaw: The lease runs out before its renewal arrives, so a healthy worker loses its job.
      - id: between-steps
        says: Its short lease, renewed after each long section, expires.
        flaw: A long section outlasts the short lease, so a healthy worker loses its job.
        advice: A separate heartbeat renews my short lease several times per TTL, even during a long section.
      - id: own-clock
        says: Its short lease, renewed several times per TTL, expires by the workers’ clocks.
        flaw: A worker whose clock is ahead sees live leases as expired, and takes jobs from healthy workers.
  - id: fence
    idea: fencing-check
    needs:
      - '(?:refus|reject|ignor|discard|bounc|den[iy]|drop|block|check|compar|validat|verif|enforc|condition|match|accept|fenc|guard|revok)\w*|cas|(?:turn|throw)\w* (?:\S+ )?(?:down|away|out)|only (?:\S+ ){0,3}(?:if|when|while)|where|(?:writes?|updates?|saves?|commits?) (?:\S+ ){0,2}fails?|(?:no|zero|0) rows?'
    label: A replaced worker cannot overwrite
    topic: how you stop a replaced worker’s write
    text: A worker that wakes up after a takeover cannot overwrite a result, or finish the job a second time.
    advice: Every claim gets a new fencing token, and the write itself requires the newest one.
    detail: The write compares a value that every takeover changes, or refuses second results.
    case: The old worker wakes up and saves. It overwrites the new worker’s result, or finishes the job a second time.
    level: senior
    weight: 3
    ask: A frozen worker is replaced, then wakes up and saves. What protects the result?
    reply: Every claim increments the attempt number, and every write is conditional on it. The old worker has attempt one and the row says two, so its update changes no row and it stops.
    card:
      q: A paused worker wakes up after its job was taken over. What stops it from saving its result?
      a: Every write requires the current attempt number, which the takeover incremented.
      remember: Save a job’s result only if the worker’s fencing token is still current. Every claim changes that token.
    condition:
      names:
        mine: '\$(?!max|limit)\w+|my_?\w+|mine'
        seen: 'attempts?(?:_?(?:no|num\w*|id))?|\w*(?:epoch|token|fence|generation)|(?:claim|lease|run)_?id'
      near: 'results?|sav\w+|writes?|written|done|finish\w*|complet\w+'
      rows:
        - { case: "The job is at attempt 2, and attempt 1 writes", values: { mine: 1, seen: 2 }, passes: false }
        - { case: "The job is at attempt 4, and attempt 1 writes", values: { mine: 1, seen: 4 }, passes: false }
    groups:
      A condition on the update: [own-attempt, by-status, reads-first, same-token, at-least]
      The worker’s own check, or a unique key: [first-wins, by-id, reads-first]
    ways:
      - id: own-attempt
        says: The update requires its exact fencing token or attempt number, which every claim changes.
        words:
          - '(?:(?:writ|result|sav|complet|finish|commit|updat|statement|publish)\w*) ~~ (?:conditional on|only (?:\S+ ){0,2}(?:if|when|where|under|with)|where|checks?|requires?|must match|guarded by|fenced by|predicated on) (?:\S+ ){0,4}(?:attempts?|tokens?|epoch|generation|gen|version|fence|(?:run|claim|lease|sequence|try) (?:number|id|counter)|nonce)'
          - "skip ?locked ~ (?:output|result) ~ in (?:that|the) same transaction"
        unless:
          [
            'by (?:job )?id (?:only|alone)|unconditional\w*|before (?:saving|writing)|(?:attempts?|tokens?|epoch|generation|gen|version|fence|(?:run|claim|lease|sequence|try) (?:number|id|counter)|nonce) (?:>=|>) (?:mine|my)|(?:resets?|keeps?|leaves?) (?:the )?(?:same )?attempt|or status|token is the job id',
          ]
        condition: mine == seen
      - id: stale-refused
        says: The database rejects its fencing token, because a later claim recorded a higher one.
        isUnlisted: true
        words:
          [
            '(?:postgres|database|store|temporal|engine|server|table) ~ (?:(?:refus|reject|drop|ignor|discard|bounc|block)\w*|(?:turn|throw)\w* (?:down|away|out)) ~ (?:lower|lesser|superseded|previous|older|smaller|stale|old|below|less|outdated|earlier|<) (?:\S+ )?(?:(?:attempts?|tokens?|epoch|generation|gen|version|fence|(?:run|claim|lease|sequence|try) (?:number|id|counter)|nonce)|completion|worker|revision)s?',
          ]
        design: { check: token }
        condition: mine >= seen
        unless: ['(?:token|epoch|generation) (?:\S+ ){0,4}(?:random|uuid|timestamp)|(?:random|uuid) (?:\S+ ){0,3}token']
      - id: first-wins
        says: A unique key on the job id lets only the first result in.
        advice: Results have a unique key on the job id, so only the first one gets in.
        words:
          - 'results? ~ (?:unique (?:\S+ ){0,2}(?:on|per|by)|primarykey (?:is|on)) (?:the )?job'
          - "(?:report|result) ~ (?:put if absent|create only|if not exists) ~ job id"
          - "whoever finishes first wins"
        design: { check: unique }
      - id: by-status
        says: The update requires a job that is still running, under any live lease.
        flaw: After a takeover the job is running again under a fresh lease, so the old worker’s write passes.
        words:
          - '(?:result|finish|complet|sav)\w* ~~ where (?:id = \S+ (?:id )?and )?status = running(?! (?:and|\S+ and|\S+ =))'
          - '(?:result|finish|complet|sav)\w* ~ (?:only if|conditional on) (?:the )?(?:job is )?(?:status|job) (?:is |being |= )?(?:still )?running(?! (?:and|under|with|for|by))'
          - '(?:result|finish|complet|sav)\w* ~ (?:only if|where) (?:id = \S+ and )?(?:leaseuntil|locked until|lease until|expires at|lease expires at) > now(?! (?:and|\S+ and))'
        unless:
          ['first (?:\S+ )?(?:result|finisher|writer?|one|insert) wins|(?:owner|worker|worker id|locked by) (?:=|is)']
        design: { check: none }
        condition: mine <= seen
      - id: by-id
        says: Losing the lease stops that worker, so saving by job id is safe.
        flaw: A worker can freeze after its last renewal, then overwrite its successor’s result.
        words:
          - "(?:result|final (?:write|update|save)|completion) ~ (?:by|on|with|where) (?:just |only )?(?:the )?(?:job )?id (?:only|alone)"
          - '(?:result|final (?:write|update|save)|completion) (?:\S+ ){0,3}(?:unconditional\w*|(?:just|only) by (?:the )?(?:job )?id)'
        design: { check: none }
      - id: reads-first
        says: The worker first reads the row to confirm its claim, then saves.
        flaw: The worker can freeze between that read and its write.
        words: ["before (?:saving|writing) ~ (?:reads?|rereads?|selects?|checks?) ~~ (?:and )?then (?:writes?|saves?)"]
        design: { check: client }
      - id: same-token
        says: The update requires its exact attempt number, which counts failures rather than takeovers.
        flaw: The old and the new worker can then have the same token, so the old worker’s write passes.
        advice: Every claim raises the attempt number, even a takeover, and the update requires an exact match.
      - id: at-least
        says: The update requires that the row’s attempt is at least the worker’s.
        flaw: After a takeover the row says 2 and the old worker has 1, so its write passes.
        advice: The update requires exactly the worker’s own attempt number, which every new claim raises.
  - id: checkpoint
    idea: resume
    label: A crash loses little work
    topic: how the next worker resumes
    text: The next worker continues from finished work, instead of starting the hour again.
    advice: I checkpoint to shared storage after each step. Every step, even billing, is safe to repeat.
    detail: You store each part before marking it done, and billing survives a rerun.
    case: The next worker starts the whole hour again, or skips a part that was never finished.
    level: senior
    weight: 1
    ask: A worker dies near the end of a job. Where does the next one pick up?
    reply: It redoes only the current step. The worker saves a checkpoint after each unit of work, and the next worker resumes from the last one.
    card:
      q: A worker dies 55 minutes into a one-hour job. What saves the next worker from starting again?
      a: A checkpoint in shared storage, saved after each unit of work.
      remember: A long job saves a shared checkpoint after each part’s output, so that the next worker can resume.
    ways:
      - id: resume
        says: It resumes from a shared checkpoint, saved after each part’s output.
        words:
          - '(?:split|break|cut|divid)\w* ~ (?:small|short) (?:tasks|steps|jobs|chunks|pieces)'
          - 'split\w* (?:each|the) (?:report|job) into (?:chunks|pieces|tasks|steps|parts)'
        unless:
          [
            "local (?:disk|file)|in memory|tmp|from (?:scratch|zero|the (?:start|beginning))|checkpoint (?:first|before)",
          ]
      - id: local-disk
        says: It resumes from the checkpoint on the worker’s local disk.
        flaw: The next worker runs on another machine, and cannot read that checkpoint.
        words:
          [
            '(?:checkpoint\w*|progress) (?:\S+ ){0,4}(?:to|on|in) (?:(?:its|the|a|worker|is|own) ){0,4}(?:local (?:disk|file)|memory|tmp)(?! ~ (?:upload|s 3|flush|then)\w*)',
          ]
      - id: marked-early
        says: It resumes from a shared checkpoint, committed before each part’s output.
        flaw: The part that was started but not finished is missing from the report.
        words:
          - '(?:checkpoint\w*|progress|cursor) (?:\S+ ){0,3}before (?:\S+ )?(?:start|process|build|do|run)\w* (?:each|the|a|that) (?:section|step|chunk|part)'
          - '(?:checkpoint|progress|cursor) first (?:and )?then (?:build|do|process|run|start)\w*'
          - '(?:commit|sav|writ|advanc)\w* the checkpoint ~ then (?:upload|sav|writ|stor)\w* ~ output'
      - id: bills-again
        says: It redoes the last step, and calls billing with a new request.
        flaw: The first worker may already have billed, so the customer pays twice. Billing has to recognise the call as a repeat.
      - id: skips-billing
        says: It skips jobs marked done, and I mark them right before calling billing.
        flaw: A crash between the mark and the call loses the bill. Bill before the mark, or use an outbox.
        advice: I mark a job done only after billing confirms, and that call is safe to repeat.
  - id: repeatable
    idea: idempotency-key
    section: fencing#what-fencing-does-not-fix
    label: A repeated job bills once
    topic: how a repeated job bills only once
    text: A step that runs again after a takeover does not bill the customer again.
    advice: I use the job id as the idempotency key, and retry until billing confirms.
    detail: Your key stays the same across attempts, and no crash skips the call.
    case: The next worker’s call looks new, so the customer is billed twice. Or the job already looks done, and is never billed.
    level: staff
    weight: 2
    ask: A worker dies just before or after its billing call. How is the customer billed exactly once?
    reply: It calls again, so the step must be safe to repeat. Both send the same idempotency key, made from the job id and the step, and billing charges only once.
    card:
      q: A job that may be retried calls a billing service. What goes into the idempotency key?
      a: The job id and the step, but not the attempt number.
      remember: To bill a job once, use its id as the idempotency key, and resend until billing confirms.
    ways:
      - id: job-key
        says: The job id is the idempotency key, resent until billing confirms.
        words:
          - '(?:idempotency key|dedup\w*|(?:bill|charg|invoic)\w* ~ key\w*) ~ (?:job|workflow|report)'
        unless:
          [
            'id (?:(?:and|\+|plus|with) )?(?:the |its )?(?:current )?(?:job )?(?:attempt|worker|timestamp|claim\w*|run|lease|token)',
          ]
      - id: attempt-key
        says: Each attempt has its own idempotency key, resent until billing confirms.
        flaw: The next attempt sends another key, so billing charges again.
        words:
          [
            '(?:idempotency|billing) key ~~ job id (?:(?:and|\+|plus|with) (?:the |its )?(?:step (?:and |\+ )?(?:the )?)?(?:current )?(?:attempt|worker (?:id|name)|timestamp|claim (?:id|number)|fencing token)(?! (?:\S+ )?(?:stays|is|guards|fences|for|on|limit|cap))|attempt$)',
          ]
      - id: billed-flag
        says: A “billed” flag in our database does it, so billing needs no key.
        flaw: A worker can die between the call and our record of it. The next one then charges again, or never charges.
        words: ['(?:bill|charg)\w* ~ then (?:sets?|marks?) (?:\S+ ){0,3}(?:billed|charged)(?! twice)']
        unless: ['idempotency|dedup\w*']
      - id: customer-key
        says: The customer id is the idempotency key, resent until billing confirms.
        flaw: The customer’s next job sends the same key, so billing takes it for a repeat and does not charge.
      - id: done-first
        says: The worker commits the job as done, then makes one direct billing call.
        flaw: A worker that dies between the two leaves a finished job that is never billed.
        advice: The job commits with an outbox row, resent under one idempotency key until billing confirms.
  - id: retry-limit
    idea: retry-limit
    label: A bad job cannot loop forever
    topic: how you stop a job that keeps crashing workers
    text: A job that crashes every worker stops after a few attempts, and a person hears of it.
    advice: Every claim raises a stored attempt count. After a few, I fail the job and alert.
    detail: You count attempts in storage at each claim, since crashes skip error handlers.
    case: One bad job crashes worker after worker all day, and no person hears of it.
    level: senior
    weight: 1
    ask: One job’s input crashes every worker that opens it. What happens over the next day?
    reply: I limit the attempts. After five, the job is marked as failed and we get an alert, so it can’t keep crashing workers.
    card:
      q: One job crashes every worker that takes it over. How do you end the loop?
      a: Limit the attempts, then mark the job as failed and raise an alert.
      remember: Count a job’s attempts at each claim, and fail it with an alert after a few.
    ways:
      - id: counted-claims
        says: It fails and alerts after a few attempts, counted at each claim.
        words:
          - '(?:(?:\d+|two|three|four|five|six|eight|ten|twelve|fifteen|twenty|thirty|forty|sixty|ninety)|max\w*|cap\w*|limit\w*|few|n) (?:\S+ ){0,2}(?:attempts|tries|retries|receives|claims) ~~ (?:fail\w*|dead letter\w*|dlq|alert\w*|page[sd]?)'
        unless:
          [
            '(?:catch|except|error|exception) (?:block|handler)|reset\w* the count\w*|back (?:in|into|of|on) the queue|count ~ memory',
          ]
      - id: counted-errors
        says: It fails and alerts after a few attempts, counted in the error handler.
        flaw: A crash runs no error handler, so the count never rises and the job keeps killing workers.
        words:
          [
            '(?:catch|except|error|exception) (?:block|handler) (?:\S+ )?(?:increments?|counts?|bumps?) ~ (?:count\w*|attempts?|failures?)',
            '(?:increment|bump)\w* ~ (?:only )?in the (?:catch|except|error|exception) (?:block|handler)',
            "(?:incremented|bumped|counted) only in ~ (?:catch|except|exception|error) (?:block|handler)",
          ]
      - id: backoff
        says: It is requeued with exponential backoff until it succeeds.
        flaw: Bad input never succeeds, so the job keeps crashing workers and no one hears of it.
      - id: in-memory
        says: It fails and alerts after a few attempts, counted inside the worker process.
        flaw: The count dies with the worker, so every new worker starts at zero.
mistakes:
  - id: no-expiry
    idea: no-expiry
    label: Lets a claim last until its worker gives it back
    correction: A killed worker runs no clean-up code, so its job stays claimed forever. Use a short lease that the worker must renew.
    central: true
    fixedBy: [lease]
    ask: The worker’s machine loses power and never returns. Who frees its job?
    reply: Nothing would, so the claim must expire. The worker renews a short lease while it runs. When the lease runs out, another worker takes over.
  - id: long-txn
    idea: long-transaction
    label: Keeps a transaction open for the whole job
    correction: An hour-long transaction holds a connection and delays vacuum, and a frozen worker keeps the job. Commit the claim, then renew a lease.
    central: true
    fixedBy: [claim, lease]
    ask: A worker hangs, but its database connection stays open. When does another worker get the job?
    reply: Never, while that lock is held. I’d claim the job in a short transaction and commit. The worker then renews a short lease, and another takes over if it expires.
  - id: fixed-timeout
    idea: guessed-ttl
    label: Uses one fixed timeout to decide that a worker is dead
    correction: A long timeout delays recovery, and a slow worker can still outlast it. Renew a short lease, and check the attempt number on writes.
    central: false
    fixedBy: [lease]
    ask: One worker dies after a minute. Another is healthy but needs three hours. Which timeout suits both?
    reply: No fixed timeout does. I’d use a one-minute lease that the worker keeps renewing. The healthy worker keeps its job, and the dead one’s job is taken over quickly.
  - id: trusts-lease
    idea: lock-alone
    label: Trusts a lock or heartbeat to stop the old worker
    correction: A paused worker loses its lease without knowing, then wakes up and writes. Make every write conditional on the attempt number.
    central: true
    fixedBy: [fence]
    ask: The whole process freezes just before its write, and another worker takes over. What stops that write later?
    reply: The lease can’t. Each takeover increments the attempt number, and the write is conditional on it, so the database refuses the old worker’s result.
  - id: check-then-write
    idea: check-then-write
    label: Checks ownership, then writes in a separate step
    correction: The worker can pause between the check and the write. Put the attempt number in the condition of the write itself.
    central: true
    fixedBy: [fence]
    ask: The check says the job is still yours. You then freeze for five minutes. What happens to your write?
    reply: It would overwrite the new worker’s result. The check must be part of the write, so I update only where the attempt number is still mine. If no row changes, I stop.
  - id: racy-claim
    idea: racy-acquire
    label: Picks a job without an atomic claim in the database
    correction: Two workers can both read the job as waiting, even with delays or a local mutex. Claim it with one conditional update.
    central: true
    fixedBy: [claim]
    ask: Workers on two machines read the same job as waiting in the same millisecond. Which one runs it?
    reply: Both would. I’d claim it in one update that sets the owner only if the job is still waiting. Only the worker that changed a row runs it.
  - id: exactly-once
    idea: trusts-exactly-once
    label: Says a queue, platform or token makes the work run only once
    correction: Any takeover can repeat a step, including a call to another service. Make each step safe to repeat, and accept only the current attempt’s result.
    central: true
    fixedBy: [repeatable, fence]
    ask: A worker bills the customer and dies before it reports success. What does your system do next?
    reply: It runs that step again, so the step must be safe to repeat. I send an idempotency key made from the job id, and billing ignores the second call.
  - id: fresh-key
    idea: changing-key
    label: Uses a new idempotency key for each attempt
    correction: The other service sees a new key as a new request and repeats the effect. Build the key from the job id and the step.
    central: false
    fixedBy: [repeatable]
    ask: Attempts one and two both call billing. How does billing know that it is the same charge?
    reply: Only if the key is the same. I’d build the idempotency key from the job id and the step, so it stays the same across attempts.
  - id: endless-retry
    idea: endless-retry
    label: Retries a failing job forever
    correction: A job with bad input will crash one worker after another. Limit the attempts, then mark it as failed and raise an alert.
    central: false
    fixedBy: [retry-limit]
    ask: Twenty jobs have corrupt input and can never succeed. What are your twenty workers doing tomorrow?
    reply: Still retrying them, unless I limit the attempts. After five, I mark the job as failed and alert a person.
  - id: no-guard
    idea: no-safeguard
    label: Dismisses guarding against a second worker’s writes
    correction: After a takeover, two workers can run the same job, overwrite results and bill twice. Check the attempt number, and make outside calls safe to repeat.
    central: true
    fixedBy: [fence, repeatable]
    ask: Two workers end up with the same job, and both finish. What is stored, and what does the customer pay?
    reply: Without a guard, the last write wins and we bill twice. I’d make each write conditional on the current attempt number, and send billing the same idempotency key on every attempt.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy worker. Renew after about a third of the TTL, so that one renewal can fail.
    central: false
    fixedBy: [lease]
    ask: With your timings, the lease runs out before the first heartbeat. Who has the job now?
    reply: Another worker takes it from a healthy one. I’d use a lease of 60 seconds and renew it every 20, so it survives a missed heartbeat.
