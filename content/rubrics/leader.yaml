trap:
  point: epoch-check
  ask: What if the coordinator confirms that it leads, freezes for forty seconds, and then sends its write?
  reply: The write goes out, but it carries the old fencing token. The new coordinator has already stored a higher one, so the store rejects it. That comparison and the write are one atomic step.
deciding: [epoch-check]
whyNot:
  ask: Why not Redlock?
  reply: Redlock depends on timing, and gives me no rising number to fence with. A frozen coordinator could still write. I’d run five Redis servers and still need the check in the store.
points:
  - id: lease-timing
    idea: lease
    label: A dead leader is replaced quickly
    topic: how a dead coordinator is replaced
    text: When the leader dies, another node takes over within a time that you can state. A healthy leader keeps its role.
    advice: The leader renews a short lease several times per TTL. A standby waits until it expires.
    detail: You renew well inside the timeout, and a takeover waits for that timeout.
    case: No node assigns partitions for minutes, or a healthy leader is replaced. Or the network splits, and each side picks a leader.
    level: mid
    weight: 2
    ask: The coordinator loses power. How does another node take over, and how soon?
    reply: The coordinator holds a lease in etcd with a fifteen-second TTL and renews it every five seconds. After a crash the lease has to expire first, so we have no coordinator for up to about fifteen seconds.
    card:
      q: A leader renews a 15 s lease every 5 s, then crashes. When can another node take over?
      a: After 10 to 15 s, when the lease expires.
      remember: A leader renews a short lease several times per TTL, and a standby takes over once it has expired.
    setsLease: true
    groups:
      A standby gets the lock or lease: [lease, at-once, long-lease, late-renewal]
      The nodes vote, or a person steps in: [vote, manual-release, own-view]
    ways:
      - id: lease
        says: A standby waits out a short lease, renewed several times per TTL.
        when: lease <= 120 && !(renewal >= lease)
        words:
          - '(?:lease|ttl|session)s? ~~ (?:(?:renew|heartbeat|refresh|exten[ds]|ping|prolong)\w*)'
        unless: ['takeover ~ (?:instant\w*|immediately|within a second|milliseconds)']
      - id: vote
        says: After a timeout, a strict majority of all voters elects a successor.
        advice: After a timeout, a successor needs a strict majority of all voters, reachable or not.
        words:
          [
            '(?:raft|paxos) ~~ election timeout ~ (?:\d+|two|three|four|five|six|eight|ten|twelve|fifteen|twenty|thirty|forty|sixty|ninety)',
          ]
      - id: at-once
        says: A standby takes over within moments, because the crash itself frees the lock.
        flaw: A machine that loses power closes nothing. The others must wait for a timeout.
        words:
          - '(?:takeover|failover) is (?:instant|immediate)\w*'
          - '(?:crash\w*|dies) ~ takeover (?:instantly|immediately|at once|right away)'
        unless: ['shutdown|sigterm|planned|graceful\w*|deploy\w*|resign\w*|releas\w+']
      - id: long-lease
        says: A standby waits out a very long lease, sized to outlast any freeze.
        flaw: After a crash, no node assigns partitions until that long lease ends.
        when: lease >= 1800
      - id: manual-release
        says: The lock stays held until an on-call engineer confirms the crash and releases it.
        flaw: No node assigns partitions until a person steps in, which can take hours at night.
      - id: own-view
        says: After a timeout, the reachable nodes elect a successor, even three of the six.
        flaw: When the network splits, each side picks its own leader.
        advice: After a timeout, a successor needs a strict majority of all voters, reachable or not.
      - id: late-renewal
        says: A standby waits out a short lease, renewed at most once per TTL.
        flaw: The lease runs out before its renewal arrives, so a healthy leader is replaced.
  - id: split-brain
    idea: split-brain
    label: You expect split brain
    topic: how you allow for two coordinators at once
    text: The design expects that a replaced leader can wake up and act, since no election can prevent that.
    advice: "Split brain is always possible: a frozen coordinator wakes up thinking it still leads."
    detail: You say that a leader can freeze after any check, even with perfect clocks.
    case: The frozen leader never hears of the election. It wakes up and assigns partitions beside its successor.
    level: mid
    weight: 2
    ask: Suppose your election has no bugs. How many nodes can believe that they lead at once?
    reply: More than one. The election records one winner, but a frozen coordinator doesn’t know it was replaced and wakes up still thinking it leads. An election makes split brain rare. It can’t prevent it.
    card:
      q: Why can a correct leader election still leave two active leaders?
      a: A paused leader does not know that it was replaced. It wakes up and continues.
      remember: Even after a correct election, two nodes can believe that they lead, because the old leader may be frozen.
    ways:
      - id: can-overlap
        says: Two can, because the old leader may be frozen when it loses its role.
        words:
          - '(?:can|may|will|could|might|still|wakes?|back) ~ (?:think|believ)\w* ~ (?:leads?|leader|coordinator|charge)'
      - id: refused
        says: Two can, so the store has to refuse the replaced one.
        isUnlisted: true
        words:
          - '(?:frozen|paused|stalled|old|deposed|stale|zombie) ~ (?:wak\w+|woke|resum\w+|comes back) ~~ (?:fails?|bounces?|refus\w+|reject\w*)'
          - "(?:node|leader|coordinator) that (?:slept|froze|paused|stalled) ~ (?:fails|is (?:refused|rejected))"
          - "(?:frozen|freeze|paused?) ~~ (?:after waking|session has expired) ~~ (?:fails?|refused|rejected|bounces?)"
        unless:
          - "leader(?:ship)? check|checks? (?:that |whether |if )?it (?:is )?still"
      - id: majority
        says: Only one can, because a quorum commits exactly one winner for each term.
        flaw: A majority picks the new leader, but the frozen one has not heard of that vote.
        words: ['two (?:\S+ ){1,2}can (?:never|not) (?:both |ever )?(?:think|believe|act)']
      - id: checks-first
        says: Only one can, because a leader checks its lease and steps down in time.
        flaw: The leader can freeze just after any check, and write as soon as it wakes up.
      - id: clocks-only
        says: Two can, but only if the nodes’ clocks drift apart.
        flaw: A leader with a perfect clock can still freeze after its last check, and write when it wakes up.
  - id: epoch-check
    idea: fencing-check
    needs:
      - '(?:refus|reject|ignor|discard|bounc|den[iy]|drop|block|check|compar|validat|verif|enforc|condition|match|accept|fenc|guard|revok)\w*|cas|(?:turn|throw)\w* (?:\S+ )?(?:down|away|out)|only (?:\S+ ){0,3}(?:if|when|while)|where|(?:writes?|updates?|saves?|commits?) (?:\S+ ){0,2}fails?|(?:no|zero|0) rows?'
    label: The store refuses the old leader
    topic: how you stop the old leader’s write
    text: Once a new leader has taken over at the store, the store refuses the old leader’s writes, in the same step as the write.
    advice: Each election issues a fencing token that rises even across failovers. The store rejects only lower ones.
    detail: The write itself checks a number that never resets and old leaders cannot refresh.
    case: The old coordinator wakes up and writes. The store accepts that late write, which overwrites the new assignment.
    level: mid
    weight: 3
    ask: The old coordinator wakes up after its successor has written, and starts a write. What stops it?
    reply: Every write carries a fencing token, an epoch that goes up with each new coordinator. The store remembers the highest epoch and refuses a lower one, in the same atomic step as the write.
    card:
      q: A replaced leader wakes up and writes. How does the store know to refuse it?
      a: The write’s epoch is lower than the highest one the store has seen.
      remember: The store stops a replaced leader by rejecting lower fencing tokens, which come from the election.
    condition:
      names:
        mine: '\$\w+|(?:my|incoming|req|request|msg|cmd|write|writer)[_.]?(?:epoch|term|token|gen\w*)|mine'
        seen: '\w*(?:epoch|term|token|fence|generation)|highest\w*|max_?seen'
      rows:
        - { case: "The store has seen epoch 8, and a write has 7", values: { mine: 7, seen: 8 }, passes: false }
        - { case: "The store has seen epoch 8, and a write has 2", values: { mine: 2, seen: 8 }, passes: false }
    groups:
      A fencing token, or an epoch:
        [refuses-lower, leader-compares, latest-epoch, own-number, redis-counter, refuses-equal]
      Another check, or the election itself: [still-current, leader-compares, election-stops]
    ways:
      - id: refuses-lower
        says: The store rejects lower fencing tokens, which come from the election, like etcd’s revision.
        words:
          - '(?:(?:refus|reject|drop|ignor|discard|bounc|block)\w*|(?:turn|throw)\w* (?:down|away|out)) ~ (?:lower|lesser|superseded|previous|older|smaller|stale|old|below|less|outdated|earlier|<)(?! (?:than )?or equal) ~ (?:(?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?)|ones?|highest|max\w*|seen|last|latest|stored)'
        also: ["(?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?)|counter"]
        unless:
          [
            "random uuid|node id|own counter|local counter|(?:fresh|new|latest|current) (?:token|epoch|term) (?:on|for|before) (?:every|each)|adopts?",
          ]
        condition: mine >= seen
      - id: still-current
        says: The write is conditional on something that the takeover changed, like the lease row.
        advice: Each write is conditional on a record that every takeover changes, so stale writes fail.
        words:
          - '(?:writes?|assignments?|transaction|updates?) ~~ (?:if|conditional on|cas on|unless|where|compar\w+) ~ (?:leader (?:key|row)|lease row|version|etag|create revision)'
          - "writes? ~ (?:same|that) (?:connection|session) ~ lock"
          - 'revok\w+ (?:\S+ ){0,3}(?:login|credentials?|access|role)'
          - '(?:only (?:\S+ ){0,2}writes?|writes? only) ~ (?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?) (?:equals|matches|=) ~ (?:current|counter|stored)'
          - 'condition\w* ~ (?:(?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?)|counter) is still'
          - "(?:broker|kafka) fences"
          - 'multi (?:\S+ ){0,3}check (?:\S+ ){0,2}\w*(?:election|leader|lock|ephemeral)\w*'
          - "writes? is (?:a|one) transaction ~~ (?:verifies|checks) ~ (?:session|holder|owner|term|epoch) ~ still"
          - "(?:committed|written|accepted) only (?:when|if) the (?:generation|epoch|term) matches"
        design: { check: conditional }
        unless:
          [
            "random uuid|node id|own counter|local counter|(?:fresh|new|latest|current) (?:token|epoch|term) (?:on|for|before) (?:every|each)|adopts?|before (?:each|every) write",
          ]
      - id: refuses-higher
        says: The store rejects any fencing token above the one that it has stored.
        isUnlisted: true
        flaw: The new leader has the higher number, so the store refuses it and obeys the old one.
        condition: mine <= seen
        words:
          - '(?:refus|reject)\w* (?:(?:any|every|all|an?|the|writes?|with|whose|that|is|has|carr\w+|if|(?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?)) ){0,7}(?:higher|newer|greater|larger|bigger)(?! (?:\S+ ){0,3}(?:seen|stored|recorded|exists))'
          - 'accepts? only (?:\S+ ){0,4}(?:lower|older|smaller)'
        design: { check: none }
      - id: leader-compares
        says: It checks that it still leads, and then sends the write.
        flaw: It can freeze after that check, and its write still passes.
        words:
          [
            '(?:coordinator|leader|it) (?:first )?(?:reads|fetches|selects) the (?:\S+ )?(?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?) ~ compares? ~ then (?:\S+ ){0,2}writes?',
          ]
        design: { check: client }
      - id: election-stops
        says: The election has already replaced it, so the store needs no check.
        flaw: The store never sees the election, and accepts the late write.
      - id: latest-epoch
        says: The store rejects lower fencing tokens, and leaders fetch the latest for each write.
        flaw: The old leader fetches its successor’s number or a higher one, so its write passes.
        advice: A leader keeps the fencing token from its own election, and the store rejects lower ones.
        words:
          - '(?:each|every) write ~ (?:fetch|read|get|look)\w* (?:up )?the (?:current|latest|newest) (?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?) ~ (?:attach|send|us|stamp|put)\w*'
          - '(?:fetch|reread|read|get)\w* the (?:current|latest|newest) (?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?) ~ (?:each|every) write ~ (?:attach|send|stamp)\w*'
          - '(?:refused|rejected) ~ (?:fetch|read|get)\w* the (?:current|latest|new\w*) (?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?) ~ retr\w+'
        design: { check: none }
      - id: own-number
        says: The store rejects lower fencing tokens, which each node picks itself, such as its timestamp.
        flaw: Clocks, ids and local counters do not follow the order of elections, so the old leader can have the higher number.
        words:
          - "(?:epoch|token|term) (?:is|=|comes from) (?:(?:just|simply|the|a|its|each|node|leader|coordinator|is|own|current|unix) ){0,5}(?:wall clock|timestamp|system time|local counter|random|uuid)"
          - '(?:each|every) (?:new )?(?:coordinator|leader|node) (?:starts|restarts|begins|resets) (?:\S+ ){0,2}(?:epoch|term) (?:at|from|to) (?:0|1|zero|one)(?! ~ (?:more|higher|above))'
          - "(?:each|every) node (?:keeps|has|maintains) its own counter ~~ (?:is|as) (?:its|the) (?:epoch|term|token)"
        design: { check: none }
      - id: redis-counter
        says: The store atomically rejects lower fencing tokens, which come from a Redis counter.
        flaw: A Redis failover or restart can lose the latest token. The old leader’s number then looks current, and both leaders write.
      - id: refuses-equal
        says: The store atomically rejects lower fencing tokens, and equal ones too.
        flaw: A leader keeps one epoch for its whole term. Once that epoch is stored, the store rejects the leader’s own writes.
  - id: epoch-first
    idea: token-first
    label: The old leader is fenced first
    topic: how a new coordinator starts safely
    text: The old leader cannot change the assignment unnoticed between the new leader’s read and its first write.
    advice: A new coordinator writes its token to the store before it reads anything.
    detail: Your new leader fences the store before reading, or detects changes since its read.
    case: The old leader writes while the new one is planning. The new plan then overwrites a change that it never saw.
    level: staff
    weight: 1
    ask: A new coordinator is elected while the old one is still writing. How does the new one start?
    reply: The new coordinator writes its epoch to the store first, before it reads anything. From then on the store refuses the old epoch, so the assignment it reads can’t change while it plans.
    card:
      q: Why does a new leader write its epoch to the store before it reads?
      a: Otherwise the store could still accept the old leader’s write after that read.
      remember: A new leader records its fencing token in the store first, and only then reads and plans.
    ways:
      - id: seal
        says: It records its fencing token in the store, then reads and plans.
        words:
          - '(?:writ|record|bump|rais|seal|stamp|revok)\w* ~ (?:(?:(?:epoch|term|token|generation|revision|c?zxid|number|fence)s?)|store|login) ~ (?:before (?:\S+ ){0,2}|(?:and )?(?:only )?then )(?:read|load)\w*'
      - id: read-first
        says: It reads and plans, then records its fencing token in the same write.
        flaw: The store still accepts the old leader meanwhile, so the plan overwrites an unseen change.
        words:
          [
            "new (?:leader|coordinator) (?:first )?(?:reads|loads) ~ (?:assignments?|state) ~ then (?:writes|records|bumps) (?:its|the) (?:new )?epoch",
            "(?:loads?|reads?) the (?:current )?assignments? ~ plan ~ then (?:write|record|bump)s? (?:its|your|the|my) (?:new )?epoch",
          ]
        unless:
          - "cas|conditional on|version|re ?reads?|reads? (?:it )?again"
      - id: election-suffices
        says: It reads right away, because the election outside the store has fenced the old one.
        flaw: The store accepts the old leader until it hears from the new one.
      - id: version-read
        says: It reads right away, but its write fails when the assignment has changed since.
        advice: A new coordinator’s write fails if the assignment has changed since it was read.
  - id: step-down
    idea: step-down
    label: A cut-off leader stops in time
    topic: how a cut-off coordinator stops
    text: A leader that cannot confirm its role stops by itself, before another node can take over.
    advice: A coordinator that can’t renew stops well before its lease expires, timed on a monotonic clock.
    onlyWith: lock
    detail: If it can still write, it stops before the TTL, timed monotonically from sending its last successful renewal.
    case: The lease ends and another node takes over, while the cut-off leader is still assigning partitions.
    level: senior
    weight: 1
    ask: The coordinator is healthy but cannot reach the election service. When does it stop working?
    reply: It counts on a monotonic clock from when it sent its last successful renewal. If it can’t renew, it cancels its work and steps down a few seconds before the lease expires.
    card:
      q: A leader cannot renew its lease. When should it stop, and which clock tells it?
      a: Before the lease expires, timed on a monotonic clock from sending the last successful renewal.
      remember: A leader that cannot renew its lease stops before the TTL is up, timed on its monotonic clock.
    groups:
      When its own timer runs out: [before-expiry, grace, from-reply, wall-clock]
      When a call fails, or reports the loss: [on-doubt, same-store, until-told]
    ways:
      - id: before-expiry
        says: It stops before the TTL is up, timed on its monotonic clock.
        words:
          - '(?:(?:stop|exit|quit|cancel|abort|halt|demot|terminat|resign)\w*|steps? down|stands? down) ~~ (?:before|ahead of) (?:\S+ ){0,3}(?:expir\w+|lease|ttl|session|deadline)'
        unless:
          [
            'wall clock|currenttimemillis|date now|system time|(?:from|when) (?:\S+ ){0,3}(?:reply|ack|response|received?)',
          ]
      - id: on-doubt
        says: It stops at the first sign of trouble, such as a failed renewal.
        advice: A coordinator stops at the first sign of trouble, before its lease can expire.
        words:
          - '(?:pauses|stops|suspends|steps down) on (?:a )?(?:disconnect\w*|connection loss|suspended)'
      - id: same-store
        says: It can’t write anyway, because its lease is a row in the store itself.
        advice: The lease lives in the store itself, so a cut-off coordinator can’t write anyway.
      - id: until-told
        says: It stops as soon as the election service reports that it has lost.
        flaw: A leader that is cut off hears nothing, so it works beside its successor.
        words:
          [
            "(?:keeps?|continues?|carries on) ~ until ~ (?:hears?|told|learns?|sees|notified|confirms?) ~ (?:new|another|replaced|successor)",
          ]
      - id: grace
        says: It stops after a grace period beyond the TTL, to ride out short outages.
        flaw: Another node can lead as soon as the lease ends, while the old leader is still working.
        words:
          [
            '(?:(?:stop|exit|quit|cancel|abort|halt|demot|terminat|resign)\w*|steps? down|stands? down) (?:\S+ ){0,3}(?:seconds?|s|period|ttl) after (?:the |its )?(?:lease|ttl|session) (?:has )?(?:expir|end|r[au]n)\w*',
          ]
      - id: from-reply
        says: It stops one TTL after the last renewal’s reply, on its monotonic clock.
        flaw: The service started counting before its reply arrived, so the lease ends before the leader stops.
        advice: I time the lease from when I sent the renewal, and stop well before it expires.
        words:
          [
            'count\w* (?:\S+ ){0,3}from (?:when |the moment )?(?:\S+ ){0,3}(?:reply|ack|response) (?:arriv|came|comes)\w*',
          ]
      - id: wall-clock
        says: It stops when its system clock reaches the lease’s expiry time.
        flaw: A wall clock can be behind or jump back, so the leader keeps working after its lease has ended.
  - id: hand-over
    idea: hand-over
    label: A clean handover
    topic: how the coordinator hands over in a deploy
    text: A planned shutdown hands over quickly and without overlap, and a person hears of refused writes.
    advice: On shutdown, the coordinator finishes its writes and then resigns, so a successor starts at once.
    onlyWith: lock
    detail: Your last write finishes before the release, and the release is an explicit call.
    case: Each deploy leaves you with two leaders, or with none until a timeout runs out.
    level: staff
    weight: 1
    ask: You deploy every day. How does the coordinator hand over when it shuts down?
    reply: On a planned shutdown it finishes its work first and then releases the lease, so the next node doesn’t wait for the TTL. I’d alert on refused writes, which show an old coordinator still running, a delayed write, or epochs that went backwards.
    card:
      q: A leader is shutting down for a deployment. When does it release its lease?
      a: After its work has finished. Otherwise that work overlaps with the next leader’s.
      remember: At shutdown, a leader finishes its writes, and then releases its lease so that another can start at once.
    ways:
      - id: finish-first
        says: It finishes its writes, then releases the lease for a clean handover.
        words: ['(?:finish|drain|flush|complet)\w* ~ (?:then|before) (?:\S+ ){0,2}(?:releas|resign|revok)\w*']
      - id: release-first
        says: It releases the lease for a quick handover, then finishes its writes.
        flaw: The next leader starts while the old one is still assigning partitions.
        words:
          [
            '(?:releas|resign)\w* (?:\S+ ){0,3}(?:then|before) (?:it )?(?:finish|drain|flush)\w*',
            '(?:revok|releas|resign)\w* (?:its |the )?(?:lease )?first (?:and )?then ~ (?:writ|flush|finish|drain)\w*',
          ]
      - id: just-exit
        says: It exits with no release, since a dropped connection cuts the lease’s TTL short.
        flaw: A lease or session outlives its connection, so each deploy leaves you without a leader until it ends.
mistakes:
  - id: one-leader
    idea: lock-alone
    label: Trusts the election or lock to rule out a second leader
    correction: An election records one winner, but the previous winner may still be running. The store must refuse its writes by checking an epoch.
    central: true
    fixedBy: [split-brain, epoch-check]
    ask: The old coordinator wakes up and writes straight to the metadata store. Who votes on that write?
    reply: There is no vote. The election can’t stop a node that still thinks it leads. So each write carries an epoch, and the store refuses one lower than the highest it has seen.
  - id: check-then-write
    idea: check-then-write
    label: Relies on a separate check before each write
    correction: The leader can freeze between the check and the write. The store must compare the epoch in the same atomic step as the write.
    central: true
    fixedBy: [epoch-check]
    ask: The check passes. Then the coordinator freezes for forty seconds, just before it writes. What stops the write?
    reply: That check can’t. The write has to carry the coordinator’s epoch, and the store rejects a lower epoch in the same transaction as the write.
  - id: tune-timing
    idea: trusts-timing
    label: Relies on tuning timeouts or pauses to keep the old leader out
    correction: Pauses have no upper limit, so no timeout is always safe. Tuning changes how often two leaders overlap. An epoch check protects the data.
    central: true
    fixedBy: [epoch-check]
    ask: After all your tuning, the coordinator’s virtual machine stalls for ten minutes and then resumes. What protects the store?
    reply: No timeout does. Each new coordinator gets a higher epoch, and the store refuses writes with an older one, however long the pause was.
  - id: stops-in-time
    idea: stops-in-time
    label: Trusts a heartbeat, message or kill request to act in time
    correction: Heartbeats and listeners freeze with the leader, and a stop request can arrive after its write. The store must refuse the old epoch.
    central: true
    fixedBy: [epoch-check]
    ask: Every thread was frozen. The writing thread wakes first, before anything can stop it. What happens?
    reply: The write goes out, so the store has to stop it. It carries the old epoch, and the store rejects it because it has already seen a higher one.
  - id: no-store-check
    idea: no-safeguard
    label: Says the store does not have to refuse old writes
    correction: The lock service never sees writes to your store. Unless the store checks the epoch, an old leader can overwrite the new assignment.
    central: true
    fixedBy: [epoch-check]
    ask: Two coordinators give partition 7 to different nodes. The old one’s write arrives last. Which assignment stays?
    reply: Without a check, the stale one. We own the store, so I’d have it keep the highest epoch and refuse any write with a lower one.
  - id: bad-epoch
    idea: unordered-token
    label: Uses a token that does not tell old leaders from new
    correction: With timestamps, local counters or a token fetched again, an old leader can look new. Take one increasing epoch from the election and keep it.
    central: true
    fixedBy: [epoch-check]
    ask: The old coordinator wakes up and prepares a fresh write. Why would its token be lower than its successor’s?
    reply: It has to come from the election. I’d use the revision at which the leader’s etcd key was created. It’s fixed for the term and higher for each successor, and the store refuses lower ones.
  - id: no-majority
    idea: no-majority
    label: Lets nodes take the lead without a majority or shared lease
    correction: When the network splits, each side picks its own leader. Require a majority, or compete for one lease in a lock service such as etcd.
    central: true
    fixedBy: [lease-timing, epoch-check]
    ask: The network splits your six nodes into three and three. Who is the coordinator?
    reply: The node that holds the lease in etcd, with a fifteen-second TTL, renewed every five. Only a side that reaches etcd’s majority can take it, and the store refuses writes with an older epoch.
  - id: no-expiry
    idea: no-expiry
    label: Gives the role to one node with no automatic takeover
    correction: If that node dies, no partitions are assigned until a person steps in. Use a lease that expires unless the leader renews it.
    central: true
    fixedBy: [lease-timing]
    ask: The coordinator’s machine dies at three in the morning. Who assigns the partitions?
    reply: Another node should. I’d make the role a fifteen-second lease, renewed every five seconds, so a standby takes over about fifteen seconds after a crash.
  - id: instant-takeover
    idea: instant-takeover
    label: Expects an instant takeover after a crash
    correction: A crashed leader releases nothing. The others must wait for its lease or session to expire, which can take a full TTL.
    central: false
    fixedBy: [lease-timing]
    ask: The coordinator goes silent. How do the others know that it is dead and not just slow?
    reply: They don’t. They wait for the lease to expire. With a fifteen-second TTL, renewed every five, we have no coordinator for ten to fifteen seconds.
  - id: works-without-lease
    idea: works-without-lease
    label: Keeps working after losing or releasing the lease
    correction: That work overlaps with the next leader’s. Stop before the lease expires. On shutdown, finish first and release last.
    central: false
    fixedBy: [step-down, hand-over]
    ask: The lease is gone, and the old coordinator is still finishing a rebalance. What is its successor doing?
    reply: The same work, so the old one must stop earlier. If renewal fails, it cancels its work before the lease expires, timed by a monotonic clock.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy leader. Renew after about a third of the TTL, so that one renewal can fail.
    central: false
    fixedBy: [lease-timing]
    ask: With your timings, one renewal arrives a second late. Who is the coordinator now?
    reply: Possibly another node, so I need a margin. I’d use a fifteen-second TTL and renew every five. That survives a missed renewal, and takeover after a crash takes about fifteen seconds.
