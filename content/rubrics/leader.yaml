points:
  - id: lease-timing
    idea: lease
    label: A lease, with its timings
    text: Gives a TTL and a renewal interval, and says how long a takeover takes after a crash.
    advice: Name the lease’s TTL, its renewal interval and the takeover time.
    lesson: leases
    level: mid
    weight: 2
    ask: The coordinator’s machine loses power. How long until another node takes over, and why?
    reply: The coordinator holds a lease in etcd with a fifteen-second TTL and renews it every five seconds. After a crash the lease has to expire first, so we have no coordinator for up to about fifteen seconds.
    right: Up to about one TTL, because the lease has to expire first.
    wrong:
      - Almost no time. The dead machine closes its connections.
      - One renewal interval. A single missed renewal ends the lease.
    card:
      q: A leader renews a 15 s lease every 5 s, then crashes. When can another node take over?
      a: After 10 to 15 s, when the lease expires.
  - id: split-brain
    idea: split-brain
    label: Two can believe that they lead
    text: Says that an election makes split brain (two active leaders) rare, but cannot prevent it.
    advice: Say that a frozen leader can still act after any election.
    lesson: leader-election
    level: mid
    weight: 2
    ask: Suppose your election has no bugs. How many nodes can be acting as coordinator at once?
    reply: More than one. The election records one winner, but a frozen coordinator doesn’t know it was replaced and wakes up still thinking it leads. An election makes split brain rare. It can’t prevent it.
    right: More than one, because a frozen coordinator can wake up unaware that it was replaced.
    wrong:
      - Only one. Two candidates cannot both win a majority.
      - More than one, but only because six nodes can split the vote evenly.
    card:
      q: Why can a correct leader election still leave two active leaders?
      a: A paused leader does not know that it was replaced. It wakes up and continues.
  - id: epoch-check
    idea: fencing-check
    label: The store refuses an old epoch
    text: Sends an epoch with every command. Followers and storage refuse a lower epoch in the same step as the write.
    advice: Number each leader, and make the store refuse writes with a lower number.
    lesson: fencing
    level: mid
    weight: 3
    ask: A write from the old coordinator reaches the store forty seconds late. What happens to it?
    reply: Every write carries an epoch, a number that goes up with each new coordinator. The store remembers the highest epoch and refuses a lower one, in the same atomic step as the write. The other nodes check commands the same way.
    right: The store sees its lower epoch and atomically refuses it.
    wrong:
      - The election service sees its expired lease and blocks it.
      - The store applies it, because its epoch was valid when it was sent.
    card:
      q: A replaced leader wakes up and writes. How does the store know to refuse it?
      a: The write’s epoch is lower than the highest one the store has seen.
  - id: epoch-first
    idea: token-first
    label: Write the epoch before reading
    text: Has the new coordinator write its epoch to the store before it reads.
    advice: Have the new leader record its epoch before it reads anything.
    lesson: fencing
    level: staff
    weight: 1
    ask: The new coordinator has read the assignment and is still planning. The old one writes now. How do you prevent that?
    reply: The new coordinator writes its epoch to the store first, before it reads anything. From then on the store refuses the old epoch, so the assignment it reads can’t change while it plans.
    right: The new coordinator writes its epoch to the store before it reads anything.
    wrong:
      - The new coordinator sends its epoch with its first assignment, after planning.
      - Winning the election is enough for the store to refuse the old epoch.
    card:
      q: Why does a new leader write its epoch to the store before it reads?
      a: Otherwise the store could still accept the old leader’s write after that read.
  - id: step-down
    idea: step-down
    label: Stop before the lease expires
    text: Stops the leader before its lease expires, using a monotonic clock, and cancels the work if renewal fails.
    advice: If renewal fails, stop the leader’s work before its lease expires.
    lesson: leases
    level: senior
    weight: 1
    ask: The coordinator is healthy but cannot reach the election service. What should it do, and when?
    reply: It counts on a monotonic clock from when it sent its last successful renewal. If it can’t renew, it cancels its work and steps down a few seconds before the lease expires.
    right: Stop its work before the lease expires, timed by a monotonic clock.
    wrong:
      - Keep working until the election service confirms that it has been replaced.
      - Stop its work just after the lease expires, timed by the wall clock.
    card:
      q: A leader cannot renew its lease. When should it stop, and which clock tells it?
      a: Before the lease expires, timed on a monotonic clock from sending the last successful renewal.
  - id: hand-over
    idea: hand-over
    label: Clean shutdown and alerts
    text: Finishes the work before releasing the lease on shutdown, and alerts on refused writes.
    advice: On shutdown, finish the work and then release. Alert on refused writes.
    lesson: leader-election
    level: staff
    weight: 1
    ask: You deploy every day. How does the coordinator shut down, and what would you monitor?
    reply: On a planned shutdown it finishes its work first and then releases the lease, so the next node doesn’t wait for the TTL. I’d alert on refused writes, which show an old coordinator still running, a delayed write, or epochs that went backwards.
    right: Finish the work, then release the lease. Alert on refused writes.
    wrong:
      - Release the lease, then finish the work. Alert on slow takeovers.
      - Release the lease while writes are in flight. Alert on each leader change.
    card:
      q: A leader is shutting down for a deployment. When does it release its lease?
      a: After its work has finished. Otherwise that work overlaps with the next leader’s.
mistakes:
  - id: one-leader
    idea: lock-alone
    label: Trusts the election or lock to rule out a second leader
    correction: An election records one winner, but the previous winner may still be running. The store must refuse its writes by checking an epoch.
    lesson: leader-election
    central: true
    fixedBy: [split-brain, epoch-check]
    ask: The old coordinator wakes up and writes straight to the metadata store. Who votes on that write?
    reply: There is no vote. The election can’t stop a node that still thinks it leads. So each write carries an epoch, and the store refuses one lower than the highest it has seen.
    right: There is no vote. The store itself has to refuse the old epoch.
    wrong:
      - A majority of the nodes, so the old coordinator’s write loses.
      - A majority of the nodes, if the coordinator was elected through Raft.
  - id: check-then-write
    idea: check-then-write
    label: Relies on a separate check before each write
    correction: The leader can freeze between the check and the write. The store must compare the epoch in the same atomic step as the write.
    lesson: pauses
    central: true
    fixedBy: [epoch-check]
    ask: The check passes. Then the coordinator freezes for forty seconds, just before it writes. What stops the write?
    reply: That check can’t. The write has to carry the coordinator’s epoch, and the store rejects a lower epoch in the same transaction as the write.
    right: Only the store, by checking the epoch as part of the write.
    wrong:
      - The check, because it confirmed the lease before the write began.
      - Only a second check of the lease, placed even closer to the write.
  - id: tune-timing
    idea: trusts-timing
    label: Relies on tuning timeouts or pauses to keep the old leader out
    correction: Pauses have no upper limit, so no timeout is always safe. Tuning changes how often two leaders overlap. An epoch check protects the data.
    lesson: pauses
    central: true
    fixedBy: [epoch-check]
    ask: After all your tuning, the coordinator’s virtual machine stalls for ten minutes and then resumes. What protects the store?
    reply: No timeout does. Each new coordinator gets a higher epoch, and the store refuses writes with an older one, however long the pause was.
    right: Its own check, which refuses writes with an older epoch.
    wrong:
      - The longer TTL. A lease does not run down during a stall.
      - The coordinator’s timer, which always fires before any write can leave.
  - id: stops-in-time
    idea: stops-in-time
    label: Trusts a heartbeat, message or kill request to act in time
    correction: Heartbeats and listeners freeze with the leader, and a stop request can arrive after its write. The store must refuse the old epoch.
    lesson: pauses
    central: true
    fixedBy: [epoch-check]
    ask: Every thread was frozen. The writing thread wakes first, before anything can stop it. What happens?
    reply: The write goes out, so the store has to stop it. It carries the old epoch, and the store rejects it because it has already seen a higher one.
    right: The write goes out, and only the store’s epoch check can refuse it.
    wrong:
      - The write waits. The heartbeat thread must confirm the lease first.
      - The write goes out, and the later step-down callback undoes it.
  - id: no-store-check
    idea: no-safeguard
    label: Says the store does not have to refuse old writes
    correction: The lock service never sees writes to your store. Unless the store checks the epoch, an old leader can overwrite the new assignment.
    lesson: fencing
    central: true
    fixedBy: [epoch-check]
    ask: Two coordinators give partition 7 to different nodes. The old one’s write arrives last. Which assignment stays?
    reply: Without a check, the stale one. We own the store, so I’d have it keep the highest epoch and refuse any write with a lower one.
    right: The stale one, if the store does not remember the highest epoch and refuse lower ones.
    wrong:
      - The new one. The election has already replaced the old coordinator.
      - The new one, if the store runs each write in a transaction.
  - id: bad-epoch
    idea: unordered-token
    label: Uses a token that does not tell old leaders from new
    correction: With timestamps, local counters or a token fetched again, an old leader can look new. Take one increasing epoch from the election and keep it.
    lesson: fencing
    central: true
    fixedBy: [epoch-check]
    ask: The old coordinator wakes up and prepares a fresh write. Why would its token be lower than its successor’s?
    reply: It has to come from the election. I’d use the revision at which the leader’s etcd key was created. It’s fixed for the term and higher for each successor, and the store refuses lower ones.
    right: The election gives each term a fixed number, higher than the term before.
    wrong:
      - The token is the write’s timestamp, and the old coordinator started earlier.
      - The token is a counter that each node increments for its own writes.
  - id: no-majority
    idea: no-majority
    label: Lets nodes take the lead without a majority or shared lease
    correction: When the network splits, each side picks its own leader. Require a majority, or compete for one lease in a lock service such as etcd.
    lesson: leader-election
    central: true
    fixedBy: [lease-timing, epoch-check]
    ask: The network splits your six nodes into three and three. Who is the coordinator?
    reply: The node that holds the lease in etcd, with a fifteen-second TTL, renewed every five. Only a side that reaches etcd’s majority can take it, and the store refuses writes with an older epoch.
    right: Only the node whose lease was granted by a majority of the election service.
    wrong:
      - Each side elects its own, and they merge assignments after the split.
      - The lowest reachable node id, which gives both sides the same leader.
  - id: no-expiry
    idea: no-expiry
    label: Gives the role to one node with no automatic takeover
    correction: If that node dies, no partitions are assigned until a person steps in. Use a lease that expires unless the leader renews it.
    lesson: leases
    central: true
    fixedBy: [lease-timing]
    ask: The coordinator’s machine dies at three in the morning. Who assigns the partitions?
    reply: Another node should. I’d make the role a fifteen-second lease, renewed every five seconds, so a standby takes over about fifteen seconds after a crash.
    right: A standby takes over, provided that the role is a lease that expires.
    wrong:
      - A standby. The dead coordinator’s shutdown hook hands the role over.
      - A standby. A crash deletes the coordinator’s leader row.
  - id: instant-takeover
    idea: instant-takeover
    label: Expects an instant takeover after a crash
    correction: A crashed leader releases nothing. The others must wait for its lease or session to expire, which can take a full TTL.
    lesson: leases
    central: false
    fixedBy: [lease-timing]
    ask: The coordinator goes silent. How do the others know that it is dead and not just slow?
    reply: They don’t. They wait for the lease to expire. With a fifteen-second TTL, renewed every five, we have no coordinator for ten to fifteen seconds.
    right: They can’t know. They wait for its lease to expire before one takes over.
    wrong:
      - A missed heartbeat proves it, so one takes over at once.
      - They ping it, and a majority of failed pings proves it dead.
  - id: works-without-lease
    idea: works-without-lease
    label: Keeps working after losing or releasing the lease
    correction: That work overlaps with the next leader’s. Stop before the lease expires. On shutdown, finish first and release last.
    lesson: leases
    central: false
    fixedBy: [step-down, hand-over]
    ask: The lease is gone, and the old coordinator is still finishing a rebalance. What is its successor doing?
    reply: The same work, so the old one must stop earlier. If renewal fails, it cancels its work before the lease expires, timed by a monotonic clock.
    right: The same work. The old one must stop before its lease ends.
    wrong:
      - Waiting, because a new term starts only after the old work finishes.
      - Waiting. It must first get the old coordinator’s acknowledgement.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy leader. Renew after about a third of the TTL, so that one renewal can fail.
    lesson: leases
    central: false
    fixedBy: [lease-timing]
    ask: With your timings, one renewal arrives a second late. Who is the coordinator now?
    reply: Possibly another node, so I need a margin. I’d use a fifteen-second TTL and renew every five. That survives a missed renewal, and takeover after a crash takes about fifteen seconds.
    right: Possibly another node. Renew after a third of the TTL.
    wrong:
      - Still the same node. A late renewal revives an expired lease.
      - Possibly another node. Renew exactly when the TTL ends instead.
