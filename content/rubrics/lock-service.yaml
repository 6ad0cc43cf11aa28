trap:
  point: resource-fences
  ask: What if a client checks that it holds the lock, freezes for ten minutes, and then writes to its own database?
  reply: My service never sees that write, so the team’s database has to stop it. The next holder has stored a higher fencing token there, and the database rejects the old one as part of the write.
deciding: [resource-fences, majority-log]
whyNot:
  ask: Why not build it on Redlock?
  reply: Redlock depends on timing, and gives the teams no rising fencing token. These locks guard data and last minutes or hours, so a slower, durable grant costs us little.
points:
  - id: lease-api
    idea: lease
    label: Locks expire, and tokens rise
    topic: how locks expire and tokens rise
    text: Clients can acquire, renew and release. A crashed client’s lock expires, and each grant has a higher token than the last.
    advice: Clients get a short lease, renewed often, and a replicated fencing token that never resets.
    detail: Your tokens keep rising across releases and failovers, and unrenewed locks expire.
    case: A crashed client keeps its lock forever. Or a new holder gets a lower token, and databases obey the old holder.
    level: mid
    weight: 2
    ask: I acquire a lock for an hour-long job. What do I get, and for how long?
    reply: Open a session with a fifteen-second lease and renew it every five. Acquire takes a lock name and returns a fencing token that rises with each grant. Call release when you finish.
    card:
      q: Which calls does a lock service offer, and what does a grant return?
      a: Open a session, acquire, renew and release. Each grant returns a fencing token.
      remember: A lock service grants a short lease that is renewed often, and a fencing token that never resets.
    groups:
      A token, and a lease that you renew:
        [rising-token, timestamp, own-counter, deleted-counter, random-token, late-renewal]
      A lock that you renew rarely, or never: [until-release, late-renewal]
    ways:
      - id: rising-token
        says: You get a short lease, renewed often, and a replicated fencing token that never resets.
        words:
          - "(?:(?:token|epoch|generation|revision|sequencer|number|fence|counter)s?) ~~ (?:(?:log|raft|commit|entry is|term) (?:index|position)|position in the log|revision|c?zxid)"
        also: ['lease\w*|ttl|session\w*|expir\w+|deadline|(?:(?:renew|heartbeat|refresh|exten[ds]|ping|prolong)\w*)']
        when: "!(lease >= 3600) && !(renewal >= lease)"
        unless:
          [
            'in memory|(?:token|fenc\w+) (?:\S+ ){0,5}(?:timestamp|random|uuid)|(?:timestamp|random|uuid) (?:as )?(?:\S+ )?(?:fencing )?token|(?:each|every|per) (?:server|node) ~ count\w*|resets?|same token',
          ]
      - id: timestamp
        says: You get the server’s timestamp as a rising fencing token.
        flaw: The next leader’s clock can be behind, so a newer holder gets a lower token.
        words:
          [
            "token (?:(?:which|is|=|just|simply|the|a|its|leader|server|current|unix|grant) ){1,7}(?:wall clock|timestamp|system time|time in)",
          ]
        unless: ["truetime|spanner|commit timestamp|hybrid logical"]
      - id: own-counter
        says: You get a fencing token from the granting server’s own counter.
        flaw: A count that is local to a server, or deleted on release, can start again lower. A newer holder then looks older.
        words:
          - "(?:token|counter) ~ (?:in memory|local|per (?:server|node)) counter"
          - 'token ~ counter (?:\S+ ){0,2}(?:in (?:the leader is )?memory|on each (?:server|node))'
          - '(?:token|counter) (?:\S+ ){0,2}(?:resets?|restarts?|starts? (?:again|over)) (?:at|from|to) (?:0|1|zero|one)'
          - 'delet\w+ the (?:row|record|entry|key) ~~ (?:starts?|begins?) (?:again |over )?(?:at|from) (?:0|1|zero|one)'
        unless: ['term (?:and|\+|plus)|(?:and|\+|plus|with) (?:the )?(?:raft )?term']
      - id: deleted-counter
        says: You get a fencing token counted in the lock’s record, which release deletes.
        flaw: The count starts again after each release, so a newer holder can get a lower token.
      - id: random-token
        says: You get a unique random id as your fencing token.
        flaw: A database cannot tell which of two random tokens is newer.
        words:
          [
            "fencing token (?:(?:which|is|=|just|a|fresh|new) ){1,4}(?:random|uuid)",
            "(?:random|uuid) (?:as (?:the |a |its )?)?fencing token",
          ]
      - id: until-release
        says: You get a lock that covers the whole job, with no renewals needed.
        flaw: A client that crashes never releases, so its lock stays taken for the whole hour, or forever.
      - id: late-renewal
        says: You get a short lease, renewed at most once per TTL.
        flaw: The lease runs out before its renewal arrives, so a healthy client loses its lock.
  - id: owner-check
    idea: owner-check
    label: A late release frees nothing
    topic: how you handle a late release
    text: A release from a former holder does not free the lock of the current one.
    advice: A release checks the holder’s unique id and frees the lock, in one atomic step.
    detail: The release itself compares something unique to each holder, even on one host.
    case: A’s late release frees B’s lock. C takes it, and works beside B.
    level: mid
    weight: 1
    ask: A’s lock has passed to B. How do you handle a late release from A?
    reply: It refuses. For each lock I store the owner’s session and the token, and a release works only if both match.
    card:
      q: How does a lock service keep a late release from freeing the next holder’s lock?
      a: It stores the owner and token, and releases only if both match.
      remember: A lock service compares the caller’s unique holder id and releases the lock in one step.
    ways:
      - id: owner-matches
        says: I match the caller’s unique holder id and delete, in one step.
        words:
          - 'only (?:by |for )?(?:the |its )?(?:current )?(?:owner|holder|owning session) ~ (?:releas|unlock)\w*'
          - '(?:releas|unlock)\w* ~ (?:only|must|checks?|conditional|where|match\w*|verif\w+|compares?) ~ (?:owner|holder|owning|session|token|revision|both)'
          - '(?:owner|holder|token) ~ (?:checked|match\w*|verified) (?:on|at) (?:releas|unlock)\w*'
          - "(?:release|unlock) (?:must )?(?:names?|needs?|requires?) (?:the|that|its) token"
          - "locks? (?:is|are) (?:an? )?ephemeral"
        unless: ["host ?name|team name|service name"]
      - id: by-name
        says: I free the named lock if it is held, so release is idempotent.
        flaw: A late release from the former holder frees the next holder’s lock.
        words:
          [
            '(?:release|unlock) ~ (?:just|simply|unconditionally) (?:delet|remov|clear|free)\w*(?! ~~ (?:if|own\w*|session|ephemeral))',
          ]
        unless: ["ephemeral|only the (?:owner|holder)"]
      - id: still-leased
        says: I free the lock if its lease has not expired yet.
        isUnlisted: true
        flaw: The next holder’s lease has not expired, so the former holder’s release frees it.
      - id: team-name
        says: I match the caller’s service name and delete, in one atomic step.
        flaw: An old process can have the same name as its successor, so it frees its successor’s lock.
        words:
          - 'owner (?:is|=) (?:just )?the (?:name of the (?:team|service)|(?:team|service) (?:is )?name)(?! (?:and|plus|with|\+))'
        unless:
          - '(?:releas|unlock)\w* ~ (?:session|lease id|token)'
      - id: reads-first
        says: I confirm the owner with a consistent read, then send the delete.
        flaw: The lock can pass to another client between the read and the delete, which then frees that client’s lock.
  - id: majority-log
    idea: majority-log
    label: A grant survives a server
    topic: how a grant survives a server’s crash
    text: A grant that a client has heard of survives the loss of any server.
    advice: I confirm a grant only once a majority of the servers has it on disk.
    detail: Before you reply, every group that could take over has the grant on disk.
    case: A server grants a lock and dies. Its successor never saw that grant, and gives the lock to a second client.
    level: mid
    weight: 3
    ask: A server confirms a grant and dies immediately. How do the others know?
    reply: Five servers share a Raft log. The leader replies only after a majority has the grant on disk, so every future leader has it too.
    card:
      q: A lock service’s leader dies just after confirming a grant. Why does the grant survive under Raft?
      a: A majority stored it before the reply, so every future leader has it.
      remember: A lock service confirms a grant only once a majority of its servers has it on disk.
    ways:
      - id: majority
        says: A majority of the servers had it on disk when I confirmed.
        words:
          - '(?:majority|quorum|(?:three|3) (?:out )?(?:of )?(?:the )?(?:five|5)|(?:two|2) (?:out )?of (?:the )?(?:three|3)|more than half|most of (?:the|them|our)) ~~ before (?:\S+ ){0,3}(?:repl(?:y|ies|ying)|(?:answer|ack|acknowledg|confirm|respon[ds]|return)(?:s|e|es|ed|ing)?|yes|ok)'
        unless:
          [
            'in the background|async\w*|(?:unless|if) ~ slow|falls? back|(?:without|no|skip\w*) fsync|fsync (?:is )?(?:off|disabled)|(?:entry|grant|it) (?:only |just )?in memory',
          ]
      - id: replicated-store
        says: My database copied it synchronously to the standby that takes over.
        advice: I confirm a grant only once the standby that would take over has it on disk.
        words:
          - '(?:waits? for|by|with) (?:an? |the |one )?sync(?:hronous)? (?:standby|replica\w*)'
        unless: ['global tables?|async\w*|eventually consistent']
      - id: reply-first
        says: The leader commits it to disk, replies, and replicates in the background.
        flaw: If the leader dies before the copy, its successor grants the same lock again.
        words:
          - '(?:leader|primary|we|it) (?:repl(?:y|ies|ying)|(?:answer|ack|acknowledg|confirm|respon[ds]|return)(?:s|e|es|ed|ing)?|yes|ok) ~ (?:and )?then replicat\w+'
          - '(?:repl(?:y|ies|ying)|(?:answer|ack|acknowledg|confirm|respon[ds]|return)(?:s|e|es|ed|ing)?|yes|ok) (?:\S+ ){0,3}(?:as soon as|once|after|when) (?:the leader|it) has (?:written|appended|stored|fsynced) (?:\S+ ){0,3}(?:own|local)\w*(?! ~ (?:majority|quorum|(?:three|3) (?:out )?(?:of )?(?:the )?(?:five|5)|(?:two|2) (?:out )?of (?:the )?(?:three|3)|more than half|most of (?:the|them|our)))'
      - id: two-servers
        says: Two of the five servers had it on disk when I confirmed.
        flaw: The other servers can take over without ever having seen the grant, and give the lock to a second client.
        words:
          - '(?:once|after|when|until|for|on) (?:any |at least )?(?:two|2) (?:out )?of (?:the |our )?(?:five|5)(?! (?:\S+ )?(?:fail|die|are|go|crash|down|follower|other)\w*) (?:\S+ )?(?:have|has|ack\w*|stor\w+|confirm\w*|writ\w+|persist\w*)'
      - id: in-memory
        says: A majority of the servers had it in memory, as in Redlock.
        flaw: One server of that majority restarts and forgets the grant. With the remaining servers, it can grant the lock again.
  - id: majority-side
    idea: majority-side
    label: A split network grants no lock twice
    topic: how you handle a network split
    text: When the network splits, at most one side can grant locks.
    advice: In a partition, only the side with a majority can grant or renew locks.
    detail: Grants and renewals both need something that only one side can have.
    case: Without a rule for it, each side of a split can grant the same lock, and both clients write.
    level: senior
    weight: 2
    ask: The network splits your servers in two. Which clients can get or keep locks?
    reply: Only the side with a majority can grant locks. The minority refuses acquires and renewals until the partition heals. I’d rather be unavailable than grant a lock twice.
    card:
      q: A partition splits five lock servers into three and two. Which of them can grant locks?
      a: Only the three. The other two cannot reach a majority.
      remember: When the network splits a lock service, only the side with a majority grants and renews locks.
    groups:
      The side with a quorum, or with the database: [majority-only, one-database, minority-renews, too-few]
      Both sides, or the old leader’s side: [old-leader, minority-renews, both-sides, too-few]
    ways:
      - id: majority-only
        says: Only the side with a majority grants and renews locks.
        words:
          - '(?:minority|isolated|cut off) ~ (?:can not (?:grant|commit|accept|serve|write)|refus\w+|stops|errors?|unavailable|grants nothing)'
        unless:
          [
            'except|(?:still|keeps?) (?:renew|extend|serv)\w* ~ minority|minority ~ (?:still|keeps?) (?:renew|extend|accept)\w*',
          ]
      - id: one-database
        says: Only servers that can commit to my synchronously replicated database grant and renew.
        advice: In a partition, only servers that can commit to the database grant or renew locks.
      - id: old-leader
        says: The old leader keeps serving its clients, even in the minority.
        flaw: If the old leader is in the minority, the majority elects a new one and gives the same lock to another client.
        words:
          - '(?:leader|minority|both sides|each side) (?:side )?(?:still |can )?(?:keeps?|continues?|carr\w+ on) (?:to )?grant\w* ~ (?:minority|available|availability|merge|reconcile)'
          - '(?<=minority (?:(?!majority)\S+ ){0,8})(?:keeps|continues|still) (?:to )?(?:renew|extend)\w* (?:\S+ )?(?:leases|sessions|locks)'
      - id: minority-renews
        says: Only the majority grants, but both sides renew existing leases.
        flaw: The majority never sees the minority’s renewals. It expires the lease and grants the lock again, while the first client still holds it.
      - id: both-sides
        says: Both sides grant locks, and we reconcile when the partition heals.
        flaw: Each side grants the same lock to a different client. Both holders write, and merging later cannot undo that.
      - id: too-few
        says: Any side with two of the five servers can still grant.
        flaw: Two such groups can be on different sides, and each can grant the same lock.
        words:
          - "with (?:five|5) ~ (?:lose|survives?|tolerates?) (?:any |up to )?(?:three|3|four|4) ~ (?:remaining|still|carry on|keep)"
  - id: logged-expiry
    idea: logged-expiry
    label: A failover ends no lease early
    topic: how leases survive a failover
    text: All servers agree on when a lease has ended, and a change of leader does not end one early.
    advice: After a failover, the new leader gives every lease a full TTL again.
    detail: No lease ends early if the new leader’s clock is ahead or renewals were missed.
    case: After a failover, a lease ends early. Its holder is still working when another client gets the lock.
    level: staff
    weight: 1
    ask: Your leading server dies, and another takes over. When do the running leases expire?
    reply: Only the leader runs timers, and it commits each expiry to the log. A new leader gives every lease a full TTL again, so a lock can be freed late but not early.
    card:
      q: How do the servers of a lock service agree on lease expiry, even across a failover?
      a: The leader commits each expiry to the log. A new leader gives every lease a full TTL.
      remember: A lock service’s new leader gives each lease a full TTL again, and expires it through the log.
    ways:
      - id: full-ttl
        says: Each gets a full TTL again, and expires through the log.
        words:
          - "(?:new leader|failover|election|leader change) ~~ (?:resets?|restarts?|extends?|refreshes|gives?) ~ (?:leases?|timers?|ttls?|sessions?|full)"
      - id: stored-deadline
        says: Each keeps its deadline in an external database, on that database’s clock.
        advice: Deadlines live in the database, on its clock, so a failover never shortens a lease.
        words:
          [
            '(?:expir|deadline|lease)\w* ~~ (?:database|store|postgres|spanner) (?:is )?(?:own )?(?:clock|time)|truetime ~ (?:expir|deadline)\w*',
          ]
      - id: drop-all
        says: They all expire at once to be safe, and clients acquire again.
        flaw: The holders are still working, and other clients now get their locks.
        words:
          [
            "new leader ~~ (?:expires|drops|clears|revokes|frees|releases) (?:all|every) (?:the )?(?:existing )?(?:lease|lock|session)s?(?! ~ (?:that|whose|which|after|not))",
            "new leader (?:counts|treats|considers|marks) (?:all|every) (?:the )?(?:existing )?(?:lease|lock|session)s? as (?:already )?(?:expired|lapsed|free)",
          ]
      - id: own-clocks
        says: Each keeps its replicated deadline, and expires by the lock server’s clock.
        flaw: A new leader whose clock is ahead frees a lock that its holder still relies on.
  - id: resource-fences
    idea: fencing-check
    needs:
      - '(?:refus|reject|ignor|discard|bounc|den[iy]|drop|block|check|compar|validat|verif|enforc|condition|match|accept|fenc|guard|revok)\w*|cas|(?:turn|throw)\w* (?:\S+ )?(?:down|away|out)|only (?:\S+ ){0,3}(?:if|when|while)|where|(?:writes?|updates?|saves?|commits?) (?:\S+ ){0,2}fails?|(?:no|zero|0) rows?'
    label: A paused holder cannot write
    topic: how you stop a paused holder’s write
    text: A holder that wakes up after its lease has ended cannot overwrite the next holder’s work in the team’s database.
    advice: Writes carry their grant’s fencing token. The database rejects only tokens below that lock’s highest.
    detail: The write itself compares its token with the highest from any holder.
    case: The old holder wakes up and overwrites the new holder’s work. Your service never sees that write.
    level: senior
    weight: 3
    ask: A holder freezes, loses its lock, and writes after its successor. What stops that write?
    reply: My service cannot stop a paused client. Each write carries the fencing token, and the team’s database rejects any token lower than the highest it has seen.
    card:
      q: A lock service never sees its clients’ database writes. What stops a write from an expired holder?
      a: The database must check the fencing token and refuse old ones.
      remember: A lock service cannot stop a late write. The database must atomically reject tokens below its highest.
    condition:
      names:
        mine: '\$\w+|(?:my|incoming|req|request|write|writer)[_.]?(?:epoch|token|fence|gen\w*)|mine'
        seen: '\w*(?:epoch|token|fence|generation)|highest\w*|max_?seen'
      rows:
        - { case: "The database has seen token 8, and a write has 7", values: { mine: 7, seen: 8 }, passes: false }
        - { case: "The database has seen token 8, and a write has 2", values: { mine: 2, seen: 8 }, passes: false }
      near: "(?:teams?|callers?|their|own database|resource|downstream)(?! ~ release)"
    groups:
      The database checks a token: [refuses-lower, claim-row, asks-service, refuses-equal, latest-token, per-client]
      The client or our service checks: [asks-service, service-refuses]
    ways:
      - id: refuses-lower
        says: The database atomically rejects tokens below that lock’s highest so far.
        words:
          - '(?:stores?|databases?|storage|resources?|teams?|downstream|callers?|postgres) ~~ (?:(?:(?:refus|reject|drop|ignor|discard|bounc|block)\w*|(?:turn|throw)\w* (?:down|away|out))|says? no to) ~ (?:lower|lesser|superseded|previous|older|smaller|stale|old|below|less|outdated|earlier|<)(?! (?:than )?or equal)'
        also: ["(?:(?:token|epoch|generation|revision|sequencer|number|fence|counter)s?)"]
        unless:
          [
            '(?:current|latest|newest) token ~ before (?:each|every)|per client|fails to|token (?:\S+ ){0,4}(?:random|uuid|wall clock)',
          ]
        condition: mine >= seen
      - id: claim-row
        says: The write itself requires the token that the newest holder saved.
        advice: Each new holder saves its token in the database, and every write requires that exact token.
        words:
          [
            "(?:transaction|write)s? ~ (?:only if|where|conditional on) ~ (?:claim|token|row) ~ (?:equals?|matches|mine)",
          ]
        also: ["(?:own|their|team is|team|caller is) database"]
        design: { check: token }
      - id: refuses-higher
        says: The database stores the first token that it sees, and rejects higher ones.
        isUnlisted: true
        condition: mine <= seen
        flaw: The new holder has the higher token, so the database refuses it and obeys the old one.
        words:
          - '(?:refus|reject)\w* (?:(?:any|every|all|an?|the|writes?|with|whose|that|is|has|carr\w+|if|(?:(?:token|epoch|generation|revision|sequencer|number|fence|counter)s?)) ){0,7}(?:higher|newer|greater|larger|bigger)(?! (?:\S+ ){0,3}(?:seen|stored|recorded|exists))'
          - 'accepts? only (?:\S+ ){0,4}(?:lower|older|smaller)'
        design: { check: none }
      - id: asks-service
        says: The client validates its fencing token right before sending each write.
        flaw: The client can freeze between that check and its write.
        words:
          [
            '(?:client|library|sdk|holder) (?:\S+ )?(?:validates|checks|verifies|confirms) ~~ before (?:each|every) write',
          ]
        unless:
          [
            '(?:databases?|stores?|storage|resource) ~~ (?:(?:(?:refus|reject|drop|ignor|discard|bounc|block)\w*|(?:turn|throw)\w* (?:down|away|out))|checks?|compares?)|fencing (?:does|is)|optimi[sz]ation',
          ]
        design: { check: client }
      - id: service-refuses
        says: Our service has revoked its lock, so the database needs no check.
        flaw: The write goes straight to the team’s database. Your service never sees it.
        design: { check: none }
      - id: refuses-equal
        says: The database atomically rejects lower fencing tokens, and equal ones too.
        flaw: A holder keeps one token for its whole job. Once that token is stored, the database rejects the holder’s own writes.
      - id: latest-token
        says: The database rejects lower tokens, and clients fetch the latest for each write.
        flaw: The old holder fetches its successor’s token, so its write passes.
      - id: per-client
        says: The database atomically rejects tokens below that client’s highest so far.
        flaw: The old holder’s token is still the highest that it has sent itself, so its late write passes.
  - id: load-plan
    idea: scale-out
    label: A plan for load
    topic: how the service takes more load
    text: The service can take more load, most of which is renewals.
    advice: Renewals are most of the load, so I batch them or shard the locks by name.
    detail: Your plan takes work off the leader, which handles every write in its group.
    case: Renewals overload the one server that takes every write. Leases then expire under healthy clients, and more replicas only add copies to send.
    level: staff
    weight: 1
    ask: Usage grows a hundredfold. How does your service keep up?
    reply: Renewals are most of the load, so one heartbeat per session covers all its locks. A release wakes only the next waiter. Beyond that, I’d shard by lock name across Raft groups.
    card:
      q: Name three ways to reduce the load on a lock service’s leader.
      a: Renew per session, wake one waiter at a time, and shard by lock name.
      remember: To scale a lock service, batch the renewals and shard the locks, so that each leader has less to do.
    ways:
      - id: less-work
        says: I batch renewals and shard the locks, so each leader has less to do.
        words: ['(?:shard|partition|split)\w* ~ (?:by|on) (?:lock )?(?:name|key)']
      - id: more-replicas
        says: I grow the Raft group, and more servers share the writes.
        flaw: Every write still passes through one leader, which now has more copies to send.
        words: ['(?:write throughput|more writes|scale writes) ~ (?:add|grow)\w* ~ (?:nodes|servers|replicas)']
        unless: ['shard\w*|groups|partition\w* by']
      - id: followers-grant
        says: I let each follower serve lock requests from its own replicated copy.
        flaw: Their copies can disagree. One server grants a lock that another has just granted or renewed.
mistakes:
  - id: async-replica
    idea: async-replica
    label: Confirms a grant before it is safely replicated
    correction: If the primary dies before copying the grant, its replacement grants the lock again. Reply only after a majority has stored it.
    central: true
    fixedBy: [majority-log]
    ask: The primary confirms a grant and dies before copying it. What does the next client get?
    reply: The same lock, which is wrong. I’d write each grant to a replicated log and reply only after a majority has stored it.
  - id: single-server
    idea: single-server
    label: Keeps each lock on only one server
    correction: Losing that server loses its locks or blocks their users. Store each grant on a majority of three or five servers.
    central: true
    fixedBy: [majority-log]
    ask: Your lock server and its disk are gone, and the jobs are still running. Who knows which locks are taken?
    reply: Other servers have to know. I’d run five with Raft, and commit every grant on a majority before replying.
  - id: trusts-redlock
    idea: trusts-redlock
    label: Relies on Redlock to protect the teams’ data
    correction: Redlock gives no fencing token, and a restart or clock jump can grant a lock twice. Use a consensus log and tokens that databases check.
    central: true
    fixedBy: [majority-log, resource-fences]
    ask: A holds three of five Redis nodes. One of the three restarts empty. Can B get the lock?
    reply: Yes, B can now get three too. I’d use a Raft log instead, where a majority has each grant on disk before we reply.
  - id: no-fencing
    idea: lock-alone
    label: Says the lock alone keeps an old holder from writing
    correction: The service never sees writes to a team’s database, and a paused holder does not know its lease expired. The database must check a token.
    central: true
    fixedBy: [resource-fences]
    ask: An expired holder sends a write straight to its own database. Which of your servers sees it?
    reply: None, so the service cannot stop it. The database has to check the fencing token on every write and refuse old ones.
  - id: trusts-timing
    idea: trusts-timing
    label: Counts on a TTL, heartbeat or last check to stop late writes
    correction: A client can pause after any check or heartbeat, for longer than any TTL. Its database must check the token as part of the write.
    central: true
    fixedBy: [resource-fences]
    ask: The whole client freezes one instruction before its write, for longer than the lease. What happens when it resumes?
    reply: It sends the write. Only the database can stop it, by rejecting a token lower than the highest it has seen.
  - id: unordered-token
    idea: unordered-token
    label: Fences with a timestamp, random id or per-server counter
    correction: Timestamps, random ids and per-server counters do not always rise, so a database cannot tell which holder is newer. Use the grant’s log position.
    central: false
    fixedBy: [lease-api]
    ask: A database sees two tokens, issued before and after a failover. How can it tell which is newer?
    reply: Tokens have to rise with every grant. Acquire returns the grant’s log position as the fencing token, along with a lease to renew and release.
  - id: grants-without-majority
    idea: no-majority
    label: Lets servers grant locks without a majority
    correction: Two servers can then grant the same lock, and merging later cannot undo the holders’ writes. Servers without a majority must refuse.
    central: true
    fixedBy: [majority-side]
    ask: Two servers cannot reach each other, and each gets a request for the same lock. What do they answer?
    reply: Only a server on the majority side of the partition may grant it. The minority returns an error.
  - id: local-expiry
    idea: local-clock
    label: Lets each machine expire locks by its own clock
    correction: Clocks differ, so machines would disagree about who holds a lock. Let the leader run the timers and commit each expiry to the log.
    central: false
    fixedBy: [logged-expiry]
    ask: One machine’s clock is a minute ahead. Do all your servers still agree on who holds the lock?
    reply: Only if the leader alone decides and writes each expiry to the log. A new leader restarts every lease at its full TTL.
  - id: failover-frees-locks
    idea: failover-frees-locks
    label: Frees locks when a server or connection fails
    correction: The holders are still working and rely on their leases. Keep the locks, and have a new leader give each lease a full TTL.
    central: true
    fixedBy: [logged-expiry]
    ask: Your leader restarts while a thousand healthy jobs are running. What should happen to their locks?
    reply: They keep them. The new leader extends all leases by a full TTL, so clients have time to reconnect. A lease ends only through an expiry in the log.
  - id: no-expiry
    idea: no-expiry
    label: Keeps a lock until its holder releases it
    correction: A crashed client never releases, so its job or election stays blocked. Attach each lock to a lease that the client must renew.
    central: true
    fixedBy: [lease-api]
    ask: A team’s leader loses power at three in the morning. When can its standby take over?
    reply: Once its lease expires. Acquire returns a token and a fifteen-second lease, which the client renews until it releases the lock.
  - id: unchecked-release
    idea: blind-release
    label: Releases a lock without checking its owner
    correction: A late or repeated release then frees the next holder’s lock. Store the owner and token, and require both to match.
    central: false
    fixedBy: [owner-check]
    ask: A retries its release after B has acquired the lock. Does B still hold it?
    reply: It must. I’d store the owner and token with the lock, and refuse a release that does not match them.
  - id: more-replicas
    idea: more-servers
    label: Adds replicas to handle more writes
    correction: Every write still passes through one leader, which now has more copies to send. Shard by lock name across independent groups.
    central: false
    fixedBy: [load-plan]
    ask: You grow from five servers to fifteen. How does the leader’s work for each grant change?
    reply: It goes up. I’d keep five servers per group, batch renewals per session, and shard by lock name across groups.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy holder. Renew after about a third of the TTL, so that one renewal can fail.
    central: false
    fixedBy: [lease-api]
    ask: With your timings, a session runs out before its first renewal. Who holds the lock now?
    reply: Another client can take it from a healthy holder. I’d give each session a lease of 30 seconds, and have the client renew it every 10.
