trap:
  point: stable-key
  ask: What if a pod freezes just before its create call, and sends it after another pod has finished that resource?
  reply: The call reaches the cloud, because the Lease can’t stop it. But both pods derive the same idempotency key from the resource’s UID, so the provider returns the first database.
deciding: [stable-key]
whyNot:
  ask: Why not elect the leader with ZooKeeper?
  reply: "It’s another cluster to run, and Kubernetes already offers Leases. It wouldn’t fix this bug either: a frozen pod can still call the cloud, so the provider must recognise the repeat."
points:
  - id: lease
    idea: lease
    label: Another pod takes over
    topic: how another pod takes over
    text: The pods agree on who does the work, and another pod carries on when that one dies.
    advice: The leader renews a short lease several times per TTL. A standby waits until it expires.
    detail: Any leader renews early, and standbys take over after expiry, with a conditional write.
    case: The active pod dies, and nothing is reconciled for a long time. Or two pods both take over.
    level: mid
    weight: 2
    ask: Which of the three pods does the work, and what happens when it dies?
    reply: They compete for a Kubernetes Lease through client-go, and only the holder reconciles. It renews the fifteen-second Lease every two seconds. If it dies, a standby takes over after about fifteen to twenty-four seconds.
    card:
      q: How do the replicas of a Kubernetes operator choose a leader without another service?
      a: They compete for a Lease object. The holder renews it, and the others wait for it to expire.
      remember: In Kubernetes, one pod holds a short Lease and renews it often, while the standbys wait for it to expire.
    setsLease: true
    groups:
      One pod holds a lease: [kubernetes-lease, at-once, long-lease, late-renewal]
      There is no election: [no-leader, one-replica]
    ways:
      - id: kubernetes-lease
        says: One pod holds a short lease, renewed several times per TTL, and standbys await expiry.
        words:
          - '(?:lease|leader elect\w*) ~ (?:client go|controller runtime|kubebuilder)'
        when: "!(lease >= 1800) && !(renewal >= lease)"
        unless: ['renew deadline (?:of |is |= )?(?:[2-9]\d|twenty|thirty|sixty)']
      - id: other-lock
        says: One pod holds a lock, and a standby takes it when it expires.
        advice: One pod holds a lock that expires if it dies, and a standby then takes over.
        isUnlisted: true
        words:
          - '(?:active|leader|elect\w*) ~~ (?:advisory lock|zookeeper|consul|dynamodb|lease row|blob lease|redis (?:lock|lease))'
        also: ['(?:(?:renew|heartbeat|refresh|exten[ds]|ping|prolong)\w*)|expir\w+|session|takeover|ttl']
      - id: no-leader
        says: All three work, with no election, so the others carry on.
        advice: All three pods work without an election, so if one dies, the others carry on.
        words:
          - 'not (?:really )?(?:choose|pick|elect|need) (?:one(?! (?:\S+ )?(?:by|with|through))|an? (?:active pod|leader))'
          - "all (?:three|3) (?:pods |replicas )?(?:are )?(?:active|reconcile)"
        also: ["idempotency|uid|unique|client ?token"]
        design: { lock: none }
      - id: one-replica
        says: I run exactly one replica, so two pods never overlap.
        flaw: A rolling update starts the new pod before it stops the old one.
        design: { lock: none }
      - id: at-once
        says: One pod renews a short lease, which Kubernetes reassigns instantly when it dies.
        flaw: Kubernetes never reassigns a lease. A standby has to wait until it has expired.
        words: ['(?:crash\w*|dies) ~ takeover (?:instantly|immediately|at once)']
      - id: long-lease
        says: One pod holds a very long lease, which survives even if it freezes.
        flaw: After a crash, no pod reconciles until that long lease ends.
        when: lease >= 1800
      - id: late-renewal
        says: One pod holds a short lease, renewed at most once per TTL.
        flaw: The lease runs out before its renewal arrives, so a standby replaces a healthy leader.
  - id: split-brain
    idea: split-brain
    label: You expect split brain
    topic: how you allow for two active pods
    text: The design expects that a replaced pod can wake up and act, since no election can prevent that.
    advice: "Split brain is always possible: a frozen pod wakes up thinking it still leads."
    onlyWith: lock
    detail: You say that a frozen pod can still act after it is replaced.
    case: A frozen pod can neither exit nor check that it still leads. It wakes up and calls the cloud beside its successor.
    level: mid
    weight: 2
    ask: Suppose the election has no bugs. How many pods can be reconciling at once?
    reply: More than one. The Lease names one holder, but a paused pod wakes up still thinking it leads. client-go itself says that it doesn’t guarantee a single acting leader.
    card:
      q: A Kubernetes Lease names one holder. How can two pods still act as leader?
      a: The old holder was paused, and continues before it notices that it lost the Lease.
      remember: Even after a correct election, two pods can be reconciling, because the old leader may be frozen.
    ways:
      - id: can-overlap
        says: Two can, because the old leader may be frozen when it loses its role.
        words:
          - "(?:not trust|not guaranteed?) ~ exclusive|best effort"
      - id: harmless
        says: Two can, so the second pod’s calls have to be harmless.
        isUnlisted: true
        words:
          - '(?:old|frozen|paused|stale|former|zombie) (?:pod|leader) ~ (?:wak\w+|repeats?|gets?|sends?) ~ (?:already ?exists|same (?:create|call|key|name|database))'
      - id: one-holder
        says: Only one can, because the API server enforces who holds the Lease.
        flaw: The Lease only names a holder. A frozen pod misses the change, and carries on when it wakes up.
        words: ['two (?:\S+ ){1,2}can (?:never|not) (?:both |ever )?(?:think|believe|act|be active)']
      - id: exits-first
        says: Only one can, because the old pod exits before the Lease expires.
        flaw: A frozen pod cannot exit. When it wakes up, its call can leave before it notices.
        words:
          ['old (?:pod|leader) (?:has |is |will )?(?:always|guaranteed to) (?:have )?(?:exit|stop|gone)\w* ~ before']
      - id: clocks-only
        says: Two can, but only if the pods’ clocks drift apart.
        flaw: A pod with a perfect clock can still freeze after its last check, and call when it wakes up.
  - id: stable-key
    idea: idempotency-key
    label: One database for each resource
    topic: how you prevent a second database
    text: Two create calls for one resource make one database, whichever pods send them and however late.
    advice: Each resource has one fixed idempotency key, and every pod sends it to the cloud.
    detail: The cloud itself refuses repeats, by a key that survives takeovers, retries and edits.
    case: The old pod’s late call looks new to the cloud, and the customer gets a second database.
    level: senior
    weight: 3
    ask: A replaced pod wakes up, about to create a database that now exists. What prevents a duplicate?
    reply: Both send the same idempotency key, derived from the resource’s UID. The provider recognises the repeat and returns the first database. If it enforces unique names, a name built from the UID works too.
    card:
      q: Two operator pods call a cloud API for the same resource. Where should the idempotency key come from?
      a: From the resource’s UID and the operation, so every pod and every retry sends the same key.
      remember: An operator makes each cloud call’s idempotency key from the resource’s UID and the operation.
    groups:
      An idempotency key: [uid-key, saved-key, changing-key, pod-key, random-key]
      A fixed name, a check or the Lease: [unique-name, changing-key, look-first, cloud-fences]
    ways:
      - id: uid-key
        says: The idempotency key comes from the resource’s UID, with nothing that changes.
        words:
          - '(?:key|token|clienttoken|request id|dedup\w*) ~ (?:(?<!pod |pod is )u ?id|(?:resource|cr) (?:is )?(?:id|uuid))'
        unless:
          [
            '(?:(?<!pod |pod is )u ?id|(?:resource|cr) (?:is )?(?:id|uuid)) (?:together )?(?:(?:and|\+|plus|with) )?(?:(?:the|a|its|current|leader|is|os|getenv) ){0,3}(?:term|epoch|time|lease ?transitions|pod (?:is )?(?:name|uid|id)|podname|hostname|holder\w*|leader (?:is )?(?:id|identity|name)|timestamp|attempt|retry count|random|resourceversion)(?! (?:on|for|in|check|precondition) )|(?:random|timestamp) suffix|append\w*',
          ]
      - id: unique-name
        says: Each resource has one fixed database name, and the cloud refuses duplicates.
        advice: Each resource has one fixed database name, and the cloud refuses a duplicate.
        words:
          - "(?:name[ds]?|identifier|instance id) ~ (?:(?:(?<!pod |pod is )u ?id|(?:resource|cr) (?:is )?(?:id|uuid))|(?:from|by|after) the (?:custom )?(?:resource|cr))"
        also:
          [
            'unique\w*|duplicate\w*|already ?exists?|taken|same name|puts?|(?:(?:refus|reject|drop|ignor|discard|bounc|block)\w*|(?:turn|throw)\w* (?:down|away|out))',
          ]
        unless:
          [
            '(?:(?<!pod |pod is )u ?id|(?:resource|cr) (?:is )?(?:id|uuid)) (?:together )?(?:(?:and|\+|plus|with) )?(?:(?:the|a|its|current|leader|is|os|getenv) ){0,3}(?:term|epoch|time|lease ?transitions|pod (?:is )?(?:name|uid|id)|podname|hostname|holder\w*|leader (?:is )?(?:id|identity|name)|timestamp|attempt|retry count|random|resourceversion)(?! (?:on|for|in|check|precondition) )|(?:random|timestamp) suffix|append\w*',
          ]
        design: { check: unique }
      - id: saved-key
        says: Every pod sends the key that was first saved on the resource.
        words:
          - '(?:creat|call|send|us)\w* ~ (?:that|the) (?:same )?(?:saved|recorded|stored|persisted) (?:name|token|key|uuid)'
        also: ["before|first|once|step one"]
        design: { check: idempotency-key }
        unless: ["in memory"]
      - id: changing-key
        says: The idempotency key combines the UID with something current, like `resourceVersion`.
        flaw: Part of that key changes with a takeover or an edit. The provider sees another key, and creates a second database.
        words:
          - '(?:key|token|clienttoken|name[ds]?) ~~ (?:(?<!pod |pod is )u ?id|(?:resource|cr) (?:is )?(?:id|uuid)) (?:together )?(?:and|\+|plus|with) (?:(?:the|a|its|current|resource|leader|is|object|cr) ){0,3}(?:term|epoch|time|lease ?transitions|pod (?:is )?(?:name|uid|id)|podname|hostname|holder\w*|leader (?:is )?(?:id|identity|name)|timestamp|attempt|retry count|random|resourceversion)(?! (?:on|for|in|check|precondition|guards?|protects?|is|goes|jitter|backoff)\b)'
          - "(?:idempotency key|client ?token) (?:(?:is|=|built|made|derived|from|of|the|a|its|hash) ){1,6}(?:pod (?:is )?(?:name|uid|id)|holder ?identity|resourceversion)"
          - '(?:key|token|name) ~ u ?id \+ (?:\S+ ){0,2}pod (?:is )?(?:uid|name|id)'
        design: { check: none }
      - id: pod-key
        says: The idempotency key combines the UID with the leading pod’s identity.
        flaw: The two pods have different identities. The provider sees two keys, and creates two databases.
      - id: look-first
        says: A check right before the create call tells the pod to skip it.
        flaw: A pod can freeze after its check, and then create a second database.
        design: { check: client }
      - id: random-key
        says: The idempotency key comes from a fresh UUID for each attempt.
        flaw: The two pods send different keys, so the provider creates two databases.
      - id: cloud-fences
        says: Kubernetes fences off the old pod’s call, with the Lease and `resourceVersion` checks.
        flaw: The cloud checks no Lease, fencing token or `resourceVersion`, so it creates another database.
  - id: resource-version
    idea: conditional-write
    label: A stale status never lasts
    topic: how you handle a stale status write
    text: A status that a pod worked out from an old copy does not replace a newer one for good.
    advice: Status updates carry the version I read. On a conflict, I reread and recompute.
    detail: After a conflict, you recompute the status instead of resending it.
    case: The old pod’s “creating” replaces the new pod’s “ready”, and stays there.
    level: senior
    weight: 2
    ask: A pod writes a status from an outdated copy of the resource. What happens?
    reply: The update carries the resourceVersion that the pod read, so the API server rejects it with a conflict. The pod then reads the object again and decides from the fresh state.
    card:
      q: An operator’s update fails because its `resourceVersion` is stale. What should it do next?
      a: Read the object again and decide again. It must not force its old change through.
      remember: When a status write conflicts on `resourceVersion`, the pod must reread and recompute the status.
    ways:
      - id: conflict
        says: Its `resourceVersion` conflicts, so the pod rereads and recomputes the status.
        words:
          - '(?:resourceversion|optimistic\w*|cas) ~~ (?:re(?:read|fetch|queue|get|load|do|run)\w*|start\w* (?:over|again)|re (?:queue|fetch|get)\w*|recomput\w+|(?:read|get|fetch)\w* (?:\S+ ){0,2}again|fresh read)'
        also: ['\w*version\w*|optimistic\w*|cas|stale|status|409']
        unless:
          ['(?:same|old|original) (?:status|update|body|payload)|(?:copy|copies|swap\w*) (?:in )?the (?:new|latest)']
      - id: rebuilt
        says: The stale status lands, but the next reconcile corrects it from the cloud.
        advice: A stale status can land, but the next reconcile corrects it from the cloud.
        words:
          [
            'status ~ (?:recomput|rebuil|deriv|comput)\w* ~ from (?:\S+ ){0,2}(?:cloud|provider|observed) ~ (?:every|each|next)',
          ]
      - id: resend
        says: Its `resourceVersion` conflicts, so the pod resends that status with the latest version.
        flaw: The stale status then passes the check, and erases the newer one.
        words:
          - '(?:latest|new|newest|fresh|current) resourceversion ~ (?:resend|resubmit|retr|send|writ|reappl|put)\w* (?:\S+ ){0,2}(?:same|old|original|own) (?:status|update|object|copy|body|payload|change)'
          - '(?:clear|strip|blank|omit|remov)\w* (?:out )?(?:the )?resourceversion'
          - "(?:copy|copies|put|puts) the (?:new|latest|fresh) resourceversion (?:on|onto|into) (?:the|my|its) (?:old|stale|same)"
      - id: forced
        says: I force the write, so it never conflicts and that status stands.
        flaw: Nothing checks the version, so the stale status erases the newer one.
      - id: lease-checked
        says: The API server rejects it, because that pod no longer holds the Lease.
        flaw: The API server compares only the object’s version. It does not ask who holds the lease.
        words:
          [
            'api server (?:will |then |just )?(?:reject|refus|block)\w* ~~ (?:not|no longer) (?:holds?|the leader|leader)',
          ]
  - id: idempotent-reconcile
    idea: repeatable-work
    label: Reconcile is safe to repeat
    topic: how the next pod finishes half-done work
    text: A pod can repeat or continue half-finished work, and only what is missing gets created.
    advice: "Reconcile is idempotent: it creates only what’s really missing in the cloud."
    detail: Your design survives a crash between a cloud call and recording it.
    case: The next pod finds no note of the finished step, and creates that part a second time.
    level: mid
    weight: 2
    ask: A pod dies halfway through setting up a database. How does the next pod know what to do?
    reply: Reconcile is idempotent. Each run compares the spec with what really exists and does only what’s missing. So the next pod adopts the existing database and finishes the remaining steps.
    card:
      q: What lets a new operator leader safely repeat a half-finished reconcile?
      a: Each run compares desired with actual state and does only the missing steps, each safe to repeat.
      remember: To resume after a crash, an operator compares the spec with the cloud, and adds only what is missing.
    ways:
      - id: compare
        says: It compares the spec with the cloud, and adds what is missing.
        words:
          - 'reconcil\w+ (?:loop )?(?:is |must be |has to be )?(?:idempotency(?! key)|level (?:triggered|based))|idempotency reconcil\w+'
        unless: ["in memory"]
      - id: replay
        says: It runs all steps again, since each is idempotent.
        advice: Every step is idempotent, so the next pod can run them all again.
        words:
          - '(?:treat|count)\w* ~ (?:error|already ?exists|conflict) as (?:a )?success'
          - 'activit(?:y|ies) (?:can|may) run twice ~~ same (?:\S+ )?(?:identifier|key|name|token)'
          - 'crash\w* ~ next (?:leader|pod) (?:sees|finds) ~ and (?:finishes|continues)'
      - id: from-status
        says: It compares the spec with the saved status, and adds what is missing.
        flaw: A pod can die between a step and its note. The next pod then creates that part twice, or skips it.
      - id: from-memory
        says: It resumes from the operator’s in-memory record of finished steps.
        flaw: That memory dies with the pod, so the next one starts again and creates parts twice.
        words: ["(?:keeps?|tracks?|remembers?|stores?|records?) ~ (?:steps?|progress|created) ~ in memory"]
      - id: on-event
        says: It starts at the next event, since each is handled exactly once.
        flaw: The dead pod had already taken that event, so its half-built database is never finished.
  - id: stop-on-loss
    idea: step-down
    label: A cut-off leader stops in time
    topic: how a cut-off leader stops
    text: A leader that cannot renew stops before a standby may take over. On shutdown, it stops its work before it releases.
    advice: A leader that can’t renew drops its work and exits before its lease expires.
    onlyWith: lock
    detail: Your renew deadline is shorter than the Lease, and work stops before any release.
    case: A standby takes over while the old leader is still working, and both call the cloud.
    level: staff
    weight: 1
    ask: The leader can reach the cloud, but not the Kubernetes API server. When does it stop working?
    reply: It exits after failing to renew for ten seconds, before the others may take the fifteen-second Lease. client-go only reports the loss, so my code has to stop the work.
    card:
      q: client-go reports that your pod has lost its Lease. What stops the work that is still running?
      a: Your own code must, usually by exiting the process.
      remember: A Kubernetes leader that cannot renew exits at a deadline that is shorter than its Lease.
    ways:
      - id: exits
        says: It exits at a renew deadline that is shorter than the Lease.
        words:
          - '(?:exit|quit|terminat)\w* ~ (?:can not|fail\w*) (?:\S+ ){0,2}renew\w*'
      - id: drains-queue
        says: It exits cleanly, once its running and queued reconciles have finished.
        flaw: A standby takes over in the meantime, and both pods reconcile.
        words:
          [
            '(?:los[et]\w*|loss of) (?:the |its )?(?:lease|leadership) ~ (?:finish|drain|complet)\w* (?:\S+ ){0,3}queue\w*',
          ]
      - id: until-told
        says: It exits as soon as it sees that another pod holds the Lease.
        flaw: A pod that cannot reach the API server sees nothing, and keeps calling the cloud.
        words:
          - "(?:keeps?|continues?|carries on) ~ until ~ (?:hears?|told|learns?|sees|notified) ~ (?:new|another|replaced|successor)"
          - '(?:on ?stopped ?leading|los[et]\w* (?:the )?(?:lease|leadership)) ~ (?:just|only) logs?'
      - id: late-deadline
        says: It exits at a renew deadline that is longer than the Lease.
        flaw: A standby can take over as soon as the lease ends, so both pods work until that deadline.
        words:
          - "lease ?(?:duration)? (?:of |is |= )?(?:10|15) (?:s|seconds?) (?:and )?renew ?deadline (?:of |is |= )?(?:20|25|30|45|60)"
mistakes:
  - id: one-leader
    idea: lock-alone
    label: Trusts an election or lock to rule out a second active pod
    correction: A lock records one holder, but a paused former holder can still call the cloud. Make that call safe to repeat with a stable key.
    onlyWith: lock
    central: true
    fixedBy: [split-brain, stable-key]
    ask: The leader freezes just before its cloud call and wakes after a takeover. What stops the call?
    reply: Nothing in the election, so two pods can act at once. Both send the same idempotency key from the resource’s UID, and the provider creates only one database.
  - id: one-replica
    idea: local-mutex
    label: Relies on a single pod or an in-process lock
    correction: Old and new pods can overlap, and even one pod repeats calls after a crash. Use a Lease and a stable key for cloud calls.
    central: true
    fixedBy: [lease, stable-key]
    ask: A node is cut off, and its pod is replaced while still running. What coordinates the two processes?
    reply: They have to compete for a Kubernetes Lease, so only the holder reconciles. The create call also carries a key from the resource’s UID, so a repeat returns the same database.
  - id: check-then-call
    idea: check-then-write
    label: Relies on a separate check before the cloud call
    correction: A pod can freeze after checking the Lease, the status or the cloud. The provider must recognise the duplicate by a key or unique name.
    central: true
    fixedBy: [stable-key]
    ask: The check passes, and the pod freezes. Another pod creates the database. What happens when the first wakes up?
    reply: It sends its create anyway. So both calls need the same idempotency key, built from the resource’s UID, and the provider returns the existing database.
  - id: tune-timing
    idea: trusts-timing
    label: Relies on tuning timeouts or pauses to prevent the overlap
    correction: Pauses have no upper limit. Tuning only changes how often two pods overlap, so the cloud call must be safe to repeat.
    central: true
    fixedBy: [stable-key]
    ask: After all your tuning, the leader’s node stalls for ten minutes and then resumes. What prevents a second database?
    reply: No timeout does. Every pod derives the same idempotency key from the resource’s UID, so the provider treats the late create as a repeat.
  - id: stops-in-time
    idea: stops-in-time
    label: Trusts a heartbeat, callback or probe to act in time
    correction: Heartbeats and callbacks freeze with the pod, and killing it cannot recall a request. The provider must recognise the late call.
    central: true
    fixedBy: [split-brain, stable-key]
    ask: The old pod’s request leaves a millisecond before the pod is stopped. What does the cloud do?
    reply: It processes the request. So the request carries an idempotency key from the resource’s UID, and the provider sees that it has already created this database.
  - id: kubernetes-fences
    idea: unchecked-token
    label: Expects a Lease or resourceVersion to block all stale calls
    correction: The API server checks an object’s version, not who leads. The cloud API checks neither, so give it an idempotency key or a unique name.
    central: true
    fixedBy: [stable-key]
    ask: The create call goes straight to the cloud provider. What does the provider know about your cluster’s leader?
    reply: Nothing. It only checks its own keys and names. So I send an idempotency key derived from the resource’s UID, which is the same from every pod.
  - id: fresh-key
    idea: changing-key
    label: Uses a key or name that changes between pods or attempts
    correction: The provider treats a different key as a new request. Derive it from the resource’s UID, so every pod and retry sends the same one.
    central: true
    fixedBy: [stable-key]
    ask: The old and new leaders each build a create request. How can the provider tell that they mean one database?
    reply: Only if both send the same key. I’d derive it from the resource’s UID, which doesn’t change between pods or retries.
  - id: no-safeguard
    idea: no-safeguard
    label: Says that repeated calls need no protection
    correction: Takeovers, crashes and lost replies all repeat a reconcile. Without a stable key, each repeat can create another database.
    central: true
    fixedBy: [stable-key, idempotent-reconcile]
    ask: The cloud creates the database, but its reply is lost. What does the next reconcile do?
    reply: It calls create again, so reconcile has to be idempotent. It sends the same key from the resource’s UID and gets the first database back.
  - id: force-write
    idea: forced-write
    label: Forces a stale update past a conflict
    correction: A conflict means that the object changed after you read it. Forcing the write erases that change. Read again and decide again.
    central: false
    fixedBy: [resource-version]
    ask: The new leader has saved the database’s address. The old one now writes its stale copy. What should happen?
    reply: The API server should reject it, because it carries an old resourceVersion. After a conflict, the pod reads the object again and recomputes its change.
  - id: works-without-lease
    idea: works-without-lease
    label: Keeps reconciling after losing or releasing the Lease
    correction: That work overlaps with the next leader’s. Exit when renewal fails. On shutdown, stop the work first and release last.
    onlyWith: lock
    central: false
    fixedBy: [stop-on-loss]
    ask: The Lease is gone, and the old pod is still working through its queue. What is the new leader doing?
    reply: The same work. So a pod that can’t renew must exit before the Lease expires. On shutdown, it stops its work before it releases the Lease.
  - id: cluster-etcd
    idea: overbuilt
    label: Takes a lock directly in the cluster’s own etcd
    correction: Only the API server should reach that etcd, and managed clusters do not expose it. Use the Lease API.
    central: false
    fixedBy: [lease]
    ask: Your operator must also run on a managed cluster, where etcd is out of reach. How does it elect a leader?
    reply: Through a Lease object on the API server. One pod holds and renews it, and a standby takes over when it expires.
  - id: slow-renewal
    idea: slow-renewal
    label: Renews no sooner than the lease expires
    correction: The lease then runs out under a healthy leader. Renew after about a third of the TTL, so that one renewal can fail.
    onlyWith: lock
    central: false
    fixedBy: [lease]
    ask: With your timings, the Lease runs out before the first renewal. Which pod is the leader now?
    reply: A standby takes over from a healthy leader. I’d use a Lease of 15 seconds that the leader renews every 2 seconds.
