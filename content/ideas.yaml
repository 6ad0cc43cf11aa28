# The ideas of the whole product. Rubrics refer to them, and a text is read as claims about them.
# `Idea` in lib/practice/claim.ts explains the fields. Attempts store the ids, so they are permanent.
# Groups of words, which `signs` use as <name>.
words:
  read: 'read|reads|reading|reread|select|selects|get|gets|fetch\w*|load|loads|reload\w*|quer(y|ies)|check\w*|recheck\w*|look\w*|peek\w*|ask|asks|asking|see if|sees?|verif\w+|confirms?|compar\w+|search\w*|counts?|find\w*|lists?|exists|head|test|tests|validat\w+|assert\w*|describe|refreshes'
  write: 'writ(e|es|ing)|updat\w+|sets?|setting|sav(e|es|ing)|insert\w*|creat(e|es|ing)|puts?|upload\w*|marks?|stores?|books?|reserves?|charg(e|es|ing)|bills?|sends?|decrement\w*|subtract\w*|debit\w*|overwrit\w+|assign\w*|commit\w*|withdraw|lowers?|proceeds?|go(es)? ahead|incr\w*|calls?|makes?|setex|runs?|bumps?|adds?|takes? one|registers?'
  then: "then|afterwards?|after that|later|next|followed by|follows? (it )?up|->|if (so|not|none|it|its|there|the|that|yes|ok|free|still)|when (it|there|the|that)"
  lock: '(red|try|shed)?locks?(?! free)|raft|consensus|znode|locked|locking|mutex|semaphore|setnx|redisson|leases?|leader|election|elect\w*|zookeeper|etcd|consul|synchroni[sz]ed|owner|holder|heartbeats?|watchdog|session'
  safe: '(can|will|could|does|do) (not|never)|never|nobody|no one|nothing|no way|no (\w+ )?(race|situation|overlap|duplicates?|double|second|two|problem|chance|window|gap)|impossible|only (ever )?(has )?(one|1|once|writer)|exactly (one|once)|single|safe|safely|enough|sufficient|suffices|guarantee\w*|ensur\w+|makes? sure|prevents?|preventing|protects?|stops?|rules? (it |that )?out|solv\w+|fix(es|ed)|handle[sd]|covers?|covered|takes? care|airtight|watertight|disappears?|go(es)? away|will do|fine|plenty|harmless|correctness|no (\w+ )?overs\w+|the whole job|keeps? (\w+ ){1,3}(out|apart|from)'
  needless: 'unnecessary|pointless|useless|needless|redundant|overkill|overrated|superfluous|clutter|superstition|optional|over ?engineer\w*|not (\w+ )?(needed|necessary|required|worth)|(buys?|adds?|gains?) (us |you )?(little|nothing|only)|in the way|more trouble|not see the point|no point|wasted|too much|only (extra )?work'
  forgo: 'no need (for|to|of)|not (\w+ )?(need|bother\w*|have to|want|believe in|see the point)|no point|needs? no|skip|omit|leave out|do without|(would|will|do) not (\w+ )?(use|add|make|put|set|guard|protect|check|verify|send|keep|store)'
  guard: 'condition\w*|constraints?|unique\w*|idempotency|guard\w*|fenc\w+|tokens?|epochs?|versions?|checks?|cas|ifmatch|etag|dedup\w*|where|transactions?|attempt numbers?|keys?|table|record\w*|ledger|history|track\w*|optimistic|validat\w+|compar\w+|protect\w*|predicate|rules?|refus\w+|reject\w*|coordination|log'
  runner: "queues?|fifo|kafka|sqs|rabbitmq|celery|temporal|airflow|quartz|kubernetes|cronjob|schedulers?|forbid|platform|framework|engine|broker|consumer|(one|single) worker|token"
  expiry: 'ttl|\w?expir\w+|leases?|timeouts?|timer|deadline|lifetime|px|ex'
  silence: 'timeout\w*|no (\w+ )?(reply|answer|response|confirmation)|not (\w+ )?(hear|answer\w*|respond\w*|repl\w+|confirm\w*)|nothing (comes|back)|silen\w+|exception|error|crash\w*|dies|50\d|unknown|pending'
  instantly: "immediately|instantly|instant|straight away|right away|at once|as soon as|the moment|right after|on the spot|asap"
  paying: 'pays?|paying|paid|payments?|checkout|charg\w+|card|provider|gateway|stripe|psp|(five|ten|\d+) (minutes?|min)|hour|job|report|work|api|webhook|service|user|confirm\w*'
sound:
  - id: no-lock-needed
    name: The store can decide without a lock
    section: seat-14a#would-a-lock-work
    cards: [need-a-lock-conditions, use-cases-first-question, answer-template-empty-blanks]
  - id: conditional-write
    name: Conditional write
    section: seat-14a#the-fix-check-and-write-in-one-step
    cards: [seat-14a-conditional-update, alternatives-row-count, alternatives-version-conflict, use-cases-s3]
    opposites: [no-safeguard]
    terms:
      - 'conditional(?:ly)? (?:updat|writ|put|decrement|debit)\w*'
      - "(?:update|write|put) (?:is )?conditional"
      - "cas|ifmatch|version (?:check|column)"
      - 'optimistic (?:lock|concurrency)\w*'
  - id: unique-key
    name: Unique key
    section: seat-14a#when-there-is-no-row-yet
    cards: [seat-14a-constraint, use-cases-cron-key]
    opposites: [no-safeguard]
    terms:
      - "unique (?:constraint|index|key|row)s?"
      - "exclusion constraint|exclude using"
  - id: idempotency-key
    name: Idempotency key
    section: idempotency#make-the-retry-harmless
    cards: [use-cases-payment-answer, lost-replies-key-when, alternatives-key-first]
    opposites: [changing-key, no-safeguard]
    terms:
      - "idempotency (?:key|token)s?"
  - id: atomic-counter
    name: Atomic counter
    section: rate-limits#rate-limiting
    cards: [need-a-lock-counter, use-cases-rate-limit]
    opposites: [check-then-write]
    terms:
      - "atomic (?:counter|increment)|incr|incrby"
  - id: one-transaction
    name: All or nothing in one transaction
    section: sql#a-transaction-is-not-enough
    cards: [sql-one-transaction, seat-14a-five-nights]
    opposites: [separate-commits]
  - id: lock-order
    name: Locking in a fixed order
    section: sql#two-rows-two-orders
    cards: [sql-lock-order]
    opposites: [any-order]
  - id: row-per-unit
    name: One row for each thing that can run out
    section: sql-locks#booking-five-nights-together
    cards: [seat-14a-five-nights]
    code:
      - "exclusion constraint|exclude using"
  - id: expiring-hold
    name: A hold that expires
    section: seat-14a#holding-a-seat-during-checkout
    cards: [use-cases-reservation, seat-14a-expired-hold, seat-14a-confirm]
  - id: payment-order
    name: Authorise, confirm, capture
    section: seat-14a#taking-the-money
    cards: [practice-booking-payment-order, seat-14a-checkout-order]
  - id: hot-row
    name: Relieving a hot row
    section: scale#hot-rows
    cards: [options-db-hot-row, sql-split-row]
  - id: source-of-truth
    name: The database has the last word
    section: scale#when-redis-and-the-database-disagree
    cards: [need-a-lock-stock-drift, need-a-lock-conditions]
  - id: load-limit
    name: Limiting the load on the database
    section: scale#flash-sales
    cards: [alternatives-waiting-room]
  - id: scale-out
    name: Planning for more load
    section: lock-service#what-the-service-cannot-promise
    cards: [lock-service-shard, lock-service-session, numbers-renewal-load]
  - id: lost-update
    name: Lost update
    section: sql#a-transaction-is-not-enough
    cards: [seat-14a-race, use-cases-s3, sql-transaction-alone]
  - id: immutable-files
    name: Immutable files behind one pointer
    section: use-cases#files-and-objects
    cards: [fencing-pointer, practice-file-immutable-files]
  - id: late-cleanup
    name: Deleting old files late
    section: use-cases#files-and-objects
    cards: [practice-file-late-cleanup, fencing-pointer]
  - id: efficiency-lock
    name: A lock that only saves work
    section: redis#first-ask-what-it-is-for
    cards: [thirty-seconds-purposes, decide-cheap-lease, need-a-lock-in-front]
  - id: correctness-lock
    name: Choosing a lock for correctness
    section: trade-offs#which-one-to-choose
    cards: [trade-offs-needs-token, decide-cheap-lease]
  - id: redlock-limits
    name: What Redlock cannot promise
    section: redlock-debate#summarising-the-debate
    cards: [redlock-kleppmann-time, redlock-both-agree, redlock-antirez-tokens]
  - id: one-rebuilds
    name: One request rebuilds
    section: caches#stopping-a-cache-stampede
    cards: [redis-stampede]
  - id: serve-stale
    name: Serving the old copy
    section: caches#stopping-a-cache-stampede
    cards: [redis-stampede]
  - id: check-again
    name: Checking again under the lock
    section: caches#stopping-a-cache-stampede
    cards: [redis-check-again, practice-cache-stampede-check-again]
  - id: atomic-acquire
    name: Acquiring in one step
    section: redis#acquire
    cards: [options-redis-acquire, options-setnx, sql-skip-locked]
  - id: unique-value
    name: A value for each holder
    section: redis#acquire
    cards: [three-mistakes-same-value, lost-replies-identity, options-release]
    code:
      - '(?<=set (?:\S+ ){1,5})(?:uuid|random)(?: \S+){0,2}(?= nx)'
  - id: owner-check
    name: Owner check on release
    section: redis#release-and-extend
    cards: [options-release, three-mistakes-blind-delete, three-mistakes-get-compare-del]
    code:
      - 'get keys 1 = argv 1 (?:\S+ ){0,4}del|delex (?:\S+ ){1,3}ifeq'
    opposites: [blind-release]
    terms:
      - "compare and delete|delex"
      - '(?:delete|release|unlock)s? (?:\w+ ){0,2}only if|only (?:delete|release|unlock)s? (?:\w+ ){0,2}if'
  - id: backoff
    name: Backing off
    section: redis#waiting-for-the-lock
    cards: [other-mistakes-jitter]
  - id: lease
    name: Lease
    section: redis#acquire
    cards: [bathroom-key-trade, recall-ttl-too-long, leases-formula]
    terms:
      - 'ttl|leases?|px|expir\w+'
  - id: renewal
    name: Renewal
    section: redis#when-the-work-takes-longer-than-the-lease
    cards: [recall-ttl-dilemma, leases-failed-renewal, leases-third]
    terms:
      - 'renew\w*|heartbeat\w*|watchdog|extend(?:s|ed|ing)?|prolong\w*'
  - id: step-down
    name: Stopping before the lease ends
    section: leader-election#stopping-in-time
    cards: [leases-failed-renewal, leader-election-deadline, leases-count-from]
  - id: hand-over
    name: Handing over cleanly
    section: leader-election#failure-detection-and-flapping
    cards: [other-mistakes-shutdown]
  - id: split-brain
    name: Split brain
    section: leader-election#when-the-old-leader-comes-back
    cards: [decide-client-go, use-cases-leader]
  - id: fencing-check
    name: Fencing check
    section: fencing#what-the-resource-must-do
    cards: [fencing-who-checks, recall-fencing-token, use-cases-leader, fencing-equal-token]
    opposites: [no-safeguard, lock-alone]
    terms:
      - "fenc(?:ing|e) (?:tokens?|numbers?)"
      - "^(?:fencing|an epoch)$|(?:add|use) (?:fencing|an epoch)"
      - '(?:refus|reject)\w* (?:\w+ ){0,4}(?:lower|older|stale|old) (?:token|epoch|number)s?'
  - id: token-first
    name: Storing the token before reading
    section: fencing#when-the-old-write-arrives-first
    cards: [fencing-seal, fencing-gap]
    terms:
      - 'seal\w*|install\w*|(?:writ|record|stor)\w* (?:\w+ ){1,2}(?:token|epoch) (?:\w+ ){0,8}before (?:\w+ ){0,3}read\w*'
  - id: fencing-limits
    name: Where fencing cannot work
    section: fencing#what-fencing-does-not-fix
    cards: [decide-payment-token, answer-template-no-compare]
  - id: majority-log
    name: A log on a majority
    section: lock-service#design-your-own-lock-service
    cards: [lock-service-commit, lock-service-token]
    terms:
      - "majority|quorum"
  - id: majority-side
    name: Only the majority side grants
    section: leader-election#five-servers-split-three-and-two
    cards: [follow-ups-cap, leader-election-minority]
  - id: logged-expiry
    name: Expiry through the log
    section: lock-service#what-the-service-cannot-promise
    cards: [lock-service-new-leader]
  - id: lock-gap
    name: Why a lock does not make a job run once
    section: use-cases#cron-jobs-the-job-that-ran-twice
    cards: [use-cases-cron, decide-dedup]
  - id: resume
    name: Resuming after a crash
    section: fencing#claiming-a-job-from-a-table
    cards: [leases-takeover]
  - id: repeatable-work
    name: Work that is safe to repeat
    section: use-cases#one-row-for-each-run
    cards: [redlock-rerun, practice-cron-each-mail, practice-kubernetes-leader-idempotent-reconcile]
  - id: skip-or-repeat
    name: Choosing between missing and double
    section: use-cases#can-a-scheduler-guarantee-one-run
    cards: [redlock-skip-or-repeat, practice-cron-which-worse]
  - id: no-exactly-once
    name: Exactly once cannot be promised
    section: use-cases#can-a-scheduler-guarantee-one-run
    cards: [redlock-skip-or-repeat, other-mistakes-forbid, lost-replies-exactly-once]
  - id: retry-limit
    name: A limit on attempts
    section: fencing#a-worker-dies-during-an-hour-long-job
    cards: [fencing-bad-job, practice-long-job-retry-limit]
  - id: unknown-result
    name: A call with an unknown result
    section: idempotency#a-timeout-means-unknown
    cards: [use-cases-payment-crash, sagas-timeout]
  - id: record-first
    name: Recording before calling
    section: idempotency#the-card-was-charged-and-then-you-crashed
    cards: [lost-replies-pending, alternatives-key-first]
  - id: reconciliation
    name: Reconciliation
    section: idempotency#the-card-was-charged-and-then-you-crashed
    cards: [lost-replies-pending]
  - id: window-edge
    name: The burst between two windows
    section: rate-limits#rate-limiting
    cards: [scale-window-edge, practice-rate-limit-window-edge]
  - id: outage-choice
    name: Failing open or closed
    section: scale#what-if-the-lock-service-is-down
    cards: [follow-ups-fail-open]
  - id: compensation
    name: Undoing finished steps
    section: sagas#steps-and-compensations
    cards: [sagas-compensate]
  - id: saved-progress
    name: Saving a saga’s progress
    section: sagas#when-the-worker-crashes-or-a-step-times-out
    cards: [practice-order-saga-survive-crash, sagas-outbox]
  - id: irreversible-last
    name: The step that cannot be undone goes last
    section: sagas#steps-and-compensations
    cards: [sagas-irreversible]
  - id: stuck-compensation
    name: A compensation that keeps failing
    section: sagas#when-a-compensation-keeps-failing
    cards: [sagas-stuck]
  - id: stop-harm
    name: Stopping the harm first
    section: incidents#after-a-double-charge
    cards: [practice-double-charge-stop-harm, idempotency-incident]
  - id: scope-from-provider
    name: Finding the affected in the provider’s records
    section: incidents#after-a-double-charge
    cards: [idempotency-evidence, practice-double-charge-find-affected]
  - id: cause-from-evidence
    name: Finding the cause from evidence
    section: incidents#after-a-double-charge
    cards: [idempotency-evidence, practice-double-charge-find-cause]
  - id: safe-repair
    name: A repair that is safe to repeat
    section: incidents#after-a-double-charge
    cards: [idempotency-refund, practice-double-charge-refund-once]
mistake:
  - id: lock-alone
    name: Trusting a lock alone
    section: seat-14a#would-a-lock-work
    cards: [use-cases-payment-crash]
    signs:
      - "(setnx|<lock>) … (plain|normal|ordinary) (<write>|reads?)"
      - "(you are|i is|you is) alone"
      - '(just|simply|only) (\w+ ){0,3}(lock|redlock|mutex|election)'
      - '(nobody else|no one else|(only|just|exactly) one (\w+ )?(worker|pod|leader|writer|node|server|holder|request)) … (can|could|ever|any|at a time)'
      - "<lock> … <safe>"
      - "<safe> … <lock>"
      - '(whoever|only the (one|\w+)) … <lock>'
      - "(that|this) way … <safe>"
      - '<lock> … (unlock\w*|releas\w+)'
      - '(fenc\w+|tokens?) … <needless>'
    unless:
      [
        'fenc\w+|epochs?|conditional\w*|unique (key|constraint|index)|idempotency|forupdate|database lock|best effort|per term',
        "(through|over|on) (that|the) (same )?(connection|session)",
      ]
  - id: trusts-timing
    name: Trusting a long TTL or tuned timeouts
    section: fencing#why-checking-the-lease-cannot-close-the-gap
    cards: [three-mistakes-safe-ttl, leases-heartbeat-pause, recall-ttl-dilemma]
    signs:
      - "grace period|long enough"
      - "<expiry> … longer than … pauses?"
      - "last check"
      - '(check\w*|validat\w+|asks?) … (right|just) before'
      - '(shorten|lengthen|raise|increase|tune)\w* … <expiry>'
      - '(<expiry>|watchdog|heartbeats?|renew\w*|wait\w*|sleep\w*|grace|long enough|longer|gc|zgc|pauses?|hour|minutes) … <safe>'
      - '(just|simply) (\w+ )?(raise|bump|increase|extend|make|set|wait|sleep) … (<expiry>|longer|before)'
      - "(right|just|immediately) before … <read>"
  - id: stops-in-time
    name: Trusting the old holder to stop in time
    section: fencing#why-checking-the-lease-cannot-close-the-gap
    cards: [leases-heartbeat-pause]
    signs:
      - "(sends?|broadcasts?|tells?|kills?) … (old (one|leader)|kill)"
      - '(heartbeat|watchdog|probe|callback|listener|watch|message|kill\w*|onstoppedleading|context|exits?|notices?|shut\w*|told|tells?) … (before|in time|<instantly>|so it stops|<safe>)'
  - id: trusts-redlock
    name: Trusting Redlock for correctness
    section: redlock-debate#summarising-the-debate
    cards: [redlock-what-it-fixes, redlock-kleppmann-time, redlock-both-agree]
    signs:
      - 'redlock|(independent|standalone|stand alone|separate) (redis\w*|masters|nodes)'
  - id: lower-odds
    name: Making the race rarer
    section: seat-14a#the-race-in-four-steps
    cards: [seat-14a-race]
    signs:
      - 'random\w*|jitter|stagger\w*|sleep\w*|delay\w*|spread\w*|apart|offset|unlikely|negligible|odds|rare\w*|grey\w*|real time|ntp|chrony|clocks?'
      - "(longer|raise|increase|bump) … (ttl|expiry|cache)"
      - "ttl … longer"
    unless: ["also|as well|in addition|on top"]
  - id: check-then-write
    name: Checking, then acting in a second step
    section: seat-14a#the-race-in-four-steps
    cards: [seat-14a-race, seat-14a-conditional-update, pauses-gap]
    contradicts: [conditional-write, unique-key, idempotency-key, atomic-counter, fencing-check]
    signs:
      - '(<read>|renew\w*) … (just|right) before'
      - "if statement"
      - '<read> … <write> … (separate\w*|next line|two steps)'
      - "(check|checks|exists check) … <safe>"
      - "if … (then|and afterwards) … <write>"
      - '(get|read|select) (\w+ ){0,4}(set|put|write|update)'
      - "<read> … <then> … <write>"
      - "<read> … (before|beforehand) … (<write>|each|every)"
      - "before … <read>"
      - "<read> … and (then )?<write>"
      - "<read> … (plain|normal|ordinary|separate|second|unconditional) (<write>|query|statement|call|step)"
    unless:
      [
        'script|lua|atomically|again under the lock|(then|and) (re ?check\w*|check\w* again)|idempotency key|unique (key|constraint|index)|conditional\w*|ifmatch|cas|where clause|same (statement|transaction as the write)',
      ]
  - id: racy-acquire
    name: Acquiring in two steps
    section: redis#acquire
    cards: [options-redis-acquire]
    undoes: [atomic-acquire, one-rebuilds]
    signs:
      - 'regular set|right after (the )?(select|finding|check\w*)'
      - "<read> … (<then>|if|before|and) … (<write>|hang|takes?|claims?)"
      - "(plain|normal|ordinary) (set|update|put)|without (the )?nx|synchroni[sz]ed|in memory lock|xx (px|ex)"
      - 'random\w* … (pick|row|sleep|poll)\w*'
      - '(pick|poll)\w* … random\w*'
    unless: ['skip locked|forupdate|(?<!without the )nx|setnx|conditional\w*|ifmatch|script|lua']
  - id: plain-transaction
    name: Trusting a plain transaction or an atomic write
    section: sql#a-transaction-is-not-enough
    cards: [practice-booking-conditional-update, practice-file-conditional-put]
    contradicts: [conditional-write]
    signs:
      - '(rely\w*|default) … (transaction|isolation)'
      - '(transaction\w*|acid|begin|read committed|repeatable read|isolation|snapshot|atomic|consistent|versioning|primary) … (<safe>|waits|one (at a time|after)|notices|apart)'
      - "(just|simply) … transaction"
      - '<read> … <write> … (in|inside) (\w+ ){1,3}transaction'
    unless: ['conditional\w*|rechecks?|where clause|unique (key|constraint|index)']
  - id: locks-missing-row
    name: Locking rows that do not exist yet
    section: sql#where-a-row-lock-does-nothing
    cards: [options-db-insert]
    signs:
      - '(lock\w*|forupdate|freeze) … (bookings|reservations|stays|range)'
      - '(bookings|reservations|stays) … (forupdate|lock\w*)'
  - id: local-mutex
    name: A guard inside one process
    section: seat-14a#would-a-lock-work
    cards: [practice-booking-conditional-update, practice-cache-stampede-one-rebuilds]
    contradicts: [atomic-counter]
    signs:
      - "lock file in|fcntl|module level|concurrenthashmap|independent"
      - "(file|os|operating system) lock|atomic(reference|integer|long)|heap|sqlite|single (copy|instance)|(its|their) own"
      - 'synchroni[sz]ed|mutex\w*|semaphore\w*|reentrant\w*|flock|static|singleton|threading|lock statement|pid file|event loop|single thread\w*|sticky'
      - 'in (\w+ )?(memory|process)|local(ly)?(?! limit)|(global|level|plain) variable|hash ?map|per (server|process|instance|pod)'
      - '(each|every) (\w+ )?(server|process|box|instance|pod|node) … (own|itself|alone|share|allows?|counts?)'
      - "replicas (to |= )?(one|1)|(one|single|1) (replica|pod)"
    unless:
      [
        'fall\w* back|fallback|(is|goes) (down|unavailable)|outage|in front|as well|sync\w* (\w+ )?(to|with) redis|singleflight',
      ]
  - id: no-safeguard
    name: Doing without the safeguard
    section: redis#first-ask-what-it-is-for
    cards: [use-cases-first-question]
    contradicts: [conditional-write, unique-key, idempotency-key, atomic-counter, fencing-check]
    signs:
      - '(not|never) (\w+ )?(going to use|enforce)|(does|do) not have (a|any) (pre)?condition|accept (\w+ ){0,2}double|live without'
      - "<needless> … <guard>"
      - 'let (them|it|everyone|both|the last) (\w+ ){0,2}(write|through|win|hit|query|rebuild)|latest wins|unguarded|only logs?|either way'
      - '<guard> ((?!so |but |lock |redis )\S+ ){0,9}?<needless>'
      - "<forgo> … <guard>"
      - '(no|without) (\w+ ){0,2}<guard>'
      - '(accepts?|saves?|takes?|stores?|applies) (whatever|what it|anything|them all|every write)|dumb|last (\w+ ){0,2}wins'
      - 'refund\w*|chargebacks?|by hand'
      - '(everyone|everybody|(every|each|all|the) (\w+ )?(miss|misses|requests?)) … (hits?|quer(y|ies)|rebuilds?|go(es)? to|reach\w*)'
  - id: changing-key
    name: A key that changes between attempts
    section: idempotency#make-the-retry-harmless
    cards: [lost-replies-key-when, sagas-timeout]
    undoes: [idempotency-key, unique-key]
    signs:
      - "(hostname|current time|timestamp) … (key|token)"
      - "(key|uuid|id) … (each|every) (claim|attempt|retry|time|invocation)"
      - "(each|every) (time|claim) … (new|random|fresh) (uuid|key)"
      - '(append|add)\w* the (attempt|retry) (number|count\w*)|not the same'
      - '(key|token|name|unique|dedup\w*|uuid|id) … ((attempt|retry|try) (number|count\w*|suffix)|(plus|and|\+) (the )?attempt|millis|current (minute|second)|the (time|moment)|trace id|server name|per (run|attempt|request|call|try))'
      - '(timestamp|hostname|(retry|attempt) (count\w*|number)) … (in|of) the key'
      - '(rotat|regenerat|generat)\w* … (key|uuid|id) … (again|each|every|retry)'
      - '(takeover|restart|crash) … (new|fresh) (\w+ )?(key|id|uuid)'
      - '(dedup\w*|hash|same) … amount'
      - '(new|fresh|different|another|random|own) (\w+ ){0,2}(uuid|key|id|token|reference|name|suffix)s? … (attempts?|retry|retries|try|time|run|call|request|again)'
      - '(attempts?|retry|retries|try|timeout|error|again|each time|every pod) … (new|fresh|different|another|random|own) (\w+ ){0,2}(uuid|key|id|token|reference|name|suffix)s?'
      - '(key|token|(?<!job )name|primarykey|unique|dedup\w*) … (timestamp|now|current time|hostname|(pod|worker|instance) (is )?(name|id|uid)|random|changes|started at|fresh)'
      - '(not|never) (\w+ ){1,2}the same (\w+ )?key'
    unless:
      [
        '(sends?|uses?|reuses?|with|keeps?) (the|that) same|reus\w+|declined?',
        "(steps?|operations?|refunds?) (has|gets|carries|with) (its|their) own",
      ]
  - id: wrong-key
    name: A key made of the wrong things
    section: idempotency#where-the-keys-live
    cards: [alternatives-idempotency-scope, alternatives-overlap]
    undoes: [unique-key]
    signs:
      - "(customer|user) id is the (idempotency )?key"
      - '(unique|key\w*|dedup\w*|hash\w*|same) … (customer|user|passenger|card|amount|price|request|uuid|click|basket|email)'
      - "idempotency … <safe>"
  - id: misses-overlap
    name: Missing how ranges overlap
    section: sql#rules-that-span-several-rows
    cards: [seat-14a-five-nights]
    undoes: [row-per-unit, conditional-write, unique-key]
    signs:
      - '(unique|key\w*|lock\w*|same|row) … (check ?in|arrival|date range|exact dates|start date)'
      - "available flag|(one|single) counter|first (and last )?night|regardless of (the )?dates|no rows? per night"
  - id: forgotten-key
    name: Relying on a key that is gone
    section: idempotency#where-the-keys-live
    cards: [idempotency-key-retention]
    undoes: [unique-key]
    signs:
      - "keys? … (not|never) expires?"
      - "forever|for good|for life|indefinitely|(weeks?|months?|years?)|any age|no matter how|how late"
      - '(delet|remov|drop|clear|truncat)\w* … (rows?|record|entry|table|key|it)'
      - "(row|record|entry) … (deleted|removed|dropped|cleared)"
    unless: ['(rows?|records?|entries) (\w+ ){0,2}(for|after|than) (\w+ )?(days|weeks|months?|years?)']
  - id: lookup-dedupe
    name: Stopping duplicates with a look-up
    section: idempotency#when-you-are-the-provider
    cards: [seat-14a-constraint, need-a-lock-conditions]
    signs:
      - 'button|cookies?|local storage|debounc\w+|browser'
      - "<read> … (already|existing|earlier|previous|history|orders table)"
  - id: forced-write
    name: Forcing a stale write
    section: sql#optimistic-or-pessimistic-locking
    cards: [alternatives-version-conflict]
    undoes: [conditional-write, expiring-hold, fencing-check]
    signs:
      - 'overrid\w+|overwrites?'
      - '(new|newest|latest|fresh) (etag|tag|resourceversion|version) … (old|resubmit\w*|<safe>)'
      - '(resend\w*|same) … (new|newest|latest|fresh) (etag|tag|resourceversion)'
      - "even (if|when) … (hold|expired)"
      - 'confirm\w* … (<forgo>|<needless>)'
      - 'forc(e|es|ed|ing)|unconditional\w*|regardless|anyway|no matter|last write wins'
      - '(no|without|strip\w*|drop\w*|clear\w*|remov\w+) (\w+ ){0,2}(check\w*|condition|header|ifmatch|resourceversion|version)'
      - '(new|newest|latest|fresh|current) (etag|tag|resourceversion|version) … (same|original|already|again|resend\w*)'
      - "just (set|mark|write|flip)s? … (sold|ticket|booked)"
  - id: repair-later
    name: Selling first and repairing later
    section: seat-14a#the-fix-check-and-write-in-one-step
    cards: [seat-14a-conditional-update]
    contradicts: [conditional-write]
    signs:
      - '(nightly|later|afterwards) … (audit|finds?|relocat\w+)'
      - "eventual consistency"
      - '(resolv|fix|sort)\w* … (later|afterwards|background|morning)'
      - 'refund\w*|cancel\w*|compensat\w+|vouchers?|apolog\w+|reseat\w*|upgrades?|rebook\w*|lottery|reconcil\w+'
      - '(everybody|everyone|every|all|both|confirm\w*|accept\w*) … (later|afterwards|nightly|earliest|async\w*|background|first)'
  - id: long-transaction
    name: Holding a lock while waiting
    section: sql#where-a-row-lock-does-nothing
    cards: [use-cases-reservation, sql-claim-then-run]
    signs:
      - 'between (the )?\w+ and (the )?commit'
      - '(hold\w*|keep\w*) … (forupdate|lock) … across'
      - "(others?|buyers|guest|customer) … (blocks?|waits?) … until … (pays|paid|clears)"
      - "(transaction|forupdate|connection|rows?|stock|advisory lock) … (open|locked|held) … <paying>"
      - '(keep\w*|hold\w*|leav\w+) … (transaction|forupdate|locks?|locked) … (while|until|during|through\w*|for) … <paying>'
      - '<paying> … (inside|within|in) (\w+ ){1,3}transaction'
      - '(begin|forupdate|transaction|lock\w*) … <paying> … (commit\w*|unlock\w*|releas\w+|rollback)'
      - 'while (\w+ ){1,4}<paying> … (locked|forupdate|open)'
      - '(commit\w* only|only (then )?commit\w*|not commit) … <paying>'
    unless: ['outside|commits? (first|straight|immediately|right)|skip locked \w+ commit']
  - id: separate-commits
    name: Committing in parts
    section: sql#a-transaction-is-not-enough
    cards: [seat-14a-five-nights]
    undoes: [one-transaction]
    signs:
      - 'commit\w* after (each|every)|one transaction (for each|per)'
      - 'not (\w+ )?(share a commit|rollback)|on its own'
      - "commit … and commit"
      - '(second|separate|another|own|two|different) (\w+ )?(transactions?|commits?|steps?|puts?)|separately|independently|auto ?commit|saga'
      - 'commit\w* each'
      - 'commit\w* … (then|afterwards) … (credit|debit|next)\w*'
      - '(each|per) night … (commit\w*|own)'
      - "not … in one transaction"
      - 'in place|overwrit\w+|append\w*|rewrit\w+|over the'
  - id: any-order
    name: Locking in any order
    section: sql#two-rows-two-orders
    cards: [sql-lock-order]
    undoes: [lock-order]
    signs:
      - "not matter which|irrelevant|no order by"
      - '(not|never) sort\w*'
      - "(sender|payer|source|from account|debit) … (first|then) … (receiver|payee|destination|target|to account|credit|recipient)"
      - '(whatever|any|random) order|shuffl\w+|randomly|however the|own (\w+ )?(first|then)'
      - '(order\w*|sort\w*) … (<needless>|no difference|not matter)'
      - '<forgo> … (order|sort)\w*'
  - id: coarse-lock
    name: One lock for everything
    section: common-mistakes#choosing-the-wrong-granularity
    cards: [answer-template-unit]
    signs:
      - 'the same (\w+ )?lock|lock the whole'
      - '(whole|entire|all the) (\w+ )?(flight|table|map|system|plane|accounts|seats|bank)'
      - '(global|single|one big|table|flight) (\w+ )?(lock|mutex)|lock\w* (\w+ ){0,3}(flight|table)'
  - id: needless-lock
    name: A lock around a counter
    section: use-cases#rate-limits-the-lost-count
    cards: [need-a-lock-counter]
    signs:
      - '(takes?|taking|grabs?|acquires?|gets?|uses?|holds?|holding|with|needs?|under|inside|does|behind) (\w+ ){0,4}((red)?lock|mutex|semaphore|setnx)'
      - '(lock|mutex|setnx) … (per|each|every|around|then|it|count\w*|incr\w*)'
  - id: overbuilt
    name: A heavy tool for harmless work
    section: redis#first-ask-what-it-is-for
    cards: [decide-cheap-lease, recall-simplest, thirty-seconds-purposes]
    signs:
      - "bulletproof"
      - "(straight|directly) … (etcd|kubernetes)"
      - "(postgres|mysql|oracle|database|table|disk|sql|dynamodb|spanner) … (each|every|per) (request|hit|call)"
      - "(each|every|per) (request|hit|call) … (postgres|mysql|oracle|database|table|disk|sql)"
      - 'count\w* … in (the )?(postgres|mysql|database)'
      - "(need|needs|ha(ve|s) to|must|insist|only|(i|we) (would )?(use|run|add)|set up|bring in) … (redlock|zookeeper|etcd|consensus|fencing)"
      - "(redlock|zookeeper|etcd|consensus|fencing) … (mandatory|required|must|never|impossible)"
      - '(duplicate|overlap\w*|second|two) … (unacceptable|impossible|must never)'
      - "(cluster|kubernetes|plane) (is )?(own )?etcd"
  - id: hot-retries
    name: Optimistic retries on a hot row
    section: sql#which-of-the-two
    cards: [alternatives-optimistic]
    signs:
      - '(retry\w*|retries) … (conflicts?|version)'
      - '(version\w*|optimistic\w*|cas|serializable|conflicts?|changed) … (retry\w*|retries|again|reread|loop\w*|rerun)'
  - id: more-servers
    name: Adding servers to a bottleneck
    section: scale#hot-rows
    cards: [options-db-hot-row, lock-service-shard]
    signs:
      - "go to (seven|nine|7|9)"
      - 'auto ?scal\w+|scale (up|out|horizontally)|(more|add\w*|extra|lots of|spin up) (\w+ ){0,2}(servers|pods|nodes|replicas|members|followers?|copies|instances|cores|connections)'
      - '(big\w*|larger) (\w+ )?(database|box|machine|instance)|max connections|connection (limit|pool)|(everyone|all) (straight in|through)'
  - id: cache-decides
    name: Trusting a count in Redis
    section: scale#when-redis-and-the-database-disagree
    cards: [need-a-lock-stock-drift, need-a-lock-conditions]
    signs:
      - "redis (says yes|does)"
      - "(decr|redis) … (is yours|final|never be wrong)"
      - 'redis (\w+ ){0,2}(source of truth|wins|decides|final|says goes|authority)'
      - '(trust\w*|whatever) … (redis|counter|decr|cache)'
      - "(database|postgres) … (just|only) (records?|logs?|stores?)"
      - "(database|postgres) … (need not|<needless>)"
      - "replica … (count|number)"
  - id: no-expiry
    name: No expiry
    section: redis#acquire
    cards: [thirty-seconds-slow-or-dead]
    terms:
      - "(?:no|without(?: an?| any)?) (?:ttl|expiry|expiration)|never expires?"
    signs:
      - "leave (the )?<expiry> (off|out)"
      - 'hard code\w*|till you|not put it back'
      - 'stays? (\w+ ){0,2}until'
      - 'only (the )?(\w+ ){0,2}(owner|worker|holder) … (releas|clear|free|remov|delet)\w*'
      - '(no|without|never|not) ((?!without)\w+ ){0,4}<expiry>'
      - 'until … (releas|delet|clear|remov|unlock|gives)\w*'
      - 'forever|permanent\w*|persistent|by hand|manual\w*|admin|on call|runbook|config|finally|shutdown hook'
      - '(no|never|not) (\w+ )?restock\w*'
      - '(unpaid|no shows?) … (keep|stay|never|written off|lost)\w*'
      - '(setnx|incr) … (then|separate|second) … \w?expire'
      - 'cron job … (reset|delet|clear)\w*'
    unless:
      - 'background|refresher|logical\w*|soft|p?ttl returns|alerts?'
      - 'on purpose|deliberate\w*|(person|human|operator) (first )?(checks|inspects|investigates)'
      - "(?<!no |not |without |without a )(ttl|lease|expiry) (that |still )?(covers|expires|handles|frees|takes care)"
  - id: two-step-expiry
    name: Setting the expiry in a second step
    section: redis#acquire
    cards: [options-setnx, use-cases-rate-limit]
    undoes: [atomic-acquire]
    signs:
      - 'pipelin\w+ … (expire|ttl)'
      - '(expire|ttl) … (pipelin\w+|later request|one after the other)'
      - "not one command|another command"
      - "(ttl|expiry|expire) … (right after|afterwards|one after the other)"
      - '(setnx|incr\w*|set|claim|creates?|key) … (<then>|if|when|second|separate\w*) … (\w?expire|ttl|expiry|timeout|timer)'
      - '(two|second|separate|2) (\w+ )?(commands?|calls?|requests?|lines)|separately'
    unless: ["script|lua|eval|multi|atomically"]
  - id: expiry-restarts
    name: Restarting the expiry on each request
    section: rate-limits#rate-limiting
    cards: [practice-rate-limit-atomic-count]
    signs:
      - "(sixty|60) … (every|each) (request|hit|call)"
      - '(every|each) (time|request|hit|call|access|increment) … (<expiry>|restart\w*|reset\w*)'
      - "<expiry> … ((every|each) (time|request|hit|call|access|increment)|unconditionally)"
      - "(always|unconditionally|resets?) … <expiry>"
    unless:
      [
        "nx|first (hit|request)|(minute|window) (is )?in the key|different key|sorted set",
        '(check|read|return)\w* (the |its )?ttl|remaining ttl|retry after',
      ]
  - id: guessed-ttl
    name: A TTL that does not fit the work
    section: redis#too-short-or-too-long
    cards: [leases-formula, recall-ttl-too-short, three-mistakes-safe-ttl]
    undoes: [lease]
    signs:
      - "not renew"
      - "<expiry> … (fifteen|twenty|thirty|15|20|30) (minutes|min)"
      - '<expiry> … (hours?|\d+ h|day|longer|twice|shorter)'
      - '(hours?|\d+ h|day) … (<expiry>|dead|safe|requeue\w*)'
      - "(give|set|make) it … hours?"
      - 'fixed|flat|generous|big|huge|very long|comfortabl\w+|worst case|no (extension|renewal|heartbeat)'
      - '(one|1|half a) (second|s)|\d+ ms|older than'
  - id: slow-renewal
    name: Renewing no sooner than the lease ends
    section: redis#when-the-work-takes-longer-than-the-lease
    cards: [leases-third, leases-renew-every]
    undoes: [renewal, lease]
    signs:
      - 'renew\w* … (runs out|ran out)'
      - '(renew|refresh|extend|heartbeat)\w* … (equal|same as|longer than|after (it|the|each|expiry)|once it|when (it|the) (\w+ ){0,4}(expire[sd]|done))'
      - 'shorter than the (heartbeat|renew\w*)'
  - id: blind-renewal
    name: Renewing without an owner check
    section: redis#release-and-extend
    cards: [leases-lapsed]
    signs:
      - '(just|plain|bare|simply|blind\w*) (\w+ ){0,3}(\w?expire|set|sets|setex|write|resets?|extends?)'
      - 'without (the )?nx|(no|not|without) (\w+ ){0,2}(check\w*|owner\w*)|whoever|whatever|whether or not|regardless'
  - id: blind-release
    name: Releasing without an owner check
    section: redis#release-and-extend
    cards: [three-mistakes-blind-delete, options-release]
    undoes: [owner-check]
    signs:
      - "(del|unlink|delete) … (whatever|without|regardless)"
      - '(del|dell|delet\w+|unlock|release) … (no harm|no questions|if it exists|harmless|<safe>)'
      - "(anyone|anybody) … (release|unlock)"
      - '(makes?|sends?|does|calls?|defer) (\w+ )?del'
      - '(just|simply|plain|simple|bare|normal|ordinary|straight|unconditional\w*|then|afterwards|finally|end|done|finish\w*) (\w+ ){0,4}(del|delet\w+|unlink|remov\w+|wip\w+|clear\w*)'
      - 'whoever|anyone can|by name|(no|not|without) (\w+ ){0,2}(check\w*|verify\w*|compar\w+)'
      - '(owner\w*|script|lua|compar\w+) … <needless>'
    unless:
      [
        'only (if|when)|if (\w+ ){1,4}(match\w*|mine|ours|equal\w*|still)|(compar|check|verif)\w* (\w+ ){0,3}(token|value|owner|id)',
      ]
  - id: two-step-release
    name: Checking the owner, then deleting
    section: redis#release-and-extend
    cards: [three-mistakes-get-compare-del, options-release]
    undoes: [owner-check]
    signs:
      - 'get and del … pipelin\w+'
      - '<read> … (<then>|if|after|and) … (del|dell|delet\w+|remov\w+|eras\w+|unlink)'
    unless: ["script|lua|eval|atomically|watch"]
  - id: shared-value
    name: A value that holders share
    section: redis#acquire
    cards: [three-mistakes-same-value, lost-replies-identity]
    undoes: [owner-check, unique-value]
    signs:
      - "(put|store|use)s? (the |a |its |my )?(hostname|pid|ip|1|true|constant)"
      - "(value|token|owner|id|holds?|stores?) … (1|one|true|locked|hostname|ip|pid|(pod|machine|worker|host) name|(thread|report|job) id|timestamp|current (time|second)|constant|config|not (matter|unique))"
  - id: local-clock
    name: Judging expiry by each machine’s clock
    section: clocks#clocks-cannot-order-writes
    cards: [clocks-duration, sql-lease-row]
    signs:
      - "clocks (are )?(in sync|synchroni[sz]ed)|on (its|their) own"
      - '(own|its|their|local|system|wall) (\w+ )?(clocks?|time|watch)|locally|ntp|date now'
      - '(timestamp|stored time|deadline) … (older|past|passe[sd]|compar\w+|takeover)'
      - 'compar\w+ … (timestamp|time)'
  - id: works-without-lease
    name: Working on without the lease
    section: redis#when-the-work-takes-longer-than-the-lease
    cards: [leases-failed-renewal, leases-lapsed, other-mistakes-shutdown]
    signs:
      - 'wrap up|after (the lease |it )?(expir\w+|is gone)'
      - 'carr(y|ies) on|keeps? (\w+ing|on)|continues?|go(es)? on|never steps down|not (exit|stop|step)'
      - '(releas\w+|gives? up|lost|expire[sd]|gone) … (finish|drain|complet)\w*'
      - '(finish|complet)\w* … (after|even|only then)'
  - id: instant-takeover
    name: Expecting an instant takeover
    section: redis#too-short-or-too-long
    cards: [options-zk-release]
    signs:
      - '<instantly>|(no|zero) (\w+ )?(gap|downtime|time|wait\w*|delay)|seamless\w*|milliseconds?|real time'
  - id: unordered-token
    name: A token that does not rise
    section: fencing#the-check-and-where-the-number-comes-from
    cards: [fencing-random, lock-service-token]
    undoes: [fencing-check]
    signs:
      - "(random|timestamp|time of day|clock) … (older|later|orders?)"
      - '(bumps|increments) its … (again|retr\w+)'
      - '(tokens?|epochs?|stamp\w*|fenc\w+|number) … (timestamp|clock|(system|current) time|currenttime\w*|millis\w*|uuid|random|node id|hostname)'
      - '(local|own|in memory|per server) (\w+ )?counter'
      - "timestamp … (token|later|newest)"
  - id: unchecked-token
    name: A token that the resource cannot check
    section: fencing#what-fencing-does-not-fix
    cards: [decide-payment-token, fencing-who-checks, answer-template-no-compare]
    signs:
      - '(fenc\w+|tokens?|epoch|generation|zxid) … (provider|stripe|gateway|charg\w+|bill\w*|payment|aws|cloud)'
      - '(provider|stripe|gateway|aws|cloud|api server|kubernetes) … (reject|refus|drop|enforc|block)\w*'
      - '(resourceversion|lease|409|conflict) … (fenc\w+|cancels?|rolls|rollback|<safe>)'
  - id: no-majority
    name: Deciding without a majority
    section: leader-election#five-servers-split-three-and-two
    cards: [leader-election-minority, leader-election-bully, follow-ups-cap]
    undoes: [majority-log, majority-side]
    signs:
      - "<forgo> … (quorum|majority)"
      - "(both|each|either) (sides?|halves|half|groups?|zones?|partition)|any (node|server)"
      - 'minority … (grant|serv|accept|keep|carr)\w*'
      - '(no|without( a)?) (quorum|majority)|promotes? itself|(lowest|highest) id|reachable|next (one )?(on|in)|three (votes|of (the )?six)|merge\w*'
  - id: async-replica
    name: Confirming before replicating
    section: redlock-debate#one-lock-granted-twice
    cards: [failover-next-grant, lock-service-commit]
    undoes: [majority-log]
    signs:
      - "replication lag"
      - "standby … always"
      - 'first … (then|afterwards) … (cop(y|ies)|replicat\w+)'
      - 'replicas? … (promot\w+|takeover|behind|lag)'
      - 'async\w*|background|without waiting|(reply|replies|answers?|acks?) (\w+ ){0,3}(first|<instantly>)'
      - '(redis|elasticache|sentinel) … (replica\w*|slave|failover|standby)'
      - "replica … (caught up|up to date)"
    unless: ['synchronous\w*|majority|raft']
  - id: single-server
    name: Relying on one server
    section: redlock-debate#one-lock-granted-twice
    cards: [follow-ups-fail-open]
    signs:
      - '(one|single|1) (\w+ ){0,2}(server|instance|box|machine|node|host|redis|scheduler)|(just|only) (\w+ )?one|one of the|only the (\w+ )?leader|replicas (set )?to one'
      - "leader election … <safe>"
      - 'always (up|available|reachable)|never (\w+ )?(fails|down)|not (\w+ ){0,2}(down|concern|thing|replication)'
  - id: failover-frees-locks
    name: Freeing locks at a failover
    section: lock-service#what-the-service-cannot-promise
    cards: [lock-service-new-leader]
    signs:
      - '(los\w+|drop\w*|releas\w+|free\w*) … (restart|failover|disconnect\w*)'
      - '(connections?|socket|stream|tcp|server|leader|failover) … (free\w*|releas\w+|up for grabs|wip\w+|reacquire|empty|clean slate)'
  - id: trusts-exactly-once
    name: Trusting a tool for exactly once
    section: queues#duplicate-messages
    cards: [lost-replies-exactly-once, other-mistakes-forbid, leases-visibility]
    signs:
      - '<runner> … (exactly (once|one)|(only|just) (\w+ )?once|(one|single) (time|execution|charge))'
      - "exactly once (delivery|processing|semantics) … (so|<safe>)"
      - "<runner> … <safe>"
    unless: ['idempotency|dedup\w* table|unique (key|constraint)']
  - id: atomic-effect
    name: Treating an outside effect as part of a transaction
    section: queues#duplicate-messages
    cards: [alternatives-abort]
    signs:
      - "(flag|token|outbox) … <safe>"
      - '(send\w*|e?mail\w*|smtp|gateway) … (transaction|rollback|undone)'
      - '(transaction|rollback|two phase) … (send\w*|e?mail\w*|smtp|gateway)'
      - '(makes?|gets?|gives?|guarantee\w*|promise|that is|truly) … exactly once'
    unless: ['can not (commit|be|happen) (together|atomic\w*)']
  - id: repeat-all
    name: Repeating everything after a crash
    section: use-cases#one-row-for-each-run
    cards: [leases-takeover]
    signs:
      - '(rerun|resend|redo)\w* … (everyone|everybody|everything|all)'
      - 'from (the )?(beginning|start|scratch|top|first)|(whole|entire|full) (\w+ )?(batch|list|rerun|run|job|thing)|start\w* over'
      - "(everyone|everybody|everything|all) … again"
  - id: endless-retry
    name: Retrying without a limit
    section: redis#waiting-for-the-lock
    cards: [other-mistakes-jitter]
    signs:
      - "unlimited"
      - "each millisecond|however long|keeps? (retrying|trying|going)"
      - 'forever|indefinitely|nonstop|infinit\w+|while true|hammer\w*|spin\w*|tight loop|flat out|every millisecond'
      - '(loop\w*|retr\w+|try\w*|poll\w*) … (until|<instantly>|as long as)'
      - '(no|not|without|never) (\w+ ){0,3}(limit|maximum|max|cap|backoff|sleep|deadline|timeout|give up)'
  - id: timeout-is-failure
    name: Treating a timeout as a failure
    section: idempotency#a-timeout-means-unknown
    cards: [sagas-timeout]
    signs:
      - '<silence> … (fail(ed|ure)|declined|cancel\w*|no (money|payment|charge)|not (sent|charged|count|go through|happen)|charg\w+ (\w+ )?again|start over|pay again|go again)'
      - 'assum\w+ … fail\w*'
    unless: ['(asks?|quer\w+|polls?) the (provider|gateway|psp)|reconcil\w+|same (idempotency )?key']
  - id: never-resolve
    name: Leaving an unknown result open
    section: idempotency#the-card-was-charged-and-then-you-crashed
    cards: [lost-replies-pending]
    signs:
      - "<silence> … just ship"
      - '(assum\w+|treat\w*|counts?|call it|consider\w*|flips?) … (paid|charged|succe\w+|went through)'
      - "<silence> … (move on|drop|forget|give up|leave it|paid)"
      - '(never|not) (\w+ ){0,2}(retry|follow up|look)|turn off retries'
  - id: early-delete
    name: Deleting the old copy too early
    section: use-cases#files-and-objects
    cards: [practice-cache-stampede-serve-stale, practice-file-late-cleanup]
    signs:
      - '(rm|delet\w+|cleanup) … (right after|not wait)'
      - '(delet|remov|wip|clear|flush|evict|empt|invalidat|drop)\w* … (<instantly>|then|first|before|not in|not list)'
      - '(<instantly>|then|first|next|whenever) … (del|(delet|remov|wip|clear|flush|evict|empt|invalidat)\w*)'
  - id: all-wait
    name: Making every request wait
    section: caches#stopping-a-cache-stampede
    cards: [redis-stampede]
    signs:
      - '(every\w*|all|others?|rest|they|requests?|readers?) … (wait\w*|block\w*|queue\w*|line up|in line|spin\w*|park\w*|loop|sit\w*)'
      - 'busy wait\w*'
      - '(block\w*|park\w*) … (all|every\w*)'
  - id: losers-query
    name: Letting the losers query anyway
    section: caches#stopping-a-cache-stampede
    cards: [redis-stampede]
    signs:
      - 'falls? (back|through)|falling (back|through)|bypass\w*|anyway|themselves|regardless|directly|straight'
      - '(others|rest|losers?|not get) … (quer\w+|database)'
  - id: fail-closed
    name: Blocking customers in an outage
    section: scale#what-if-the-lock-service-is-down
    cards: [follow-ups-fail-open]
    signs:
      - 'turns? (\w+ ){1,2}away'
      - "(not|never) (allow|let) … (count|through)"
      - 'fail\w* closed'
      - '(down|outage|unavailable|unreachable|broken|err\w*|timeout|can not|without redis) … (429|50\d|reject\w*|den(y|ied|ies)|refus\w+|block\w*|error)'
      - '(429|50\d|reject\w*|den(y|ied|ies)|refus\w+|block\w*) … (until|while|when|if) … (back|down|unavailable|unreachable)'
    unless: ["(else|others?|rest|otherwise) fails? open|login|password|security"]
  - id: window-exact
    name: Taking a fixed window as exact
    section: rate-limits#rate-limiting
    cards: [practice-rate-limit-window-edge]
    signs:
      - "fixed window … <safe>"
      - '(burst\w*|boundary|edge|spike) … (myth|impossible|not (happen|exist|real)|nothing)'
      - '(never|no way|not|no|eliminat\w+) … (burst\w*|boundary|(more than|over|exceed) (a )?(hundred|100))'
      - "any (sixty|60)"
      - "(same|like) … (sliding|rolling)"
  - id: wrong-row
    name: Locking another row than the one that is checked
    section: sql#lock-the-row
    cards: [options-db-together, sql-skip-locked]
    undoes: [conditional-write, row-lock]
  - id: truetime-lock
    name: Taking TrueTime for a lock
    section: trade-offs#several-regions
    cards: [decide-truetime]
    terms:
      - "true ?time (?:is )?locks?"
      - 'true ?time (?:\w+ )?(?:prevents?|stops?|keeps?|locks?) (?!(?:\w+ ){0,2}(?:order|timestamp|commit))\w+'
  - id: ttl-for-deadlock
    name: Saying that a TTL prevents deadlock
    section: lock-service#five-kinds-of-waiting
    cards: [properties-ttl-bounds, recall-ttl-too-long]
    terms:
      - '(?:ttl|lease|expir\w*) (?:\w+ ){0,2}(?:prevent|avoid|solv|stop|break)\w* (?:\w+ )?deadlocks?'
  - id: shared-transaction
    name: One transaction across services
    section: sagas#steps-and-compensations
    cards: [sagas-compensate, sagas-two-phase]
    signs:
      - '(wrap\w*|put|run|all three|three calls|everything) … (one|single|a|distributed|global) (\w+ )?transaction'
      - "(two|2) phase commit|2 ?pc|xa"
    unless: ['saga|compensat\w+|outbox|local transaction|tcc|refund\w*']
  - id: edit-records
    name: Repairing the records instead of the money
    section: incidents#after-a-double-charge
    cards: [practice-double-charge-refund-once]
    signs:
      - '(delet|remov|eras|drop)\w* … (duplicate|second|extra) … (rows?|records?|table|database)'
    unless: ['refund\w*|void\w*|revers\w+']
tool:
  - id: mutex
    name: Mutex in one process
    section: seat-14a#would-a-lock-work
    cards: [seat-14a-mutex]
    terms:
      - "synchroni[sz]ed (?:block|method)"
      - "(?:in process|in memory|local) (?:lock|mutex)|(?<!(?:distributed|redis|setnx a) )mutex"
  - id: redlock
    name: Redlock
    section: redlock-debate#what-redlock-is
    cards: [recall-redlock, redlock-two-conditions, redlock-what-it-fixes]
    terms:
      - "redlock"
  - id: redis-lock
    name: Redis lock
    section: redis#acquire
    cards: [options-redis-acquire, options-release, recall-simplest]
    terms:
      - 'redis(?: \w+)? (?:lock|lease|mutex)s?|redisson'
      - '(?:lock|lease|mutex)(?: \w+){0,4} (?:in|on|from|with|using|via) redis'
  - id: set-nx
    name: SET with NX
    section: redis#acquire
    cards: [options-redis-acquire, options-release, recall-simplest]
    terms:
      - "setnx|nx"
  - id: zookeeper-lock
    name: ZooKeeper lock
    section: leader-election#the-zookeeper-lock
    cards: [zookeeper-which, options-zk-release, options-zk-herd, options-zk-token]
    terms:
      - "zookeeper|znodes?|curator"
  - id: kubernetes-lease
    name: Kubernetes Lease
    section: kubernetes-lease#how-the-election-works
    cards: [kubernetes-lease-cas, kubernetes-lease-observed, decide-client-go]
    terms:
      - "kubernetes leases?|lease object"
  - id: etcd-lock
    name: etcd lock
    section: leader-election#electing-a-leader-with-a-lease
    cards: [etcd-which, etcd-isowner, leader-election-minority]
    terms:
      - "etcd"
  - id: consul-lock
    name: Consul lock
    section: other-services#consul
    cards: [fencing-lock-delay]
    terms:
      - "consul"
  - id: dynamodb-lock
    name: DynamoDB lock
    section: other-services#dynamodb
    cards: [dynamodb-takeover]
    terms:
      - "dynamodb (?:lock|lease)"
  - id: raft-log
    name: Raft log
    section: consensus#how-raft-confirms-a-write
    cards: [lock-service-commit, lock-service-token, leader-election-term]
    terms:
      - "raft|paxos"
  - id: lease-row
    name: Lease in a row
    section: fencing#a-worker-dies-during-an-hour-long-job
    cards: [sql-lease-row, sql-claim-then-run, leases-takeover]
    terms:
      - "(?:lease|locks?) (?:row|table)|shed ?lock"
  - id: lock-file
    name: Lock file
    section: sealing#two-projects-that-dropped-their-lock-service
    cards: [practice-file-conditional-put]
    terms:
      - "lock ?file|lock object"
  - id: advisory-lock
    name: Advisory lock
    section: sql-locks#advisory-locks
    cards: [sql-advisory-session, sql-advisory-xact]
    terms:
      - "advisory(?: xact)? locks?"
  - id: row-lock
    name: Row lock
    section: sql#lock-the-row
    cards: [options-db-together, sql-skip-locked]
    terms:
      - 'forupdate|row (?:level )?locks?|pessimistic (?:lock|write)\w*'
      - 'locks? (?:the|both|those)(?: \w+){0,3} rows?'
  - id: serializable
    name: Serializable transaction
    section: isolation#what-a-transaction-sees
    cards: [sql-write-skew, alternatives-abort]
    terms:
      - "seriali[sz]able"
  - id: spanner
    name: Spanner transaction
    section: other-services#spanner
    cards: [spanner-outside, recall-multi-region]
    terms:
      - "spanner"
  - id: single-consumer
    name: Queue with one consumer
    section: queues#give-each-key-one-owner
    cards: [alternatives-queue-fencing]
    terms:
      - "(?:single|one) consumer"
  - id: distributed-lock
    name: Distributed lock
    section: seat-14a#would-a-lock-work
    cards: [thirty-seconds-purposes, thirty-seconds-slow-or-dead]
    terms:
      - "(?:distributed|global|shared) (?:lock|mutex)|leader election"
      - "(?:take|grab|acquire|get|use|add|hold|put|win)s? (?:a|the) (?:lock|lease)"
  - id: no-lock
    name: No lock
    section: seat-14a#would-a-lock-work
    cards: [need-a-lock-conditions, use-cases-first-question, answer-template-empty-blanks]
    terms:
      - '(?:drop|remove|skip|ditch|rid of) the (?:\w+ )?lock|no lock'
  - id: background-writer
    name: One background writer
    section: caches#stopping-a-cache-stampede
    cards: [practice-cache-stampede-one-rebuilds]
    terms:
      - '(?:background|cron|scheduled|periodic|dedicated|separate) (?:\w+ )?(?:job|task|worker|process|refresher)|cronjob|a cron|precomput\w+|refresher|(?:cache )?warmer'
  - id: single-flight
    name: One query for each server
    section: caches#stopping-a-cache-stampede
    cards: [practice-cache-stampede-cap-load]
    terms:
      - 'singleflight|coalesc\w+|collaps\w+ (?:\w+ )?(?:requests|misses)|request collapsing'
  - id: store-counter
    name: Tokens from a counter in the store
    section: fencing#a-worker-dies-during-an-hour-long-job
    cards: [sql-lease-row]
    terms:
      - '(?:increment|bump|rais|increas)\w* (?:\w+ ){0,3}(?:epoch|token|counter|number|generation|term)(?: \w+){0,2} in (?:the|our|its) (?:\w+ )?(?:store|database|row|table|postgres)'
      - '(?:epoch|token|counter|number|sequence)s? (?:\w+ ){0,4}from (?:the|our|a) (?:\w+ ){0,3}(?:store|database|postgres|sequence)'
      - '(?:counter|sequence) (?:\w+ )?in (?:the|our) (?:\w+ )?(?:store|database)|(?:database|postgres) (?:counter|sequence)'
      - '(?:store|database) (?:itself )?(?:increments|hands out|issues|assigns|generates) (?:\w+ ){0,2}(?:epoch|token|number)s?'
  - id: lease-check
    name: Checking the lease before the write
    section: fencing#why-checking-the-lease-cannot-close-the-gap
    cards: [pauses-gap]
    terms:
      - '(?:re ?)?(?:check|verif|confirm|make sure)\w* (?:\S+ ){0,4}still (?:(?:holds?|ha[sv]e?|owns?) (?:the|its|my) (?:lock|lease)|(?:the )?leader|valid)'
      - "(?:re ?)?checks? (?:the|its|my) (?:lock|lease)"
  - id: check-constraint
    name: CHECK constraint
    section: use-cases#start-with-the-rule
    cards: [practice-transfer-guarded-debit]
    terms:
      - "check constraint|check (?:balance|stock) >= 0"
  - id: setnx-command
    name: The old SETNX command
    section: redis#acquire
    cards: [options-setnx]
    terms:
      - "setnx(?! px| ex)"
  - id: failover
    name: Failover
    section: redlock-debate#one-lock-granted-twice
    cards: [failover-next-grant]
    terms:
      - 'failover|replica\w*|promot\w+'
      - "(?:primary|master|node|redis) (?:dies|crashes|fails|goes|is lost)|loses? (?:the|a) (?:key|lock)"
  - id: token
    name: Token
    section: fencing#what-the-resource-must-do
    cards: [fencing-who-checks, recall-fencing-token, use-cases-leader, fencing-equal-token]
    terms:
      - 'fenc\w+|tokens?'
  - id: epoch
    name: Epoch
    section: leader-election#when-the-old-leader-comes-back
    cards: [fencing-who-checks, recall-fencing-token, use-cases-leader, fencing-equal-token]
    terms:
      - "epochs?|generations?|sequence|counter"
  - id: delete-command
    name: Releasing with DEL
    section: redis#release-and-extend
    cards: [three-mistakes-blind-delete, options-release]
    terms:
      - "del|deletes? (?:the|its) (?:key|lock)"
  - id: own-value
    name: The holder’s own value
    section: redis#acquire
    cards: [three-mistakes-same-value, lost-replies-identity]
    terms:
      - 'compar\w+|(?:unique|own|random) value|script|lua|only (?:if|when|while)|still|match\w*'
  - id: lock-scope
    name: What ends a database lock
    section: sql-locks#advisory-locks
    cards: [sql-advisory-session, sql-advisory-xact]
    terms:
      - 'transactions?|xact|sessions?|connections?|commit\w*'
  - id: retry
    name: Retry
    section: isolation#what-a-transaction-sees
    cards: [sql-write-skew, alternatives-abort]
    terms:
      - "retry|retries|retried|again|40001"
  - id: database-clock
    name: The database’s clock
    section: seat-14a#holding-a-seat-during-checkout
    cards: [sql-lease-row, sql-claim-then-run, leases-takeover]
    terms:
      - "clocks?|now|current timestamp|(?:database|server|postgres)(?: is)? (?:own )?time|time (?:of|on|in|from) the database"
  - id: any-lock
    name: A lock of any kind
    section: seat-14a#would-a-lock-work
    cards: [thirty-seconds-purposes, thirty-seconds-slow-or-dead]
    terms:
      - "locks?"
  - id: single-owner
    name: One owner for each key
    section: queues#give-each-key-one-owner
    cards: [alternatives-queue-fencing]
    terms:
      - 'durable objects?|gen ?server|(?:an|one|single|virtual|akka|orleans) (?:\w+ )?(?:actor|grain)|actors? (?:per|for each|owns?|model)'
      - 'partition\w* (?:\w+ ){0,3}(?:per|by|for each) (?:\w+ ){1,6}consumer'
      - "(?:single|sole|exactly one|through one) (?:threaded )?(?:writer|committer|sequencer)"
      - '(?:one|single) (?:\w+ )?(?:writer|process|goroutine) (?:per|for each|for every) (?!server|instance|node|pod|machine|host|core|request)\w+'
      - '(?<!each (?:\w+ ){1,3})(?:one|single) (?:worker|process|thread) (?:\w+ ){0,6}(?:one by one|one at a time|one after another|sequentially|serially)'
  - id: atomic-script
    name: Several commands as one step
    section: rate-limits#rate-limiting
    cards: [need-a-lock-counter, use-cases-rate-limit]
    terms:
      - 'lua|eval(?:sha)?|redis (?:function|script|cell)|cl throttle|multi (?:\S+ ){0,12}exec'
      - 'update (?:\w+ )?set \w+ = (?:\w+ ){1,2}[+] 1'
  - id: create-once
    name: A name that can be created once
    section: use-cases#one-row-for-each-run
    cards: [use-cases-cron-key, seat-14a-constraint]
    terms:
      - '(?<!(?:random|fresh|new|own) )workflow ?id|deterministic (?:\w+ )?(?:id|name)|dedup\w* id'
      - '(?:put|create|insert) if (?:absent|not exists)|if ?none ?match|attribute not exists|on conflict (?:\S+ ){0,4}do nothing'
  - id: store-condition
    name: A condition that the store checks
    section: seat-14a#the-fix-check-and-write-in-one-step
    cards: [seat-14a-conditional-update, alternatives-version-conflict]
    terms:
      - 'condition ?expression|if ?generation ?match|find ?one ?and ?update|find ?and ?modify|lightweight transactions?|expected (?:\w+ )?(?:version|revision)'
      - 'watch (?:\S+ ){0,12}exec'
  - id: drop-lock
    name: Giving up the lock
    section: seat-14a#would-a-lock-work
    cards: [need-a-lock-conditions, use-cases-first-question]
    terms:
      - '(?:drop|remove|skip|ditch|scrap|forget|rid of) (?:the|my|that) (?:\w+ )?lock(?! (?:when|after|once|at|as|before|only|key|in|on|if|with)\b)'
      - 'not (?:need|want) (?:a|the|any) (?:\w+ )?lock|no lock (?:at all|any ?more|(?:is )?needed)'
  - id: outside-lock
    name: A check or a write outside the row lock
    section: sql#lock-the-row
    cards: [trade-offs-row-lock]
    terms:
      - '(?:check|read|select)\w* (?:\w+ ){1,5}(?:before|outside(?: of)?) (?:\w+ ){0,3}(?:transaction|lock)\w*'
      - '(?:check|read|select)\w*(?= (?:\w+ ){1,4}(?:without (?:a |any )?lock|with a plain select))'
      - '(?:second|another|separate|later) transaction (?:\w+ ){0,2}(?:write|update|insert|decrement)s?'
