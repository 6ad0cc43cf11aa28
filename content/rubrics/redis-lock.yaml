trap:
  point: safe-release
  ask: What if a worker freezes for fifteen minutes just as it finishes a report, and then carries on?
  reply: Its key expires, and another worker may render the report again, which is harmless. When it wakes, its release script no longer finds its own value in the key, so it deletes nothing.
deciding: [safe-release, atomic-acquire]
whyNot:
  ask: Why not Redlock, which takes the lock on three of five servers?
  reply: Redlock survives a lost server, but needs several independent ones, and a paused worker still outlives its lock. A second render is harmless, so one Redis is enough.
points:
  - id: atomic-acquire
    idea: atomic-acquire
    label: One winner, and no stuck lock
    topic: how a worker takes the lock
    text: Of the workers that ask at once, only one gets the report, and a crash at any moment does not block it forever.
    advice: One atomic step creates the report’s shared key with a TTL, only if it doesn’t exist.
    detail: One atomic step must create the shared key with its expiry.
    case: Two workers both get the report. Or one dies before setting the expiry, and the report stays locked forever.
    level: mid
    weight: 3
    ask: Two workers want one report, and either could crash. How do they lock it?
    reply: One SET with NX and PX. It creates the key only if it is absent and sets the expiry in the same command. One worker wins, and a crash cannot leave the lock stuck.
    card:
      q: Why do `NX` and `PX` belong in the same `SET` when you acquire a Redis lock?
      a: A crash between two separate commands would leave a lock that never expires.
      remember: Acquire a Redis lock with one `SET NX PX`, on a key that is named after the resource.
    groups:
      With `SET`: [one-set, two-commands, without-nx, plain-set, own-key, no-ttl]
      With `SETNX`, a script or a library: [one-set, script, two-commands, own-key, no-ttl]
    ways:
      - id: one-set
        says: Each sends `SET NX PX` on a key named after the report.
        words:
          - '(?:setnx|nx|an ex) (?:(?!then|next|second|after|followed)\S+ ){0,4}(?:px|ex|pee ex)|(?:px|ex) (?:\S+ ){0,3}nx'
        also: ['px|ex|ttl|expir\w+|lifetime|timeout|duration']
        unless: ['pipelin\w+ ~ (?:setnx|p?expire)']
      - id: script
        says: One Lua script, like Redisson’s, creates the missing key with its TTL.
        words:
          - '(?:use|using|with|take) ~ (?:redisson|redsync|redis py) ~~ (?:\w*lock)'
      - id: stream
        says: A Redis stream hands each report to one worker, and idle ones are reclaimed.
        isUnlisted: true
        advice: Redis hands each report to one worker, and another reclaims it if that worker goes silent.
        design: { lock: queue }
        words: ["xreadgroup|consumer group|b?lmove|b?rpoplpush"]
        also: ['x(?:auto)?claim|reclaim\w*|requeue\w*|reaper|sweeper']
      - id: two-commands
        says: Each sets the free key, then immediately sends `EXPIRE`.
        flaw: Two commands are not atomic, even in a pipeline. If only the first arrives, the lock never expires.
        words:
          - 'setnx ~~ (?:followed by|and then|then) p?expire ~ (?:round trip|batch\w*)'
          - 'setnx (?:\S+ ){0,3}p?expire ~ pipeline\w*'
          - 'pipelin\w+ (?:\S+ ){0,2}setnx (?:\S+ ){0,3}p?expire'
        unless: ["multi|lua ~ setnx"]
      - id: without-nx
        says: Each sends one atomic `SET XX PX` on the report’s key.
        flaw: Without `NX`, any worker can overwrite a held lock. `XX` writes only a key that exists, so no worker can even take a free one.
        words: ['set (?:\S+ ){0,10}xx (?:and |with )?(?:px|ex|an? ttl|an expiry)|set ~ (?:px|ex) (?:\S+ )?xx']
        unless: ["nx|setnx"]
      - id: plain-set
        says: Each takes the free key with an ordinary, atomic `SET PX`.
        flaw: Without `NX`, a `SET` overwrites a held lock, so two workers can both win. Checking first still leaves a gap.
      - id: own-key
        says: Each sends `SET NX PX` on a key named after report and worker.
        flaw: Each worker locks a different key, so all of them succeed.
        design: { lock: none, check: none }
        words:
          - 'set lock (?:report |job )(?:id )?(?:\d+ )?(?:worker|host)(?: ?id| uuid|name)? (?:token|uuid|random|nonce|1) nx'
          - "key (?:name )?(?:is named (?:after|by)|includes|is made of) ~ (?:worker|host)(?: ?id| ?name)"
          - "key (?:is )?lock (?:report |job )?(?:id )?(?:worker|host)(?: ?id|name)(?! as)"
          - "(?:one|a|own) (?:lock )?key (?:per|for each) worker"
        unless: ["(?:heartbeat|liveness) key"]
      - id: no-ttl
        says: Each sets the free key without a TTL, and clears old locks.
        flaw: Redis never frees a crashed holder’s key. Workers that judge its age by their own clocks can remove a live lock.
  - id: unique-value
    idea: unique-value
    label: A worker knows its own lock
    topic: how a worker recognises its own lock
    text: A worker can tell its own lock from that of any other holder, even on the same host.
    advice: The key holds an id that no other holder can have, even in the same process.
    detail: Two holders must never share a value, even in one process.
    case: Two holders store the same value. The late one takes the other’s lock for its own, and deletes it.
    level: mid
    weight: 2
    ask: Workers take the lock in turn. What does each store in the key?
    reply: A random value, such as a UUID, that is new for each attempt. It lets a worker tell its own lock from the next holder’s.
    card:
      q: Why is the host name a poor value for a Redis lock?
      a: Two attempts on one host could release each other’s locks. Use a random value for each attempt.
      remember: Store a new random value in a Redis lock for every attempt, so that no two holders share one.
    groups:
      A random value, like a UUID: [random, holder-name, at-start]
      Another id, a word or the time: [holder-name, host, report-id, clock]
    ways:
      - id: random
        says: Each stores a random UUID, new for every attempt.
        words:
          - '(?:u?random\w*|unique|fresh|new|one time|unguessable) (?:(?!holder|owner|delay|wait|time|sleep|backoff|interval|jitter)\S+ ){0,2}(?:value|token|id|string|uuid|nonce|bytes)'
          - '(?:value|token) (?:\S+ ){0,3}(?:random|uuid|nonce|ulid)'
        unless:
          - "redisson"
          - '(?:uuid|token|value|id) ~ (?:at (?:\S+ )?(?:start ?up|boot|start)|per (?:process|worker|host|deploy\w*)|config\w*|hard ?coded|constant)'
      - id: counter
        says: Each stores the next number from a shared `INCR` counter.
        isUnlisted: true
        words:
          - '(?:hincrby|incr\w*) (?:its|the|a) generation'
      - id: holder-name
        says: Each stores a per-thread id, like client UUID plus thread id.
        words:
          - '(?:uuid|client id) (?:and|plus|\+) (?:the )?thread id'
          - "consumer name ~ unique|unique consumer name"
          - "xreadgroup ~~ records the (?:owner|consumer)"
      - id: at-start
        says: Each stores its process’s unique UUID, shared by its threads.
        flaw: Two attempts in one process store the same value, so the late one can delete the other’s lock.
        words:
          - '(?:uuid|token|value) ~ (?:once|at (?:\S+ )?(?:start ?up|boot)) ~~ (?:all|every|shared?|reus\w+) (?:\S+ ){0,3}(?:threads?|attempts?|locks?|workers|acqui\w+)'
        unless: ["thread id|counter|attempt number"]
      - id: host
        says: Each stores its host name, or just “locked”.
        flaw: Two workers can then store the same value, so each can delete the other’s lock.
        words:
          [
            'value (?:is|=) (?:just |only )?(?:the |my |its )?(?:worker is )?hostname(?! (?:and|plus|with|\+))',
            'value (?:is|=) (?:just |only )?the (?:report|job) id(?! (?:and|plus|with|\+))',
          ]
        unless: ["uuid|nonce|random (?:value|token|suffix)"]
      - id: report-id
        says: Each stores the report’s unique id.
        flaw: Every holder of this report then stores the same value, so each can delete the other’s lock.
      - id: clock
        says: Each stores the current timestamp, which is always new.
        flaw: Two workers can read the same time, and then neither can tell whose lock it is.
        words:
          [
            '(?:value|token) (?:is|=) (?:just )?(?:the |a )?(?:current|unix) (?:unix )?(?:time|timestamp)(?! (?:and|plus|with|\+))',
          ]
        unless: ["uuid|nonce|random (?:value|token|suffix)"]
  - id: safe-release
    idea: owner-check
    label: A late release does no harm
    topic: how a worker releases the lock
    text: A worker that finishes late never deletes the next holder’s lock.
    advice: Redis deletes the key only if it still holds my unique value, in one atomic step.
    detail: Redis must check your value as it deletes. A pipeline doesn’t.
    case: A’s lock expires, and B takes it. A’s late release deletes B’s lock, so C renders beside B.
    level: mid
    weight: 3
    ask: Worker A finishes late, and B holds the lock. What does A’s release do?
    reply: Nothing. Release is a Lua script that compares the value and deletes the key only if it is still mine, in one atomic step.
    card:
      q: How do you release a Redis lock that may already have passed to another worker?
      a: Compare the value and delete in one step, with a Lua script or `DELEX … IFEQ`.
      remember: Release a Redis lock with one Lua script, which deletes the key only if it holds your value.
    groups:
      It checks the key, and then deletes it: [one-step, watch, two-calls, exists]
      It only deletes the key, or lets it expire: [no-delete, plain-delete]
    ways:
      - id: one-step
        says: One Lua script deletes the key if it holds A’s value.
        design: { check: owner }
        # Lua’s “not equal” is lost in the words.
        typed: '^(?![^]*~=[^\n]{0,30}then\s+(?:return\s+)?redis\.p?call\(.del)'
        words:
          - '(?:lua|script\w*|eval|atomic\w*|server side) ~~ (?:compar\w+|match\w*|equals?|mine|ours|owner\w*|my (?:own )?(?:token|value|id|uuid)|argv|check\w* (?:the |its )?(?:token|value|uuid)) ~~ (?:del|delet\w+|remov\w+|unlink)'
          - '(?:compar\w+|owner\w*|match\w*|check\w* (?:the )?(?:token|value)) ~ (?:del|delet\w+|remov\w+) ~ (?:lua|script|atomically|one (?:atomic )?step)'
          - 'owner ~ same script ~ delet\w+'
          - 'unlock\w* ~ (?:library|redisson) only (?:lets|allows) the own\w+'
        unless:
          - 'pipelin\w+ ~ (?:del|get)|del ~ pipelin\w+'
          - '(?:script|eval) ~~ (?:client|worker) (?:then )?(?:issues|sends|calls) ~ del|second (?:eval|script) ~ delet\w+|(?:differs|not match|!=) ~ (?<!not |never |nothing |else |otherwise )del'
      - id: watch
        says: A sends `WATCH`, compares its value, then deletes inside `MULTI`.
        design: { check: owner }
        words: ['watch(?:es)? ~~ (?:del\w* ~ multi|multi ~ del\w*)']
      - id: no-delete
        says: A just lets the key expire.
        advice: I just let the key expire, so I can never delete another worker’s lock.
        design: { check: owner }
        words:
          - "xack"
          - "never (?:(?:renew|extend) or (?:delete|release)|(?:delete|release) or (?:renew|extend))"
        unless: ['(?:lua|script) ~~ del\w*']
      - id: two-calls
        says: A sends `GET`, compares the value in its own code, then sends `DEL`.
        flaw: Another worker can take the lock between your `GET` and `DEL`, and you delete its key. `MULTI` without `WATCH` doesn’t prevent that.
        design: { check: none }
        words:
          - '(?:get|compar\w+|check\w*) ~~ (?:del|delet\w+) ~ (?:pipelin\w+|multi)'
          - '(?:pipelin\w+|multi) (?:\S+ ){0,3}get ~ del'
          - 'get ~ compares? ~ in the (?:app\w*|client|code) (?:and )?then (?:sends |calls )?del'
        unless: ["watch(?:es|ed)?(?! dog)"]
      - id: exists
        says: One Lua script atomically deletes the key if it still exists.
        flaw: The next holder’s key exists too, so a late worker deletes it.
        design: { check: none }
        words:
          - '(?:script|lua) ~ check\w* (?:\S+ ){0,4}exists? (?:and|then) (?:then )?del\w*'
          - '(?:script|lua) ~ del\w* (?:\S+ ){0,3}if (?:it|the key) (?:still )?exists(?! and| with)'
      - id: plain-delete
        says: A sends a single `DEL`, which Redis runs atomically.
        flaw: If the lock has passed to another worker, that `DEL` removes the other worker’s lock.
        design: { check: none }
  - id: renewal
    idea: renewal
    label: Long renders, quick recovery
    topic: how your lock handles long renders and crashes
    text: The lock lasts through a ten-minute render, is free soon after a crash, and a worker that has lost it stops.
    advice: I renew a short TTL early, only if the lock is still mine. Otherwise I stop.
    detail: Renewals must check the owner and beat the expiry. `EX` takes seconds, `PX` milliseconds.
    case: The lock expires during a render, or outlasts a crash by far. Or a late worker renews another’s lock, and both keep rendering.
    level: senior
    weight: 2
    ask: One render takes ten minutes. Another crashes after two seconds. How does your lock handle both?
    reply: I use a thirty-second TTL, and a watchdog extends it every ten seconds if the value is still mine. If the extension fails, the worker stops. After a crash, the key expires quickly.
    card:
      q: Work under a Redis lock takes one to ten minutes. How do you set the TTL?
      a: Keep it short and extend it with an ownership check. Stop if the extension fails.
      remember: Renew a Redis lock well before it expires, and only if it is still yours. Otherwise, stop the work.
    setsLease: true
    groups:
      I renew the lock: [extend-own, blind, takes-back, late-heartbeat]
      I set one fixed TTL: [long-ttl, short-ttl]
    ways:
      - id: extend-own
        says: A watchdog renews early if it’s mine, and otherwise I stop.
        words:
          - '(?:exten[ds]|renew|refresh|watch ?dog|heartbeat|p?expire|push|bump|top|reset|prolong)\w* ~~ (?:if|while|as long as|provided|when|after) ~ (?:mine|ours|match\w*|own\w*|(?:my|our|its|same) (?:\S+ )?(?:value|token|uuid|id|number|nonce))'
        when: "!(renewal >= lease)"
        unless: ['take it back|(?:keeps?|carr\w+ on|continues?) (?:on )?(?:render|work|going)\w* anyway']
      - id: library
        says: A library’s watchdog renews the lock, and I stop if it’s lost.
        isUnlisted: true
        words: ['watchdog (?:\S+ ){0,2}(?:renew|extend)\w*']
        also: ["redisson"]
      - id: blind
        says: I renew whenever the key exists, as `PEXPIRE` and `SET XX` do.
        flaw: Those commands don’t check the owner. A worker that has lost the lock extends the next holder’s key, and keeps rendering.
        words:
          - '(?:heartbeat|watchdog|timer|renew\w*|extend\w*) ~ set (?:\S+ ){0,3}xx'
          - '(?<!(?:never|not) (?:\S+ )?)(?:p?expire|renews?|extends?) ~~ (?:without|no need to|not) (?:check|look|compar|read)\w* (?:\S+ ){0,2}(?:value|token|owner\w*)'
          - "(?:sends?|calls?|does|runs?|(?:renews?|extends?) (?:it )?with) (?:a )?(?:plain|bare|unconditional) p?expire"
          - 'every \S+ (?:s|seconds?) (?:\S+ )?set (?:\S+ ){0,2}xx'
      - id: takes-back
        says: A watchdog renews early, and I keep rendering even if refused.
        flaw: The key may be another worker’s by then, so both render. Setting the key again also steals that worker’s lock.
        words:
          - '(?:exten|renew)\w* fails? ~ (?:sets? (?:the key|it) again|overwrit\w+)(?! with nx)'
      - id: long-ttl
        says: I set one TTL, long enough to outlast any render.
        flaw: A worker that crashes after two seconds then blocks its report for the whole TTL.
        words:
          - '(?:setnx|nx) ex (?:3[6-9]\d\d|[4-9]\d{3}|\d{5,})'
          - '(?:ttl|expiry) (?:is|of|to|=) (?:an?|one|two|six|\d+) (?:hours?|h|days?)(?! would| blocks| means| is)'
        unless: ['cap\w*|at most|max\w*|(?:done|result|finished) (?:marker|key)']
      - id: short-ttl
        says: I set one TTL under ten minutes, so crashes clear quickly.
        flaw: A ten-minute render outlasts that TTL, so a second worker starts beside a healthy one.
      - id: late-heartbeat
        says: I renew if it’s mine, with at least a full TTL between heartbeats.
        flaw: The key expires before its renewal, so a healthy worker loses the lock.
  - id: best-effort
    idea: efficiency-lock
    label: A rare duplicate is acceptable
    topic: how you deal with a second render
    text: Says that a pause or a lost key can still let two workers run, and accepts this because a duplicate only wastes work.
    advice: A pause or a Redis crash can always cause a second render, and I accept that.
    detail: A pause stops the heartbeat too, even with replicas or Redlock.
    case: You promise one render at a time. A worker freezes past its expiry, wakes up and renders beside the next holder.
    level: senior
    weight: 2
    ask: Can a report ever be rendered twice?
    reply: It is best effort. A long pause or a Redis restart can still let two workers run. That only wastes one render, so I accept it. I would not protect money with this lock.
    card:
      q: A pause or restart can give a Redis lock two holders. When is it still a good choice?
      a: When a duplicate only wastes work and cannot damage data.
      remember: A pause or a crash of Redis can give a lock two holders, so use it only where a duplicate just wastes work.
    ways:
      - id: accept
        says: A long pause or a Redis crash can cause that, which I accept.
      - id: never-two
        says: It can’t, because the lock is atomic and my heartbeat renews it.
        flaw: A pause stops the heartbeat too, so the key expires and two workers render.
      - id: redlock
        says: A pause can cause that, and Redlock would rule it out.
        flaw: A paused worker’s lock expires on five servers just as it does on one.
      - id: replica
        says: A pause can cause that, but with a replica, a Redis crash can’t.
        flaw: Replication is asynchronous, so a failover can still lose the key.
        words:
          - "replica ~ failover can never lose (?:a|the) (?:lock|key)"
  - id: backoff
    idea: backoff
    label: Waiting workers cost little
    topic: how the other workers wait
    text: Workers that find the lock taken neither flood Redis nor wait forever.
    advice: Workers that don’t get the lock back off until a deadline, or take another report.
    detail: A crashed holder announces nothing, so waiters need a deadline.
    case: Nineteen workers flood Redis with retries, or wait forever for a release that never comes.
    level: senior
    weight: 1
    ask: Nineteen workers find the lock taken. What do they do next?
    reply: They retry after a random delay and give up at a deadline, or move on to another job. Before rendering, they check whether the report already exists.
    card:
      q: Your `SET … NX` returns nil because the Redis lock is taken. How should you retry?
      a: After a random delay, and only up to a deadline.
      remember: A worker that finds a lock taken retries with backoff and jitter, until a deadline.
    ways:
      - id: retry-later
        says: They retry with backoff and jitter, until a deadline.
        words:
          - '(?:retr\w+|back\w* ?off|sleep\w*) ~ (?:jitter\w*|random\w*) ~~ (?:deadline|give up|limit|max\w*|timeout)'
      - id: other-work
        says: They pick another report, and don’t sit idle.
        words:
          - '(?:others?|losers?|loses|workers?|taken|busy|held) ~ (?:tak|pick|mov|skip|go|tr[iy]|grab|block)\w* (?:\S+ ){0,3}(?:another|next|different|other) (?:report|job|work|task|one|entry)'
      - id: notified
        says: They wait for a release message, with a timeout.
        advice: Workers that don’t get the lock wait for a release message, with a timeout.
        isUnlisted: true
        words: ['(?:subscrib\w+|pub ?sub|blpop|keyspace) ~~ (?:timeout|give up|deadline)']
      - id: spin
        says: They retry immediately, to take the lock without delay.
        flaw: Nineteen workers then flood Redis for ten minutes and render nothing.
      - id: message-only
        says: They wait for the release message, however long it takes.
        flaw: A holder that crashes publishes nothing, so the waiters sleep forever.
        advice: I put a timeout on the wait, because a crashed holder sends no release message.
        words: ['(?:subscrib\w+|pub ?sub) ~~ (?:no timeout|without (?:a |any )?timeout|indefinitely|forever)']
mistakes:
  - id: two-step-expiry
    idea: two-step-expiry
    label: Sets the expiry in a second command
    correction: A crash between the two commands leaves a lock that never expires. Use one `SET` with `NX` and `PX`.
    central: true
    fixedBy: [atomic-acquire]
    ask: The worker is killed right after it creates the key. When is the lock free again?
    reply: Never, with two commands. I’d use a single SET with NX and PX, so the key and its expiry are created together.
  - id: set-without-nx
    idea: racy-acquire
    label: Takes the lock with a plain SET, or checks first
    correction: Two workers can both see no key, and a plain `SET` succeeds for both. With `NX`, Redis checks and writes in one step.
    central: true
    fixedBy: [atomic-acquire]
    ask: Two workers reach your SET in the same millisecond. Which one is refused?
    reply: Neither, unless I add NX. One SET with NX and a TTL creates the key only if it is absent, so the second gets nil.
  - id: no-expiry
    idea: no-expiry
    label: Gives the lock no expiry
    correction: A killed worker runs no cleanup code, so the report stays locked. Set a TTL in the command that acquires the lock.
    central: true
    fixedBy: [atomic-acquire]
    ask: The holder’s machine loses power. Who removes the key?
    reply: Redis should. I’d acquire with SET NX PX, so the key has an expiry from the moment it exists.
  - id: plain-delete
    idea: blind-release
    label: Releases without checking the owner
    correction: If your lock has expired, a plain `DEL` removes the next holder’s lock. Compare your value and delete in one step.
    central: true
    fixedBy: [safe-release]
    ask: A’s key expires and B acquires the lock. Then A finishes. Whose key does it delete?
    reply: It would delete B’s. I need a script that atomically deletes the key only if it still holds my random value.
  - id: get-then-delete
    idea: two-step-release
    label: Checks the owner and deletes in separate calls
    correction: The lock can expire and change hands between `GET` and `DEL`. Use a Lua script or `DELEX … IFEQ`.
    central: true
    fixedBy: [safe-release]
    ask: Your GET returns your value. The key then expires and B acquires it. What does your next command do?
    reply: It deletes B’s lock. The compare and the delete must be one atomic step, so I’d put them in a Lua script.
  - id: shared-value
    idea: shared-value
    label: Uses a value that two attempts can share
    correction: A constant, report id, host name or thread id can match another attempt’s lock. Generate a random value each time.
    central: false
    fixedBy: [unique-value]
    ask: Two attempts store the same value, one after the other. How does the first know the lock is no longer its own?
    reply: It cannot. Each attempt needs its own random value, such as a fresh UUID.
  - id: guessed-ttl
    idea: guessed-ttl
    label: Relies on a very long TTL, or one shorter than the job
    correction: A long TTL blocks the report after a crash, and a short one expires during slow renders. Use a short TTL and renew it.
    central: false
    fixedBy: [renewal]
    ask: With your TTL, what happens to the slowest render, and how long does a crash block the report?
    reply: One fixed number cannot suit both. I’d use thirty seconds, extend it every ten while I still own the key, and stop if that fails.
  - id: blind-renewal
    idea: blind-renewal
    label: Extends or retakes the lock without checking the owner
    correction: The key may belong to another worker by now. Extend it only if it holds your value, in one step, and stop otherwise.
    central: false
    fixedBy: [renewal]
    ask: A wakes from a pause, and B now holds the lock. What does A’s next heartbeat do?
    reply: It should fail. The renewal script extends the TTL only if the value is still A’s, and A stops working when it fails.
  - id: never-two
    idea: lock-alone
    label: Claims that two workers can never run at once
    correction: A pause stops the watchdog too, and a restart, eviction or failover can lose the key. Say that duplicates are rare and harmless here.
    central: true
    fixedBy: [best-effort]
    ask: The holder’s whole process freezes for longer than the TTL, then resumes. How many workers are rendering?
    reply: Possibly two. The lock is best effort, and that is acceptable because a duplicate only wastes some compute.
  - id: overbuilt
    idea: overbuilt
    label: Insists on Redlock, consensus or fencing for harmless work
    correction: A rare duplicate costs one render. That does not justify more servers or token checks, so one Redis is enough.
    central: false
    fixedBy: [best-effort]
    ask: What would a lost lock cost us here, compared with running what you propose?
    reply: Only one wasted render. A rare duplicate after a restart is harmless, so a single Redis is good enough.
  - id: client-clock
    idea: local-clock
    label: Lets workers judge expiry from a stored timestamp
    correction: Workers’ clocks differ, so one can take over a live lock. Let Redis expire the key with `PX`.
    central: false
    fixedBy: [atomic-acquire]
    ask: One worker’s clock is fifteen minutes ahead. What does it do with a lock that was just taken?
    reply: It would steal it. I’d let Redis handle the expiry, with one SET that has both NX and PX.
  - id: busy-wait
    idea: endless-retry
    label: Retries in a tight loop or without a deadline
    correction: Waiting workers then load Redis and do no useful work. Retry after a random delay, and give up at a deadline.
    central: false
    fixedBy: [backoff]
    ask: Nineteen workers run your retry loop for ten minutes. What happens to Redis and to the other reports?
    reply: Both suffer. Workers should back off with a random delay, give up at a deadline and move on to other jobs.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lock then expires under a healthy worker. Renew after about a third of the TTL, so that one renewal can fail.
    central: false
    fixedBy: [renewal]
    ask: With your timings, the key expires before the first renewal. Who is rendering the report now?
    reply: Two workers are. I’d use a TTL of 30 seconds and extend it every 10 while the value is still mine.
