trap:
  point: fencing
  ask: What if a worker confirms that it holds the lock, freezes for a minute, and then sends its write?
  reply: The write goes out with its old fencing token. The next worker has already stored a higher one, so both databases reject the stale token, in the same atomic step as the write.
deciding: [fencing, not-redlock]
whyNot:
  ask: Why not lock the bill in one of the two databases?
  reply: A row lock protects only its own database, and occupies a connection for minutes. A lease in a table does work, if it survives a failover and issues a fencing token that both databases check.
points:
  - id: lock-choice
    idea: correctness-lock
    label: A lock chosen for correctness
    topic: how you choose the lock
    text: The choice of lock follows from what an overlap would cost, and the answer says so.
    advice: Correctness matters more than speed here, so I use a strongly consistent lock.
    detail: Say what an overlap costs, and why your lock never forgets a grant.
    case: A lock that was chosen for speed forgets a grant in a failover. Two workers then work on one bill.
    level: mid
    weight: 2
    ask: You could have any lock. Which one do you pick for these bills, and why?
    reply: I’d use etcd, because correctness matters more than speed here. An overlap corrupts a bill, and a majority stores each grant, so a failover can’t forget it.
    card:
      q: An overlap would corrupt data in two databases. Which kind of lock do you choose, and why?
      a: etcd or ZooKeeper. Correctness matters more than speed, and they never forget a grant.
      remember: If an overlap corrupts data in two databases, choose a consensus service like etcd, which keeps every grant.
    # A tool and a reason, in either order.
    needs:
      - '(?:etcd|zookeeper|consul|chubby|consensus|raft|paxos|(?:leases?|locks?|claims?) (?:row|table|record|item)|(?:postgres|database) (?:row|table|lease|counter|sequence)|(?:counter|sequence|leases?|locks?|row|table|ownership) ~ (?:in|from) ~ (?:database|postgres|mysql|sql)) (?:\S+ ){0,40}(?:because|since|already|correct\w*|consisten\w+|safe|safer|safety(?! against)|money|costs?|wrong\w*|right|corrupt\w*|majority|quorum|raft|consensus|cp|agree\w*|replicat\w+|reliabl\w+|durabl\w+|transactional|acid|atomic|order\w*|lineari[sz]able|guarantees?|slow\w*|speed|surviv\w+|forgets?|failover|loses?|lost|partitions?|truth|billing|invoices?|(?:as|which|it) (?:it )?(?:gives|keeps|hands|has|is))'
      - '(?:because|since|already|correct\w*|consisten\w+|safe|safer|safety(?! against)|money|costs?|wrong\w*|right|corrupt\w*|majority|quorum|raft|consensus|cp|agree\w*|replicat\w+|reliabl\w+|durabl\w+|transactional|acid|atomic|order\w*|lineari[sz]able|guarantees?|slow\w*|speed|surviv\w+|forgets?|failover|loses?|lost|partitions?|truth|billing|invoices?|(?:as|which|it) (?:it )?(?:gives|keeps|hands|has|is)) (?:\S+ ){0,40}(?:etcd|zookeeper|consul|chubby|consensus|raft|paxos|(?:leases?|locks?|claims?) (?:row|table|record|item)|(?:postgres|database) (?:row|table|lease|counter|sequence)|(?:counter|sequence|leases?|locks?|row|table|ownership) ~ (?:in|from) ~ (?:database|postgres|mysql|sql))'
    groups:
      Redis or Redlock: [database-decides, redis-replica, redlock, fastest]
      etcd, ZooKeeper or a database: [consensus, lease-row, row-lock]
    ways:
      - id: consensus
        says: A consensus service like etcd, because correctness matters more than speed.
        words:
          - '(?:correctness|consistency|safety|being (?:right|correct|safe)) (?:\S+ ){0,2}(?:more|over|beats|trumps|outweighs|before|above|versus) ~ (?:speed|performance|latency|throughput|fast|efficiency|availability)'
          - "(?:is|for|need|needs|want|about) (?:an? |the )?correctness"
          - "correctness (?:is )?(?:critical|lock|problem|matters|first)"
          - '(?:etcd|zookeeper|consul) ~ (?:because|since|as|for) ~~ (?:correct\w*|consisten\w+|lineari[sz]able|consensus|raft|quorum|majority|costs more|corrupt\w*|money)'
        also:
          - "(?<!not (?:use |take |pick |need )?|no |versus |without |than )(?:etcd|zookeeper|consul|chubby|consensus (?:based|service|store|system))"
        unless:
          - "(?:etcd|zookeeper) (?:is|are|would be) (?:overkill|too)"
          - "i (?:would |will )?(?:just )?(?:use|take|pick|choose|go with) (?:the )?redlock"
      - id: lease-row
        says: A lease in a database table, because synchronous replication never loses it.
        words: ["(?:lease|locks?) (?:row|table)"]
        also: ['correctness|durabl\w+|synchronous\w*|survives?']
      - id: database-decides
        says: Any fast lock, because I keep the bills safe without relying on it.
        advice: The databases keep the bills correct, so the lock only has to save work.
      - id: redis-replica
        says: Redis with a replica, because the lock then survives a failover.
        flaw: Redis replies before it copies the key. After a failover, the replica can grant the same bill to a second worker.
      - id: redlock
        says: Redlock, because a majority of five servers guarantees a single holder.
        flaw: Redlock keeps working while two servers are down, but it can still grant one lock to two workers.
      - id: row-lock
        says: A row lock on the bill, because its transaction covers every write.
        flaw: A transaction covers one database. If the worker loses its row lock, its writes to the other database still go through.
        advice: An overlap corrupts a bill, so I use a lease row that is replicated synchronously.
      - id: fastest
        says: One Redis with `SET NX`, because it’s simple, and overlaps are rare.
        flaw: Here even a rare overlap makes a bill wrong, and one Redis can lose a lock when it restarts.
  - id: renewal
    idea: renewal
    label: A short TTL with a heartbeat
    topic: how long the lock lasts
    text: A crashed worker blocks its bill only briefly, and a healthy one can work for minutes.
    advice: The TTL is short, say 30 seconds, and a heartbeat renews it every 10.
    detail: Name both numbers. Several heartbeats must fit into one TTL.
    case: A long TTL blocks the bill after a crash. A short one without renewal expires while a healthy worker is still writing.
    level: mid
    weight: 2
    ask: One bill takes five minutes, and its worker may crash at any moment. How long does your lock last?
    reply: The lock has a TTL of 30 seconds, and a heartbeat renews it every 10 seconds. A healthy worker keeps it for as long as it needs, and after a crash the bill is free within 30 seconds.
    card:
      q: Work takes minutes, and its worker can crash. How do you set the lock’s TTL?
      a: Keep it short, say 30 s, and renew it with a heartbeat every 10 s.
      remember: For minutes of work, give the lock a short TTL, and renew it with a heartbeat several times per TTL.
    setsLease: true
    needs:
      [
        '(?<!(?:no|never|not|without) (?:an? |any |need |to )*)(?:renew|heartbeat|refresh|exten[ds]|ping|prolong|watchdog|bump|push|top)\w*|alive',
      ]
    groups:
      A short TTL that I renew: [heartbeat, late-renewal]
      One fixed TTL, or none: [long-ttl, fixed-ttl, until-released, at-once]
    ways:
      - id: heartbeat
        says: It has a short TTL, which a heartbeat renews several times per TTL.
        when: "!(lease > 120) && !(renewal >= lease)"
        words:
          - '(?:lease|ttl|session|expir\w+)s? ~~ (?:renew|heartbeat|refresh|exten[ds]|ping|prolong|watchdog)\w*'
          - '(?:renew|heartbeat|refresh|exten[ds]|ping|prolong)\w* ~ (?:lease|ttl|session)'
      - id: long-ttl
        says: It has a TTL of an hour, safely above the slowest bill.
        flaw: After a crash, no worker can finish that bill for up to an hour.
        when: lease >= 1800
      - id: fixed-ttl
        says: It has a TTL of five minutes, the time that a bill needs.
        flaw: A slower bill loses its lock halfway, and a crash blocks the bill for minutes.
      - id: late-renewal
        says: It has a short TTL, which a heartbeat renews each time it runs out.
        flaw: The lock expires before its renewal arrives, so a healthy worker loses its bill.
      - id: until-released
        says: It lasts until the worker releases it, in a `finally` block.
        flaw: A worker that crashes runs no `finally` block, so its bill stays locked forever.
      - id: at-once
        says: It needs no timeout, because the service sees a crash at once.
        flaw: A lock service cannot tell a dead worker from a slow one, so it has to wait for a timeout.
  - id: fencing
    idea: fencing-check
    label: The databases refuse a stale worker
    topic: how you stop a frozen worker’s late write
    text: A worker that has been replaced cannot damage the bill, however long it was frozen.
    advice: Every write carries a fencing token that rises even across failovers. Both databases reject stale ones.
    detail: Both databases must check the token, in the same step as each write.
    case: A worker that freezes for long enough loses its lock, and another recalculates the bill. The first wakes up and overwrites part of it.
    level: mid
    weight: 3
    ask: A worker freezes for a minute, and another redoes its bill. The first wakes up and writes. What stops it?
    reply: Every write carries a fencing token, the etcd revision of its grant. Both databases remember the highest token and reject a lower one, in the same atomic step as the write.
    card:
      q: A frozen worker wakes up and writes to two databases, after its lock has passed on. What stops it?
      a: Each database rejects its fencing token, which is lower than the new holder’s.
      remember: To stop a frozen worker’s late write, every database that it writes to must check its fencing token.
    # “Redlock has no token for the database to check” names every word of this point, and does not make it. Nor does
    # a check by the worker, the lock service or a renewal.
    needs:
      - '(?<!(?:not|never|nothing|nobody|no|cannot|could|might|without|neither)(?: \S+){0,2} |(?:no|lacks?|without|nothing|not \S+ (?:you |us |me )?(?:an?|out an?)) (?:\S+ ){1,4}(?:to|for|that|which) (?:\S+ ){0,7}|(?:etcd|zookeeper|consul|service|worker) (?:will |would |just |then |is )?|(?:extend|renew|releas)\w* (?:it|the lease) |(?:in|with|against) (?:etcd|zookeeper|consul) (?:first )?and (?:\S+ )?)(?:(?:refus|reject|ignor|discard|bounc|den[iy]|declin|abort|rollback|drop|block|check|compar|validat|verif|enforc|guard|gat[ei]|condition|predicat|requir|assert)\w*|fails?|errors?|(?:turn|throw)\w* (?:\S+ ){0,3}(?:down|away|out)|only (?:accept|appl|take|allow|let|commit|succeed|pass|work|go(?:es)? through)\w*|(?:accept|appl|take|allow|let|commit|succeed|pass|work|go(?:es)? through)\w* (?:\S+ ){0,5}only|where|iff|makes? sure|looks? at) ~ (?:lower|older|smaller|stale|old|outdated|earlier|previous|superseded|below|less|behind|highest|higher|larger|bigger|newer|tokens?|epochs?|revisions?|c?zxid|numbers?|generations?|gen|versions?|stamp\w*|counters?|sequence|tickets?|terms?|fence|<|<=|>=)'
      - '(?<!(?:no|not|without|lacks?) (?:\S+ ){0,4})(?:seen|lower|older|smaller|stale|old|outdated|earlier|previous|superseded|below|less|behind|highest|higher|larger|bigger|newer|tokens?|epochs?|revisions?|c?zxid|numbers?|generations?|gen|versions?|stamp\w*|counters?|sequence|tickets?|terms?|fence) (?:(?!not |no |never |redlock |(?:etcd|zookeeper|consul) (?:re|ch))\S+ ){0,10}(?:(?:refus|reject|ignor|discard|bounc|abort|rollback|error|enforc|compar|guard|condition)\w*|denied|dropped|checks?|checked|fails?|where clause|says? no|(?:turn|throw)\w* (?:\S+ )?(?:down|away|out)|(?:no|zero|0) (?:rows?|effect|commit)|(?:not|nothing) (?:\S+ )?(?:accept|commit|sav|land|writ|chang)\w*)'
      - '(?:not|never|neither database) (?:accept|allow|appl|tak|commit)\w* ~ (?:lower|older|smaller|stale|old|outdated|earlier|previous|superseded|below|less|behind|highest|higher|larger|bigger|newer)'
    groups:
      A fencing token from a consensus service or a database:
        [refuses-lower, database-counter, first-database, latest-token, checks-first]
      A fencing token from Redis or a clock: [redis-counter, timestamp]
      The worker or the lock service notices: [checks-first, service-refuses]
    ways:
      - id: refuses-lower
        says: A consensus service like etcd issued its fencing token, and both databases check it.
        words:
          - '(?<!(?:no|not|lacks?|without|nothing) (?:\S+ ){0,5}(?:for|that|which) (?:\S+ ){0,2})(?:databases?|stores?|storage|resources?|postgres|tables?) (?:(?!redlock |could |might |etcd |zookeeper |consul )\S+ ){0,10}?(?:(?:refus|reject|drop|ignor|discard|bounc)\w*|(?:turn|throw)\w* (?:down|away|out)) ~ (?:lower|older|smaller|stale|old|outdated|below)(?! (?:than )?or equal)'
        also:
          - '(?<!(?:no|not|without|lacks?) (?:\S+ ){0,4})(?:tokens?|epochs?|revisions?|c?zxid|counter|numbers?)'
        unless:
          - "(?:fresh|new|latest|current) (?:token|epoch|revision) (?:on|for|before) (?:every|each)"
      - id: database-counter
        says: A database counter, replicated synchronously, issued its fencing token, and both databases check it.
      - id: first-database
        says: One database checks its fencing token for both, since each step writes there first.
        flaw: The worker can freeze between a step’s two writes. The second database checks nothing, so it accepts the late one.
        words:
          - 'only the (?:first|main|primary) (?:database|one) (?:needs to |has to )?(?:check|reject|refus|compar|enforc)\w* ~ (?:tokens?|epochs?|revisions?|generations?)'
          - '(?:second|other) (?:database |one )?(?:needs no|does not need (?:an?|the|to)) (?:check|token|fenc)\w*'
        unless: ['if only|not enough|(?:both|each) databases? (?:\S+ )?(?:check|reject|refus|compar|enforc)\w*']
        design: { check: none }
      - id: redis-counter
        says: An atomic Redis counter issued its fencing token, and both databases check it.
        flaw: A Redis failover can lose the last increment. Two workers then have the same token, and the databases accept both.
        words:
          - "(?:tokens?|numbers?) (?:is|are|comes? from|from|via|with|using) (?:an? |the )?(?:redis (?:incr|counter)|(?:incr|counter) (?:in|on) redis)"
        design: { check: none }
      - id: timestamp
        says: The time on its clock is its fencing token, and both databases check it.
        flaw: Clocks differ and jump, so the old worker can have the later time, and its write passes.
        words:
          - "(?:token|fence) (?:is|=|comes from) (?:(?:just|simply|the|a|its|worker|is|own|current|unix) ){0,5}(?:wall clock|timestamp|system time)"
        design: { check: none }
      - id: random-token
        says: Both databases reject an older fencing token, and each token is a random value.
        isUnlisted: true
        flaw: Random values have no order, so a database cannot tell which worker is newer.
        words:
          - '(?<!redlock (?:\S+ ){0,8})(?:my|our|the) (?:fencing )?token is (?:just |simply )?an? (?:random|uuid)(?! (?:\S+ ){0,3}redlock)'
        also: ["older|lower|stale"]
        unless: ['revisions?|c?zxid|rising|increas\w+|monotonic\w*|counter']
        design: { check: none }
      - id: latest-token
        says: For every write it fetches its fencing token again, and both databases check it.
        flaw: The old worker fetches its successor’s token or a higher one, so its write passes.
        advice: Each write carries the token from the worker’s own grant, and both databases reject stale ones.
        words:
          - '(?:fetch|read|get)\w* (?:a|the) (?:current|latest|newest|fresh) (?:token|revision) ~ (?:each|every) write'
        design: { check: none }
      - id: checks-first
        says: It finds that it has lost the lock, and stops before it writes.
        flaw: It can freeze after that check, and write late.
        design: { check: client }
      - id: service-refuses
        says: The lock service rejects the write, because that worker’s lease has expired.
        flaw: The write goes straight to a database, past the lock service.
        design: { check: none }
      - id: heartbeat-aborts
        says: Its heartbeat fails, and that cancels the work before the next write.
        isUnlisted: true
        flaw: The heartbeat was frozen too, so the write can leave first.
        design: { check: none }
  - id: not-redlock
    idea: redlock-limits
    label: A true reason against Redlock
    topic: how you rule out Redlock
    text: The colleague gets an objection that is accurate, and that is fair to both sides of the debate.
    advice: I wouldn’t use Redlock here, because it depends on timing and gives no fencing token.
    detail: Name its timing or its missing token. A pause hurts etcd too.
    case: One Redis server’s clock jumps, so two workers each win a majority. The databases cannot tell which of them is newer.
    level: mid
    weight: 2
    ask: Your colleague insists that five Redis servers are enough. What is wrong with Redlock for these bills, if anything?
    reply: Redlock depends on timing, and it gives no fencing token. Kleppmann showed that one clock jump can make two holders. Antirez replied that well-run clocks don’t jump, and that a pause hurts every expiring lock. That’s fair, but I won’t bet a bill on clocks.
    card:
      q: Why not Redlock, when an overlap would corrupt data?
      a: It depends on timing, and gives no fencing token by which the resource could refuse an old holder.
      remember: Redlock does not suit correctness, because it relies on timing and issues no rising fencing token.
    needs:
      - '(?:redlock|kleppmann?|(?:five|majority of) redis|redis algorithm) (?:(?!i (?:would |will )?(?:use|take|pick|choose|go) |(?<!unlike |than |like |as )(?:etcd|zookeeper|consul|lease row) |(?:safety|protect\w*|guard\w*) against |(?<!not |never )(?:copes|handles|tolerates|as good) )\S+ ){0,30}(?:timing|clocks?|on time|timed|timeouts?|drift|paus\w+|delays?|fenc\w+|restarts?|reboots?|synchron\w+|random)'
      - 'redlock ~~ (?:no|not|never|nothing|lacks?|without|missing) ~ (?:tokens?|numbers?|counter|generations?|epochs?|versions?|revisions?|stamps?|sequence|tickets?|order\w*|monotonic\w*|increas\w+|rising)'
      - '(?:timing|clocks?|tokens?|fenc\w+|restarts?) ~~ (?:(?:unlike|breaks?|with|against|of|in|rules? out|why not) redlock|redlock (?:does|can|lacks|has|is))'
    groups:
      Its clocks, pauses or timing: [timing, same-time, pause-only]
      Its tokens, or a failover: [no-token, replicas]
      A missing proof, or nothing: [no-proof, nothing]
    ways:
      - id: no-token
        says: Its grants carry no rising number to use as a fencing token.
        words:
          - 'redlock ~~ (?:no|lacks?|without|not (?:give|provide|generate|have|issue|offer|produce|hand)\w*) (?:\S+ ){0,4}(?:tokens?|fencing|numbers?)'
        unless: &trusted
          - "i (?:would |will )?(?:just )?(?:use|take|pick|choose|go with) (?:the )?redlock"
          - "redlock (?:is (?:fine|safe|enough)(?! for efficiency| only| if)|works well)|needs no (?:fencing|token)"
      - id: timing
        says: It depends on timing, so one clock jump can make two holders.
        words:
          - 'redlock ~~ (?:depend|rel[iy]|rest|assum|trust|lean|bet|count)\w* (?:\S+ ){0,4}(?:timing|time|clocks?|bounded)'
          - 'redlock ~~ (?:clocks? (?:\S+ ){0,2}jump\w*|timing assumptions?|clock assumptions?)'
        unless: *trusted
      - id: same-time
        says: It depends on all five servers’ clocks showing the same time.
        flaw: Redlock only measures durations, so a constant difference does no harm. Kleppmann’s case is a clock that jumps.
        words: ["redlock (?:needs|requires) ~ clocks ~ (?:same|identical) time"]
      - id: no-proof
        says: It has no formal proof, which is why Kleppmann rejects it.
        flaw: Kleppmann showed runs in which it fails. He objects to its reliance on timing, and to its lack of a fencing token.
      - id: replicas
        says: Its servers replicate asynchronously, so a failover can lose the lock.
        flaw: That is the weakness of one Redis with a replica. Redlock’s five servers are independent, and copy nothing.
      - id: pause-only
        says: A pause can outlast its lock, which consensus rules out in etcd.
        flaw: A pause outlasts an etcd lease too. The difference is that etcd gives you a fencing token.
      - id: nothing
        says: Nothing, as long as it gets a majority within the TTL.
        flaw: A server whose clock jumps drops its key early and votes again. A second worker then has a majority too.
  - id: token-first
    idea: token-first
    label: The old worker is fenced first
    topic: how a new worker takes over a bill
    text: The old worker cannot change the bill unnoticed between the new worker’s read and its first write.
    advice: A new worker writes its token to both databases before it reads the bill.
    detail: Each database accepts the old worker until it has seen the new token.
    case: The old worker writes just after the new one has read. The new total is then built on rows that have changed.
    level: staff
    weight: 1
    ask: The new worker has read the bill and is still calculating. The old one writes now. How do you prevent that?
    reply: The new worker writes its token to both databases first, before it reads anything. From then on they refuse the old token, so the bill can’t change while it calculates.
    card:
      q: A new holder will write to two databases. When must each of them learn its token?
      a: Before it reads from them. Until then, each still accepts the old holder’s writes.
      remember: A new lock holder writes its fencing token to every database that it uses, and only then reads.
    needs:
      [
        'before ~ (?:read|load|start|begin|calculat|touch)\w*|first|then (?:\S+ )?(?:read|load)\w*|seal\w*|reads (?:too|as well)|(?:every|each) read|reads and writes',
      ]
    ways:
      - id: seal
        says: It writes its token to both databases, and then reads the bill.
        words:
          - '(?:writ|record|stor|rais|stamp|install)\w* (?:its|the|my) (?:\S+ )?(?:token|epoch|revision|c?zxid|number) ~ (?:before (?:\S+ ){0,2}|(?:and )?(?:only )?then )(?:read|load)\w*'
      - id: fenced-reads
        says: Its reads carry the token too, and each database records it.
        advice: Reads carry the token too, and both databases record it, which shuts out the old worker.
      - id: read-first
        says: It reads the bill, and then stores its token with its first write.
        flaw: The old worker can write meanwhile, so the total is outdated.
      - id: one-database
        says: It writes its token to the first database, which fences the whole bill.
        flaw: The second database has not seen that token, so it still accepts the old worker’s writes.
      - id: grant-suffices
        says: It can start reading, because its grant has already made the old token stale.
        flaw: Each database accepts the old token until a higher one arrives.
mistakes:
  - id: lock-alone
    idea: lock-alone
    label: Trusts the lock alone to keep a second writer out
    correction: Even etcd cannot stop a frozen worker that wakes up and writes. The databases must refuse it by its fencing token.
    central: true
    fixedBy: [fencing]
    ask: The frozen worker wakes up and writes straight to a database. What does your lock do about that?
    reply: Nothing, because it never sees that write. So each write carries a fencing token, and both databases reject one that is lower than the highest they have seen.
  - id: trusts-redlock
    idea: trusts-redlock
    label: Trusts Redlock to protect the bills
    correction: Redlock depends on timing, and gives no fencing token. Take the lock from etcd or ZooKeeper, and have the databases check its token.
    central: true
    fixedBy: [not-redlock, fencing]
    ask: A worker holds three of the five keys, and one of those servers’ clocks jumps forward. Who has the lock now?
    reply: Possibly two workers. Redlock depends on timing, and gives no fencing token. I’d use etcd, and both databases reject a stale token.
  - id: check-then-write
    idea: check-then-write
    label: Relies on a separate check before each write
    correction: The worker can freeze between the check and the write. The database must compare the token in the same atomic step as the write.
    central: true
    fixedBy: [fencing]
    ask: The check passes. Then the worker freezes for a minute, just before it writes. What stops the write?
    reply: That check can’t. The write has to carry a fencing token, and the database rejects a lower token in the same transaction as the write.
  - id: tune-timing
    idea: trusts-timing
    label: Relies on a TTL that outlasts every pause
    correction: Pauses have no upper limit, so no TTL is always safe. A long one only blocks the bill after a crash. Fencing tokens protect the data.
    central: true
    fixedBy: [fencing]
    ask: A worker’s virtual machine stalls for longer than your TTL, and then resumes. What protects the bill?
    reply: No TTL does. Each new holder gets a higher fencing token, and both databases refuse writes with an older one, however long the pause was.
  - id: stops-in-time
    idea: stops-in-time
    label: Trusts the heartbeat to stop the worker in time
    correction: The heartbeat freezes with the worker, and the write can leave first. The databases must refuse its stale token.
    central: true
    fixedBy: [fencing]
    ask: Every thread was frozen. The writing thread wakes first, before the heartbeat can stop it. What happens?
    reply: The write goes out, so the database has to stop it. It carries the old fencing token, and the database rejects it because it has seen a higher one.
  - id: no-expiry
    idea: no-expiry
    label: Uses a lock that never expires
    correction: A crashed worker releases nothing, so its bill stays locked. Use a short TTL that a heartbeat renews.
    central: true
    fixedBy: [renewal]
    ask: A worker’s machine loses power in the middle of a bill. When can another worker take that bill?
    reply: Only when the lock expires, so it needs a TTL. I’d use 30 seconds, and renew it with a heartbeat every 10 seconds.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lock expires
    correction: The lock then runs out under a healthy worker. Renew after about a third of the TTL, so that one renewal can fail.
    central: false
    fixedBy: [renewal]
    ask: With your timings, one renewal arrives a second late. Who has the lock now?
    reply: Possibly another worker, so I need a margin. I’d use a TTL of 30 seconds and renew every 10 seconds, which survives a missed heartbeat.
