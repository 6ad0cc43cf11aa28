trap:
  point: serve-stale
  ask: What if the query takes thirty seconds today, and visitors keep arriving all that time?
  reply: They keep getting the old list, which I store well past its refresh time. They never fall back to the database. If I use a ten-second lock, it expires and two or three extra queries start, which is bearable.
deciding: [one-rebuilds, serve-stale]
whyNot:
  ask: Why not just add jitter to the TTL?
  reply: Jitter helps when many keys expire together. This is one key, so it still expires for every reader at once, and ten thousand requests miss. I have to limit who runs the query.
points:
  - id: one-rebuilds
    idea: one-rebuilds
    label: Few queries reach the database
    topic: how you limit who runs the query
    text: When the list is due, one query rebuilds it, or a few, however many requests arrive.
    advice: All servers try to take one shared lock atomically, and only the winner runs the query.
    detail: With a lock, all requests must compete for one key, in one atomic step.
    case: Thousands of requests each decide to rebuild, and all run the two-second query at once.
    level: mid
    weight: 3
    ask: The list is due for a refresh, and thousands of requests arrive. Who queries the database?
    reply: Each tries to take a Redis lock for that entry, using SET with NX. Only the winner runs the query and refills the cache.
    card:
      q: A popular cache entry expires. How do you stop thousands of requests from running the same query?
      a: Take a lock for that entry. Only the winner rebuilds it.
      remember: To stop a cache stampede, only the request that wins `SET NX` on a shared key rebuilds the entry.
    groups:
      A request that wins a lock or a flag: [lock-winner, each-server, flag, own-key, host-lock]
      A background job, or any request that misses: [background, any-miss]
    ways:
      - id: lock-winner
        says: One request does, by winning `SET NX` on a key all servers share.
        words:
          - '(?:only|one|single|whoever|first) ~ (?:w[io]n|tak|get|grab|acquir|hold)\w* (?:\S+ ){0,3}(?:lock|lease) ~~ (?:rebuild|refresh|recomput|regenerat|refill|quer)\w*'
        also: ['(?<!local |process )\w*lock|lease|setnx|nx|redis mutex']
        unless: ["xx", 'lock (?:key )?(?:is )?(?:named|keyed|includes) ~ (?:host|server|pod|instance)\w*']
      - id: background
        says: A background job does, so visitors only read the cache.
        advice: Only a background job runs the query, so visitors just read the cache.
        design: { lock: background-writer }
        words:
          - '(?:service|publisher|daemon|sidecar) (?:\S+ )?(?:computes|rebuilds|refreshes|recomputes|runs) ~ (?:each|every) (?:\S+ )?(?:minute|seconds?)'
          - '(?:(?:background|scheduled|periodic|dedicated|separate|single|one|lone) (?:\S+ )?(?:job|task|worker|process|consumer|writer|script|program|lambda)|cron\w*|refresher|warmer|scheduler|eventbridge|systemd timer) ~~ (?:rebuild|build|refresh|recomput|calculat|regenerat|overwrit|writ|quer|fill|publish|push|set|sql)\w*'
          - '(?:requests?|readers?|(?:web|app) servers) (?:\S+ ){0,2}(?:never (?:rebuild|quer|recomput)\w*|only (?:ever )?read)'
        unless:
          - &shared-lock '(?<!(?:no|not|without|nor|versus|rather than) (?:\S+ ){0,3})(?:setnx|nx|(?:w[io]n|tak|get|grab|acquir|hold|under|behind)\w* (?:an?|the) (?:(?!local|process|cache)\S+ )?(?:lock|lease)|(?:redis|advisory|distributed|shared|try) lock(?! is| would)|(?:lock|lease) (?:holder|winner|ttl|expir\w+|has|with))'
          - '(?:each|every|all|forty|40) (?:\S+ ){0,2}(?:servers?|process\w*|instances?) (?:runs?|has|have|refresh\w*|rebuilds?)'
      - id: each-server
        says: One request per server does, through single flight, so up to forty.
        advice: On each server, all requests share one running query, so at most forty run at once.
        design: { lock: single-flight }
        words:
          - '(?:singleflight|coalesc\w+) ~ (?:each|every|per|in process)|(?:each|every|per|in process|local|cdn|proxy|nginx|varnish) ~~ (?:singleflight|coalesc\w+)|request collapsing|collapse\w* ~ (?:miss|request)\w*|proxy cache lock|refresh ?after ?write'
          - 'shar\w+ (?:one|a single|the same) ~ (?:query|promise|future|fetch)'
        unless: [*shared-lock]
      - id: early-by-chance
        says: A few requests do, picked at random before the entry expires.
        isUnlisted: true
        advice: A few random requests refresh the list before it expires, so the rest never miss.
        design: { lock: early-refresh }
        words:
          - 'x ?fetch ~~ (?:early|before)|probabilistic\w* ~ (?:early|refresh\w*|recomput\w*|expir\w*)'
        unless: [*shared-lock]
      - id: flag
        says: One request does, by reading a flag all servers share, then setting it.
        flaw: Several requests can find no flag before the first one sets it, and they all run the query.
        design: { lock: none, check: none }
        words: ['(?:get|check|read|look)\w* ~ (?:flag|marker) ~ (?:not|no|missing|absent|unset) ~ sets? it']
        unless: ['setnx|nx|lua|atomic\w*']
      - id: own-key
        says: One request does, by winning `SET NX` on a key named after that request.
        flaw: Requests that lock different keys all win, so they all run the query.
        design: { lock: none, check: none }
        words:
          - 'lock (?:is )?(?:key|name|named|keyed) (?:(?!value|token|with|holds?|holding|stores?|set|to|nx)\S+ ){0,6}(?:(?:request|user|session) id|uuid)(?! as)'
          - "lock (?:is )?per (?:visitor|user|session|request)"
          - "lock (?:bestsellers?|list) (?:< )?(?:request|user|session) id(?! nx| ex| px| as)"
      - id: any-miss
        says: Requests that miss do, but a longer TTL and jitter spread them apart.
        flaw: One key expires for all its readers at once, whatever its TTL. Ten thousand requests arrive during one rebuild, and all run the query.
      - id: host-lock
        says: Exactly one in the fleet does, by winning its own host’s lock.
        flaw: Each server has its own lock, so forty queries run, not one. Accept forty, or share one lock in Redis.
  - id: serve-stale
    idea: serve-stale
    label: Visitors are served during a rebuild
    topic: how visitors are served during a rebuild
    text: During a rebuild, visitors still get a list, and do not fall back to the database.
    advice: The old copy stays cached until the new one is ready, so no visitor waits.
    detail: An old copy must outlive its refresh time. Waiting visitors must never query.
    case: The old list is gone and the new one is late. Thousands of visitors hang, or all query the database.
    level: mid
    weight: 3
    ask: Ten thousand more requests arrive during the two-second rebuild. What do they get?
    reply: They get the old copy, which I keep past its refresh time. If there is none, they wait briefly for the new one, with jitter and a deadline.
    card:
      q: One request is rebuilding a popular cache entry. What do the other requests do?
      a: They serve the stale copy. If there is none, they wait briefly and check the cache again.
      remember: While a cache entry is rebuilt, serve the old copy from a key that outlives its refresh time.
    groups:
      The old list: [old-copy, expired-key, delete-first]
      The new list, after a wait: [wait-briefly, query-too, all-block]
    ways:
      - id: old-copy
        says: They get the old list, from a key that outlives its refresh time.
        words:
          - '(?:others?|rest|losers?|else|every\w+|readers?|visitors?|users?|callers?|requests?) ~ (?:serv|get|return|read|see|receiv)\w* (?:\S+ ){0,3}(?:stale|old|older|previous|last|existing|cached)'
          - '(?:serv|return)\w* (?:\S+ ){0,2}(?:stale|old|previous) ~ (?:while|during|until|meanwhile|immediately)'
          - 'overwrit\w+ the (?:key|entry|value) ~ (?:no (?:ttl|expiry)|never expires)'
      - id: wait-briefly
        says: They wait briefly for the new list, and get an error on a timeout.
        advice: Visitors wait briefly for the rebuild, and on a timeout get an error instead of querying.
        words: ['(?:wait|poll|sleep)\w* ~~ (?:deadline|timeout|up to|at most|bounded|briefly)']
      - id: expired-key
        says: They get the old list, from a key that expires at its refresh time.
        flaw: Redis returns nothing for an expired key, so there is no old list to serve.
        words:
          - "(?:old|stale|previous) ~ from (?:the|that) (?:same )?expired (?:redis )?key"
          - 'redis (?:\S+ )?(?:still )?(?:returns?|serves?|keeps?) (?:the |an )?expired'
          - "hard (?:ttl|expiry) ~ (?:shorter than|same as|equal to|equals) (?:the )?soft"
          - "(?:backup|stale (?:key|copy)) ~ (?:expires at|with|has) the same (?:60|ttl|expiry)"
          - '(?:ex|ttl) (?:of )?60 (?:s |seconds )?and (?:an? |the )?(?:fresh until|soft (?:ttl|expiry)) (?:\S+ ){0,2}60'
      - id: delete-first
        says: They keep reading the cache while the rebuilder deletes and refills the entry.
        flaw: Once the key is deleted, there is no old list to serve until the query ends.
        words:
          - '(?:delete|evict|clear|del)s? the (?:old |stale |cached? )?(?:entry|list|value|copy) (?:first )?(?:and then|and|then|before) (?:\S+ ){0,2}(?:quer|rebuild|recomput)\w*'
      - id: query-too
        says: They wait briefly for the new list, and query the database on a timeout.
        flaw: When the rebuild is slow, thousands of requests stop waiting and query the database together.
        advice: Visitors wait briefly for the rebuild, and on a timeout get an error instead of querying.
        design: { lock: none }
        words:
          - '(?:wait|sleep|poll)\w* ~~ (?:quer\w+|hit|go to) (?:the )?(?:database|postgres) (?:themselves|directly|anyway)'
          - '(?:losers?|who (?:\S+ )?not get (?:it|the lock)) (?:(?:just|simply|then|is) )?(?:(?:go|goes|fall back|falls back) to|quer(?:y|ies)|hits?) (?:the )?(?:database|db|mysql|postgres|origin)'
          - '(?:losers?|who (?:\S+ )?not get (?:it|the lock)) (?:\S+ )?(?:bypass|skip)\w* (?:the )?cache'
      - id: all-block
        says: They wait for the one rebuild, however long it takes.
        flaw: Five thousand more requests wait each second. During a slow rebuild, your servers run out of threads and connections.
        advice: Visitors wait briefly for the rebuild, and on a timeout get an error instead of querying.
  - id: lock-expires
    idea: lease
    label: Refreshes survive a crash
    topic: how you recover from a crashed rebuild
    text: If the server that is rebuilding dies, the list is still refreshed soon.
    advice: If I take a lock, the same command gives it a TTL of about ten seconds.
    detail: Another rebuilder must take over unaided. A lock’s TTL must outlast the query.
    case: The rebuilding server dies and no other takes over, so the list grows old. Or others take over too soon, and more queries start.
    level: mid
    weight: 2
    ask: The server rebuilding the list dies halfway. How does the list get refreshed?
    reply: The lock expires after ten seconds, well above the two that the query needs. The next request then takes it and rebuilds the entry.
    card:
      q: A cache rebuild takes two seconds. What TTL do you give its lock, and why?
      a: About ten seconds. That outlasts a slow rebuild and frees the lock soon after a crash.
      remember: Set a short TTL together with a cache’s rebuild lock, so that a dead rebuilder does not block the refresh.
    setsLease: true
    groups:
      Its lock expires: [short-ttl, long-ttl, too-short, separate-expire]
      Its code releases the lock, or it held none: [next-one, cleanup]
    ways:
      - id: short-ttl
        says: Its lock expires in about ten seconds, a TTL that I set atomically.
        words:
          - '(?<!no )(?:lock|lease|setnx|nx|mutex|flag|marker|claim)s? ~~ (?<!every )(?:[3-9]|[1-9]\d|three|four|five|six|eight|ten|twelve|fifteen|twenty|thirty) (?:s|secs?|seconds?)'
        also: ['\w*lock|lease\w*|setnx|nx|mutex|flag|marker|claim\w*']
        unless: ["advisory|(?:second|next|separate) (?:command|call)"]
      - id: session
        says: Its session ends, and that frees its lock.
        isUnlisted: true
        advice: The lock ends with its holder’s session, so another server rebuilds soon after a crash.
        words:
          - '(?:crash|die)\w* ~ (?:free|releas)\w*|ephemeral'
        also: ["advisory|postgres|get lock|mysql|zookeeper|forupdate|skip locked"]
      - id: next-one
        says: It held no lock, so the next refresh goes ahead as usual.
        advice: A rebuild holds no shared lock, so after a crash the next refresh runs as usual.
        words:
          - '(?:dies?|crash\w*|fails) ~ (?:repeated|runs? again|tried again)|(?:restarts|brings ~ back) ~ if it (?:crashes|dies)'
          - '(?:dies?|dead|crash\w*|fails|failed|killed) ~~ (?:next|other|another|second|standby|restart\w*|redeliver\w*|retr\w+|reschedul\w+|only affects)'
          - 'alert\w* ~~ (?:older|age|stale|old)|(?:kubernetes|supervisor|systemd|scheduler) (?:\S+ )?restarts'
          - '(?:x ?fetch|probabilistic\w*) ~~ (?:early|before)|(?:singleflight|coalesc\w+) ~ (?:each|every|per)|(?:each|every|per) ~~ (?:singleflight|coalesc\w+)'
        also:
          [
            'background|publisher|daemon|proxy|varnish|nginx|cdn|schedul\w+|cron\w*|refresher|warmer|job|timer|periodic\w*|queue|x ?fetch|probab\w+|chance|singleflight|coalesc\w+|(?:each|every) (?:server|process|minute)',
          ]
        unless: [*shared-lock]
      - id: long-ttl
        says: Its lock expires after a safe margin, at least fifteen minutes.
        flaw: After a crash, no server can rebuild until the lock expires, and the list may be only a few minutes old.
        words:
          - 'locks? (?:(?!entry|list|value|copy|data|cache|hard|stale|and)\S+ ){0,7}(?:(?:an?|one|two|six|twelve|\d+) (?:whole |full )?(?:hours?|h|days?)|(?:[2-9]\d|twenty|thirty|sixty) min\w*)'
          - "(?:hours?|day) (?:long )?(?:(?:ttl|expiry) (?:on|for) the )?lock"
          - '(?:setnx|nx) (?:with )?ex (?:[1-9]\d{3,})'
      - id: too-short
        says: Its lock expires in under two seconds, and another request takes over.
        flaw: The query takes two seconds, so the lock expires under a healthy holder and more queries start.
        words:
          - '(?:setnx|nx) (?:with )?(?:px (?:\d{1,3}|1,?000)|ex 1)'
          - 'lock (?:\S+ ){0,3}(?:ttl|expir\w+|lasts) (?:(?:of|is|after|in|to|=) )?(?:(?:one|1|half a) (?:s|sec|second)|\d{1,3} (?:ms|milliseconds))'
          - '(?<!^with a )(?:(?:one|1) (?:s|sec|second)|\d{1,3} ms) (?:(?:ttl|expiry) (?:on|for) the )?lock'
        unless: ['renew\w*|extend\w*|heartbeat\w*|watchdog']
      - id: cleanup
        says: Its `finally` block releases the lock, which needs no TTL.
        flaw: A server that is killed runs no clean-up code, so you cannot count on that block.
      - id: next-deploy
        says: The old list stays in place until our next deploy.
        isUnlisted: true
        flaw: That can take days, and the list may be only a few minutes old.
      - id: separate-expire
        says: Its lock expires, because I send `EXPIRE` right after `SETNX`.
        flaw: A server can die when only `SETNX` has arrived, even in a pipeline. That lock never expires, so the list is never rebuilt.
  - id: check-again
    idea: check-again
    label: A late winner does not rebuild again
    topic: how a late request avoids another rebuild
    text: A request that gets the lock just after a rebuild does not run the query again.
    advice: After I get the lock, I check the cache again before I run the query.
    detail: Only a read after winning the lock shows whether the list was just rebuilt.
    case: The lock is free just after a rebuild, so each late request takes it and runs the query again.
    level: senior
    weight: 1
    ask: A request misses the cache, and reaches the lock just after another’s rebuild ends. What does it do?
    reply: After taking the lock, it reads the cache again. The entry is fresh now, so it skips the query and releases the lock.
    card:
      q: You missed the cache and have just won the lock to rebuild the entry. What do you do first?
      a: Check the cache again. The previous holder may have just rebuilt the entry.
      remember: After winning the lock to rebuild a cache entry, check the cache again before you query.
    onlyWith: lock
    ways:
      - id: under-lock
        says: It takes the lock, then checks the cache again before querying.
        words:
          - '(?:winner|holder|after|once|inside|under|wins?) ~~ (?:re ?(?:check|read)\w*|double check\w*|(?:check|read|look)\w* ~ (?:again|once more|second time|one more time))'
        unless:
          - "regardless"
          - &old-read '(?:again|re ?check\w*|double check\w*) ~ (?:value|copy|variable) ~ (?:(?:read|got|fetched) (?:before|earlier)|(?:earlier|first) (?:get|read))'
          - &before-lock '(?:again|re ?check\w*|double check\w*) (?:\S+ ){0,3}before (?:\S+ )?(?:tak|acquir|tr[iy]|grab|get)\w* (?:\S+ ){0,3}(?:lock|setnx)'
      - id: never-released
        says: It finds the lock still taken, because I leave it to expire.
        advice: I let the lock expire instead of releasing it, so a late request skips the query.
        words: ['(?:never|not) (?:releas|delet|unlock)\w* ~~ (?:expir\w+|runs? out|lapse\w*|ttl)']
      - id: before-lock
        says: It checks the cache again before taking the lock, but not after.
        flaw: Another rebuild can finish between that read and the lock, so the query runs again.
        words:
          [
            *before-lock,
            *old-read,
            "(?:read|check)s? the cache (?:again|a second time) (?:and )?(?:after that|then|only then) (?:it )?(?:goes for|takes|acquires|tries) the lock",
          ]
        unless: ["(?:and|also) (?:again )?after(?! that)"]
      - id: just-rebuilds
        says: It takes the lock and queries, since a free lock means stale data.
        flaw: The lock is also free just after a rebuild, so each late request runs the query again.
        words: ['(?:without|not|no need to) (?:re ?check\w*|(?:check|read|look)\w* (?:\S+ ){0,3}again)']
  - id: best-effort
    idea: efficiency-lock
    label: A rare duplicate is harmless
    topic: how you deal with a second rebuild
    text: The design accepts a rare second rebuild, which only wastes a query, and adds nothing to prevent it.
    advice: A long pause can still cause a second rebuild, but that only wastes one query.
    detail: A pause can outlast any TTL, and a second rebuild costs one query.
    case: A pause can outlast any lock. The second rebuild wastes one query, so more protection costs more than it saves.
    level: senior
    weight: 2
    ask: The lock holder freezes for a minute. Do you need more protection against a second rebuild?
    reply: No. A second rebuild only wastes one query. The lock is for efficiency, so I don’t need Redlock or fencing tokens.
    card:
      q: Why is a simple lock on one Redis enough for rebuilding a cache entry?
      a: If the lock fails, a second rebuild only wastes one query.
      remember: A cache’s rebuild lock needs no fencing, because a second rebuild only wastes one query.
    onlyWith: lock
    ways:
      - id: harmless
        says: No, a second rebuild can run, but that only wastes one query.
        words:
          - '(?<!that a )(?:duplicate|double|second|two|twice|overlap)\w* ~~ (?:(?:is|are|be) harmless|(?:only|just) (?:\S+ ){0,2}(?:wast|cost|spare|extra)\w*)'
      - id: redlock
        says: Yes, a second rebuild could corrupt the list, and I’d use Redlock with fencing.
        flaw: Each server writes a whole, valid list. At worst, an older one stays until the next refresh, which is fine here.
      - id: impossible
        says: No, the lock is atomic, so only one rebuild can run.
        flaw: A holder can pause and lose its lock, and then a second server rebuilds too.
  - id: cap-load
    idea: load-limit
    label: A query limit that needs no Redis
    topic: how you protect the database when Redis is down
    text: Even when Redis is down, only a few queries reach the database.
    advice: Even with Redis down, the database sees at most one query per server at a time.
    detail: A lock, limit or old copy in Redis is gone when Redis is down.
    case: Redis goes down, and takes the cached list with it. Five thousand requests a second now run the query.
    level: staff
    weight: 1
    ask: Redis itself goes down at peak time. How much load reaches the database?
    reply: At most forty queries at a time. Requests in each process share one running query, and the server keeps the result in memory for a few seconds.
    card:
      q: Your Redis cache is down, and so are its rebuild locks. What protects the database from a stampede?
      a: Requests on each server share one running query for the entry. This is called single flight.
      remember: When the cache is down, let each server’s requests share one query, which caps the database’s load.
    ways:
      - id: shared-query
        says: It sees forty queries at once, since each server’s requests share one.
        words: ['shar\w+ (?:one|a single|the same) (?:\S+ )?(?:query|promise|future)']
      - id: local-copy
        says: It sees almost none, since each server serves its own copy of the last list.
        words: ['(?:copy|list|value) in (?:\S+ )?memory ~ redis (?:is )?(?:down|fails|dies)']
      - id: limit
        says: It sees a few queries, since a limit outside Redis caps them.
        isUnlisted: true
      - id: fall-back
        says: It serves the requests directly, but only while Redis is down.
        flaw: Every request then runs the two-second query, which is the same stampede.
      - id: stale-key
        says: It sees one query, since the Redis lock and backup key still protect it.
        flaw: Those keys are down with Redis, so every request misses and nothing limits the queries.
      - id: local-limit
        says: It sees one query in total, since each process has a semaphore.
        flaw: A semaphore covers one process, so forty servers still run forty queries. Plan for forty, or set the limit at the database.
mistakes:
  - id: let-all-rebuild
    idea: no-safeguard
    label: Lets every miss query the database
    correction: One duplicate is harmless, but ten thousand slow queries overload even a bigger database. Let one request rebuild the entry.
    central: true
    fixedBy: [one-rebuilds]
    ask: Five thousand requests a second miss for two seconds. How many of those queries do you need?
    reply: One out of ten thousand. I’d take a lock for the entry, so only the winner runs the query.
  - id: tune-ttl
    idea: lower-odds
    label: Relies on a longer or random cache TTL
    correction: That only moves the stampede. Random TTLs spread out different keys, but one key still expires for all its readers at once. Let one request rebuild it.
    central: true
    fixedBy: [one-rebuilds, serve-stale]
    ask: With your new TTL, this one entry still expires eventually. What happens in the next two seconds?
    reply: The same stampede. So only one request or job should rebuild the entry, while the others get the old copy.
  - id: all-wait
    idea: all-wait
    label: Makes all requests queue or spin on the lock
    correction: Thousands of waiting requests use up your threads and connections. Try the lock once, and serve the old copy if it is taken.
    central: true
    fixedBy: [serve-stale]
    ask: Ten thousand requests are now waiting for your lock. What happens to your web servers?
    reply: They run out of threads. Requests that don’t get the lock should return the old copy straight away.
    onlyWith: lock
  - id: losers-query
    idea: losers-query
    label: Requests that find no fresh list query anyway
    correction: The stampede returns just when the database is slow. Serve the old copy, or fail the request after a deadline.
    central: true
    fixedBy: [serve-stale, cap-load]
    ask: The rebuild is slow today, and thousands of requests stop waiting for it together. What does the database see?
    reply: It would see all of them. They should get the stale copy instead, and only the one rebuilder should query.
  - id: stuck-lock
    idea: no-expiry
    label: Uses a lock that may never expire
    correction: A crashed holder then stops all rebuilds. Create the lock and its TTL in one command.
    central: true
    fixedBy: [lock-expires]
    ask: A server loses power right after it creates the lock. What removes that lock?
    reply: It needs a TTL, set in the same command. The lock then expires after ten seconds, and another request takes over.
    onlyWith: lock
  - id: short-lock
    idea: guessed-ttl
    label: The lock’s TTL is too short, or far too long
    correction: A short TTL starts more queries, and a very long one blocks rebuilds after a crash. Make it several times longer than the rebuild.
    central: false
    fixedBy: [lock-expires]
    ask: Under load, the query takes five seconds. How many servers get your lock in that time?
    reply: Several, which adds load. I’d give the lock a TTL of ten seconds or more, so it outlasts a slow rebuild.
    onlyWith: lock
  - id: check-then-flag
    idea: racy-acquire
    label: Checks a flag, then sets it in a second step
    correction: Many requests see no flag before the first one sets it. Check and set in one command, using SET with NX.
    central: true
    fixedBy: [one-rebuilds]
    ask: Twenty requests read your flag before any of them has set it. How many rebuild?
    reply: All twenty. I’d use SET with NX, so Redis picks one winner and only that request rebuilds the entry.
  - id: perfect-lock
    idea: overbuilt
    label: Insists that two rebuilds can or must never overlap
    correction: Any lock that expires can let a second rebuild start. That only wastes one query, so you don’t need Redlock, consensus or fencing.
    central: false
    fixedBy: [best-effort]
    ask: The holder pauses, its lock expires, and a second server rebuilds too. What is damaged?
    reply: Nothing. We run one extra query and get the same list, so a best-effort lock on one Redis is enough.
    onlyWith: lock
  - id: local-lock
    idea: local-mutex
    label: Expects an in-process mutex to cover all servers
    correction: A mutex covers one process, so forty servers still run forty queries. Accept that number, or add a lock in Redis.
    central: false
    fixedBy: [one-rebuilds]
    ask: One server holds its mutex. What stops the other thirty-nine?
    reply: Nothing, because each has its own. I’d add a shared lock in Redis, so only one server rebuilds the entry.
  - id: drop-old
    idea: early-delete
    label: Discards the old copy before the new one is ready
    correction: Every reader then misses until the query ends. Slightly old data is fine here, so keep serving it and overwrite it afterwards.
    central: true
    fixedBy: [serve-stale]
    ask: The old list is gone, and the new one needs two more seconds. What do visitors see?
    reply: A slow or broken page. I should keep serving the old list until the new one overwrites it.
