trap:
  point: resolve-unknown
  ask: What if the call to the provider times out, and so does everything else that you try that day?
  reply: The payment stays pending, and I start no new one. I stop resending before the provider can forget the key. Then reconciliation settles it from the provider’s records, or alerts a person.
deciding: [same-key, resolve-unknown]
whyNot:
  ask: Why not a ZooKeeper lock on each order?
  reply: A lock only makes workers take turns. The holder can charge the card and die before saving that, and the next holder charges again.
points:
  - id: unknown-result
    idea: unknown-result
    label: A timeout counts as unknown
    topic: how you treat a call that gives no result
    text: The design expects that a charge can succeed although the worker never hears back.
    advice: After any timeout or 500, I don’t know whether the card was charged.
    detail: A timeout, a crash and an HTTP 500 must all count as unknown.
    case: The provider takes the money, and its reply is lost. You call that a failure, and charge again.
    level: mid
    weight: 2
    ask: One charge times out, and another gets an HTTP 500. What do you know about those two cards?
    reply: I don’t know whether either charge went through. The provider can take the money and then fail, or its reply gets lost. So the result is unknown.
    card:
      q: How can a single payment worker charge a card twice?
      a: The charge succeeds, the reply is lost, and the worker retries.
      remember: After a timeout or an HTTP 500, the card may have been charged, so treat the result as unknown.
    ways:
      - id: unknown
        says: Both cards may be charged, so I treat both calls as unknown.
        words:
          - '(?:result|outcome) (?:\S+ ){0,2}(?:unknown|ambiguous)|(?:unknown|ambiguous) (?:result|outcome)s?'
          - '(?:mark|treat|record|count)\w* ~ as unknown|timeouts? (?:is|are|means?) (?:ambiguous|unknown)'
      - id: asks
        says: Both cards may be charged, so I ask the provider.
        isUnlisted: true
        words:
          - '(?:after|on) (?:a )?timeout ~ (?:ask|quer|poll|fetch|look)\w* ~ (?:provider|stripe|psp|gateway|intent|status)'
          - '(?:anything else|timeouts?|crash\w*) ~ stays (?:submitted|pending|unknown|open)'
      - id: failed
        says: An error like a 500 means the charge failed, so no money moved.
        flaw: The provider may have taken the money before it failed, or before its reply was lost.
        words:
          - "(?:timeout|500|5 xx) (?:proves|means) (?:that )?(?:no money moved|nothing was charged|the card was not charged)"
      - id: cancelled
        says: The call that timed out was aborted, so that card isn’t charged.
        flaw: The provider finishes a charge whether or not you still listen.
      - id: retries-used
        says: "If my retries fail too, I know the result: neither card is charged."
        flaw: Any of those calls may have taken the money and lost only its reply.
  - id: same-key
    idea: idempotency-key
    label: A retry charges nothing more
    topic: how you stop a second charge
    text: A repeated call never charges the card again, and a second real order does.
    advice: Each order has one idempotency key, and every retry sends it to the same provider.
    detail: Any resend, from any worker, must bring the same provider the same key.
    case: The provider charges the card, and its reply is lost. A retry then charges again, because the provider checks no lock or fencing token.
    level: mid
    weight: 3
    ask: A charge times out, and another worker takes over. What stops a second charge?
    reply: Every retry carries the same idempotency key. The provider recognises it and returns the first result instead of charging again.
    card:
      q: What makes a card charge safe to retry?
      a: The same idempotency key on every retry, so the provider returns the first result.
      remember: Every resend of a charge, from any worker, must bring the same provider the same idempotency key.
    groups:
      An idempotency key: [stored-key, changing, per-worker, broad, other-provider]
      A lock, a claim or a check of the order: [never-resend, own-check, one-worker]
    ways:
      - id: stored-key
        says: The idempotency key is fixed per order, and goes to the same provider.
        design: { check: idempotency-key }
        words:
          - '(?:same|stable|identical|deterministic|stored|saved|persisted|reus\w+|original|fixed|recorded) (?:\S+ ){0,3}(?:key|uuid|reference|(?:client|idempotency) token)'
          - '(?:key|keyed|idempotencykey) (?:\S+ ){0,4}(?:order|payment|row|workflow|outbox|record|invoice)(?: is)? ?(?:id|primarykey|number)'
        # A key that is made of something else is not this way.
        unless:
          - 'key (?:\S+ ){0,3}(?:hash|=|combin\w+|made|built|concat\w*) ~ (?:and|plus|\+) (?!(?:i|we|it|so|then|send|sent|store|stored|is|every|the same|reuse\w*) )'
          - 'metadata|local variable|hash map|updated at|except (?:after|when)|append\w* retry|key ~ attempt (?:number|count\w*)'
      - id: provider-object
        says: I create one payment at the provider, and only ever confirm that one.
        isUnlisted: true
        advice: I create one payment per order at the provider, and retries only confirm that payment.
        design: { check: idempotency-key }
        words:
          - '(?:confirm|captur)\w* (?:that|the) (?:same|one|particular|specific) (?:payment ?)?(?:intent|object|auth\w*)'
          - 'only the (?:recorded|stored|saved) auth\w* is (?:ever )?captured'
      - id: never-resend
        says: I claim the order atomically, and never send its charge again.
        advice: I claim the order atomically before the call, and never resend its charge.
        # The engine always retries, so a key stands in for a call that is never repeated.
        design: { check: idempotency-key }
        words:
          - '(?:claim|commit|insert)\w* ~~ before'
        also:
          - 'conditional\w*|cas|unique|only if'
          - 'settlement|reconcil\w+|human|manual\w*|person|webhooks?'
          - 'never (?:\S+ ){0,2}(?:resend|re send|retry|retried|resent|call\w* (?:\S+ ){0,2}again)|no (?:automatic )?retr(?:y|ies)'
        unless: ["idempotency|(?:new|same|fresh) key"]
      - id: changing
        says: The idempotency key is the order id plus something new, like a timestamp.
        flaw: A later retry or another worker makes a different key, so the provider charges again.
        design: { check: none }
        words:
          - 'key (?:\S+ ){0,9}(?:(?:id|orderid|order|number|amount) (?:and|plus|\+|dash|with)|order ?id) (?:the |a |an )?(?:current |worker is |worker |server is )?(?:timestamp|hostname|pid|retry ?(?:count|counter|number)|worker ?id|current time|lease id|fencing token|delivery (?:id|tag)|receipt handle|updated at|pod name)(?! (?:is|are|go|goes) )'
          - "key (?:is|=|from|as) (?:the |a )?(?:current )?(?:timestamp|hostname|worker ?id|delivery (?:id|tag)|receipt handle|fencing token|run id)"
          - '(?:generat|creat|mint)\w* ~ (?:key|uuid) ~ (?:in memory|(?:when|each time|every time) ~ picks? (?:\S+ ){0,2}up|inside the retry loop)'
      - id: per-worker
        says: Each worker generates an idempotency key, and keeps it for all its retries.
        flaw: The next worker generates a different key, so the provider charges again.
        design: { check: none }
      - id: broad
        says: The idempotency key is a hash of the customer and the amount.
        flaw: A second real order gets the same key, so it is never paid.
        words:
          - 'key (?:which )?(?:is |= |from |as )?(?:just )?(?:the |a )?(?:(?:hash|sha 256|md 5) (?:of )?)?(?:the )?(?:customer|user|card)(?: is)? ?(?:id|number|and (?:the )?amount|\+ amount)(?! (?:and |plus |\+ )?(?:the )?order)'
          - "(?:customer|user) ?id as (?:the )?(?:idempotency )?key"
        unless: ['(?:order|payment|invoice) ?id (?:and|plus|\+)']
      - id: own-check
        says: I check whether the order shows as paid, and otherwise charge it afresh.
        flaw: A charge whose reply was lost, or that is still on its way, can look unpaid. You then charge again.
        design: { check: none }
      - id: one-worker
        says: A lock admits one worker at a time, perhaps with fencing tokens.
        flaw: That worker charges the card and loses the reply, so a retry charges again. Fencing doesn’t help either, because the provider checks no fencing token.
      - id: other-provider
        says: The same idempotency key, fixed per order, goes to a backup provider.
        flaw: The backup provider has never seen that key, so both providers can charge the card.
  - id: record-first
    idea: record-first
    label: A started charge is on record
    topic: how you record a charge that has started
    text: Before the provider is called, one durable record for the order shows that a charge has started.
    advice: Before I call the provider, I commit a record that allows one charge per order, ever.
    detail: The record must commit before the call, and stay unique after payment.
    case: The card is charged, and the worker dies. The next worker sees no started charge, and starts its own.
    level: senior
    weight: 2
    ask: Workers can die mid-call, or overlap. What do you record about a charge, and when?
    reply: Before calling the provider, I commit a pending row. A unique index allows one pending or charged row per order, so the next worker finds it and continues that attempt.
    card:
      q: What do you store before you call a payment provider?
      a: A pending row, whose id is the idempotency key. Allow one pending or charged row per order.
      remember: Before you call a payment provider, commit a row that blocks a second payment for the order, even once paid.
    groups:
      A row or a workflow step, before the call: [pending-row, log, row-each, pending-only]
      A cache entry, or a row after the call: [uncommitted, volatile]
    ways:
      - id: pending-row
        says: Before the call, I commit a row that blocks a second, even once paid.
        words:
          - "(?:rows?|roll|record|attempt|intent|pending|item|entry|payments?) ~~ (?:before|beforehand|first|prior|ahead|up front|then (?:i |we )?(?:call|charge))"
        also:
          - 'unique\w*|primarykey|on conflict|not exists|(?:one|single) (?:\S+ ){0,5}(?:per|for|for each) order'
          - '(?:insert|commit|writ|sav|stor|creat|persist|record)\w* ~ (?:rows?|roll|record|attempt|intent|pending|payments?|item|entry)|(?:pending|attempt|payment) (?:\S+ )?(?:row|record)|put ?item|(?:persist|sav|stor)\w* ~ id|attempt ~ (?:saved|inserted|committed)'
        unless: ["unique on (?:the )?(?:customer|card|amount)"]
      - id: claim
        says: I atomically move the order from “due” to “charging” before the call.
        isUnlisted: true
        words:
          - 'auth\w* id ~ (?:writes?|saves?|stores?) it on the order only if ~ (?:empty|null)'
        also: ['conditional\w*|where|only if|cas']
      - id: log
        says: Before the call, the order’s one workflow saves the attempt.
        words:
          - '(?:workflow|history) ~~ (?:record\w*|persist\w*) ~ before'
      - id: uncommitted
        says: After the call, I commit a unique row, atomically with the result.
        flaw: A crash during the call leaves no row, so nothing shows that the card may be charged.
        words:
          - 'commit\w* (?:it |the row |that row |the record )?(?:only )?(?:once|after|when) the (?:call|provider|charge|response|reply)'
          - '(?:insert|creat|writ)\w* (?:the|a) (?:payment |pending )(?:row|record) (?:only |right )?(?:after|once) (?:the )?(?:call|provider|charge)\w*'
          - '(?:once|after|when) the (?:call|provider) (?:returns|answers|responds|replies) ~ insert\w* (?:the|a) payment (?:row|record) ~ with (?:that|the) key'
        unless: ['commit\w* ~ before|commit\w* (?:it )?(?:and |then )*call']
      - id: row-each
        says: Before the call, each worker commits its own row and key.
        flaw: Two workers insert two rows with two keys, and both charge.
        words:
          - '(?:each|every) (?:worker|retry) (?:insert|creat|writ)\w* (?:its own|a new|a fresh) (?:\S+ ){0,2}(?:row|record)'
          - "(?:row|record) ~ (?:with no|without an?|without) unique (?:index|constraint|key)"
      - id: pending-only
        says: Before the call, I commit a row and key, which block a second only while pending.
        flaw: Once the row says “charged”, a late worker can insert a new one. That row has a new key, so it charges again.
      - id: volatile
        says: Before the call, I cache the attempt, say in Redis with a TTL.
        flaw: After a restart or the expiry, nothing shows that a charge was started. The next worker starts its own.
  - id: conditional-state
    idea: conditional-write
    label: A late worker changes nothing
    topic: how you save a payment’s result
    text: A late worker cannot overwrite a payment’s result, and no transaction waits for the provider.
    advice: I call the provider outside any transaction, and my write can’t overwrite a saved result.
    detail: The write itself must refuse to replace a result that is already saved.
    case: A late “failed” overwrites “charged”, and the order is charged again. Or open transactions use up your connections while the provider is slow.
    level: senior
    weight: 1
    ask: A slow call returns after another worker has finished the payment. How does your code save a result?
    reply: I make the call outside any transaction. Afterwards I mark the row as charged, but only if it’s still pending, so the late worker changes nothing.
    card:
      q: How do you save a payment’s result so that a late worker cannot overwrite it?
      a: Update the row only if it is still pending.
      remember: Save a payment’s result only if its row is still pending, so that a late worker cannot overwrite it.
    condition:
      names:
        status: '\w*(?:status|state)'
        pending: "pending|processing|charging|in_flight|in_progress|started"
        paid: "charged|paid|succeeded|success|captured|completed"
      constants: { pending: 11, paid: 12 }
      near: "(?:update payments?|set (?:status|state))(?!.* (?:refund|ship|fulfil|cancel))"
      rows:
        - { case: A worker saves the result of a pending payment, values: { status: 11 }, passes: true }
        - { case: A late worker saves “failed” over a charged payment, values: { status: 12 }, passes: false }
    ways:
      - id: if-pending
        says: After the call, one `UPDATE` saves it only if the row is still pending.
        condition: status == pending
        words:
          - '(?:updat|mark|set|sav|writ|mov|flip)\w* ~~ (?:only (?:if|when|while|from)|if|where) ~ (?:still|=) (?:pending|charging|processing)'
      - id: once
        says: I append the result as an event that is unique per payment.
        words:
          - "workflow whose id is the order"
          - 'insert\w* into (?:a|the) ledger keyed (?:by|on) (?:the )?(?:charge|payment) id'
      - id: overwrite
        says: After the call, one `UPDATE` saves it by id, so the latest result wins.
        flaw: A slow worker saves “failed” over “charged”, and the order is charged again.
        words:
          - '(?:last|latest) (?:write|writer|reply|response|result|webhook) (?:\S+ )?wins'
          - '(?:overwrit|updat|set|writ)\w* ~ (?:status|state|row) ~ (?:unconditionally|whatever (?:it|the (?:current )?(?:status|state)) (?:is|was)|regardless of (?:its|the) (?:current )?(?:status|state)|by id (?:alone|only))'
          - '(?:writ|sav|stor|set)\w* whatever (?:\S+ ){0,3}(?:came|comes|returns?|returned|says|said)'
        unless: ['still pending|only if|conditional\w*|workflow|version']
      - id: in-transaction
        says: I hold the row’s lock from before the call, and commit the result atomically.
        flaw: A slow provider ties up your connections, and a rollback erases your record but not the charge.
      - id: read-first
        says: After the call, an ordinary `SELECT` checks for “pending”, and then I update.
        flaw: Another worker saves “charged” between your read and your write, and your “failed” overwrites it.
  - id: resolve-unknown
    idea: reconciliation
    label: Every unknown result gets settled
    topic: how you settle a payment that gets no answer
    text: A payment with an unknown result stays open until the provider says what happened.
    advice: The payment stays pending until the provider gives a result, and I don’t resend it late.
    detail: Only the provider can settle it, and resends must stop before the key expires.
    case: The first call did charge, so a fresh payment or an expired key charges again. Or you assume success, and ship unpaid.
    level: senior
    weight: 2
    ask: A charge timed out, and two days later you still have no answer. What happens to that payment?
    reply: It stays pending. I stop resending before the provider can forget the key, and ask the provider what happened. A reconciliation job compares our records with theirs and settles the rest.
    card:
      q: A card charge times out. How do you find out what happened?
      a: Retry with the same key or ask the provider. A reconciliation job catches the rest.
      remember: A payment with an unknown result stays pending until the provider answers. Resend only while its idempotency key lasts.
    ways:
      - id: ask
        says: It stays pending until the provider confirms, and I’m no longer resending.
        words:
          - '(?:timeout|stuck|pending|unknown|job|cron|sweeper|retrying) ~~ (?:ask|quer|poll|fetch|look)\w* (?:\S+ ){0,2}(?:provider|stripe|psp|gateway|intent)'
      - id: told
        says: It stays pending until the provider reports the result, for example by webhook.
        isUnlisted: true
        words: ['(?:webhooks?|settlement (?:report|file)s?) ~~ (?:settl|resolv|tell|reconcil|clos)\w*']
      - id: new-attempt
        says: I’ve marked it as failed by then, so a fresh payment can start.
        flaw: The first call may have charged the card, and the new attempt has a new key.
        words:
          - '(?:after|if|on|when) ~ (?:timeouts?|no (?:reply|response|answer)|still pending) ~ (?:mark|set|treat|consider)\w* ~ failed ~ (?:new|fresh|another) (?:attempt|key|payment|row)'
          - 'pending (?:\S+ ){0,2}(?:older|longer|more) than ~ (?:mark|set)\w* (?:as |to )?failed'
        unless: ["(?:provider|stripe) (?:says|confirms|has no|reports)"]
      - id: late-retry
        says: It stays pending until the provider confirms, and I’m still retrying with the same key.
        flaw: The provider can drop a key after a day, so the late retry is a new charge.
        advice: I stop resending before the idempotency key expires, and ask the provider for the result instead.
        words:
          - '(?:weekly|monthly|once a (?:week|month)|every (?:week|month)|(?:a|one) (?:week|month) later|after (?:a week|(?:[2-9]|30|two|three|seven) days|(?:48|72) hours)) ~ (?:retr|resend|re send|replay|resubmit)\w*'
          - '(?:retr|resend|replay)\w* ~~ (?:for (?:up to )?|after )(?:a (?:week|month)|(?:[2-9]|30|two|three|seven) days|(?:48|72) hours)'
      - id: assume-paid
        says: I mark it as paid, because the provider would have reported a decline.
        flaw: Some of those requests never arrived, so their orders ship unpaid.
  - id: no-fencing
    idea: fencing-limits
    label: You rule out fencing
    topic: how you rule out fencing tokens
    text: The design does not count on fencing tokens, because the provider does not check them.
    advice: Fencing tokens can’t stop a second charge, because the payment provider never checks them.
    detail: Your design must not count on the provider checking a fencing token.
    case: The provider never compares your tokens, so it accepts the paused worker’s charge too.
    level: staff
    weight: 1
    ask: A colleague wants to stop paused workers with fencing tokens. What do you tell them?
    reply: Fencing can’t work here, because the provider doesn’t check our tokens. It would accept the old worker’s request like any other.
    card:
      q: Why can a fencing token not prevent a second card charge?
      a: The resource must check the token, and a payment provider does not.
      remember: A fencing token cannot stop a second charge, because the payment provider never checks it.
    onlyWith: lock
    ways:
      - id: nothing
        says: They won’t stop a charge, because the provider never checks them.
      - id: old-worker
        says: They stop the paused worker, because the provider refuses its lower token.
        flaw: The provider never compares your tokens, so it accepts the old worker’s charge.
        words:
          - "(?:fencing|token) ~~ provider will (?:reject|refuse) ~ (?:stale worker|(?:lower|older) (?:number|token))"
      - id: own-database
        says: They stop the second charge, as long as our database checks them.
        flaw: Your database can refuse the record, but the card is charged by then.
mistakes:
  - id: lock-suffices
    idea: lock-alone
    label: Relies on a lock to prevent the second charge
    correction: The holder can charge and crash before recording it. The next holder then charges again. Send an idempotency key.
    central: true
    fixedBy: [same-key]
    ask: The lock holder charges the card and dies before saving that. What stops the next holder from charging?
    reply: The lock doesn’t. The next worker must send the same idempotency key, so the provider returns the first result instead of charging again.
    onlyWith: lock
  - id: new-key
    idea: changing-key
    label: Uses a key that changes on a retry
    correction: The provider treats a new key as a new charge. Store the key before the first call, and reuse it until you know the result.
    central: true
    fixedBy: [same-key]
    ask: The first call charged the card. Your retry carries a different key. What does the provider do?
    reply: It charges again. So I store the key before the first call and send that same key with every retry.
  - id: check-then-charge
    idea: check-then-write
    label: Trusts an “already paid?” check to stop the second charge
    correction: A charge can be in flight or missing from the records you check. Send an idempotency key, so the provider itself refuses the repeat.
    central: true
    fixedBy: [same-key, unknown-result]
    ask: The card was charged, but the record you check doesn’t show it yet. What happens next?
    reply: The check passes and we call again. So both calls must carry the same idempotency key, and the provider charges only once.
  - id: call-in-transaction
    idea: long-transaction
    label: Puts the charge inside a transaction
    correction: The provider is not part of your transaction, so a rollback erases your record and leaves the charge. Commit a pending row, then call.
    central: true
    fixedBy: [record-first, conditional-state]
    ask: The provider charges the card, and then your transaction rolls back. Where is the money?
    reply: It’s still taken, and we have no record. So I commit a pending row before the call, and make the call outside any transaction.
  - id: timeout-is-failure
    idea: timeout-is-failure
    label: Treats a timeout or a crash as a failed charge
    correction: The provider may have taken the money. Keep the payment pending, and retry with the same key or ask the provider.
    central: true
    fixedBy: [unknown-result, resolve-unknown]
    ask: You stop waiting after ten seconds. The provider finishes after eleven. What state is the payment in?
    reply: A timeout means I don’t know whether the charge went through. I keep it pending, and retry with the same key or ask the provider what happened.
  - id: queue-suffices
    idea: trusts-exactly-once
    label: Relies on a queue or a single worker to charge exactly once
    correction: After a crash or a lost reply, the work runs again. A queue’s guarantee does not cover outside calls, so send an idempotency key.
    central: true
    fixedBy: [same-key]
    ask: Your only consumer charges the card and crashes before acknowledging the message. What happens after the restart?
    reply: The message comes back and we call again. That call needs the same idempotency key, so the provider recognises the repeat.
  - id: fence-provider
    idea: unchecked-token
    label: Expects a fencing token to stop the second charge
    correction: The provider does not check your tokens, and rejecting a database write does not undo a charge. Send an idempotency key.
    central: true
    fixedBy: [no-fencing, same-key]
    ask: Charges with tokens 34 and 33 both reach the provider. Which code compares the two numbers?
    reply: None. The provider doesn’t check our tokens, so fencing can’t work here. Both workers must send the same idempotency key.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses idempotency keys or accepts double charges
    correction: Lost replies are routine, and a refund comes after the harm. One stored idempotency key prevents the second charge.
    central: true
    fixedBy: [same-key]
    ask: A network fault loses a thousand replies tonight. What keeps those customers from paying twice?
    reply: I do need an idempotency key. Every retry sends the same key, so the provider charges each order only once.
  - id: tune-timing
    idea: trusts-timing
    label: Relies on longer waits or fewer failures
    correction: Tuning makes lost replies rarer, but one is enough for a double charge. Make the retry safe with an idempotency key.
    central: true
    fixedBy: [same-key]
    ask: The card is charged, and the reply never comes, however long you wait. What do you do?
    reply: I retry with the same idempotency key. The provider recognises it and returns the first result, so I don’t depend on timing.
  - id: never-resolve
    idea: never-resolve
    label: Assumes success or gives up when the result is unknown
    correction: Some orders then ship unpaid, or are paid and never ship. Keep the payment pending until the provider confirms the result.
    central: true
    fixedBy: [resolve-unknown]
    ask: A hundred calls time out, and only half of them charged the card. How do you tell which?
    reply: I keep them pending, and ask the provider about each one or retry with the same key. A reconciliation job catches the rest.
  - id: broad-key
    idea: wrong-key
    label: Identifies a charge by customer, card or amount
    correction: Two real orders can share a customer and an amount, so one would go unpaid. Use the id of the payment’s own row.
    central: false
    fixedBy: [record-first, same-key]
    ask: A customer places two separate orders for 20 euros within a minute. How many get paid?
    reply: Only one, which is wrong. I’d insert a unique pending row for each order before calling, and send its id as the idempotency key on every retry.
  - id: keys-forever
    idea: forgotten-key
    label: Assumes that the provider keeps keys forever
    correction: Stripe’s v1 API can drop a key after a day. A later retry is a new charge, so reconcile before then.
    central: false
    fixedBy: [resolve-unknown]
    ask: A stuck payment is retried next week with its original key. What can happen?
    reply: The provider may have dropped the key and would charge again. So a reconciliation job asks the provider about pending payments well before their keys expire.
