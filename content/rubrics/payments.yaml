points:
  - id: unknown-result
    idea: unknown-result
    label: The risk is an unknown result
    text: Identifies the main risk as a charge with an unknown result, rather than two concurrent workers.
    advice: Say that a charge can succeed without you ever hearing back.
    lesson: use-cases
    level: mid
    weight: 2
    ask: Suppose only one worker ever runs. How could a customer still be charged twice?
    reply: The provider takes the money, but the reply gets lost or the worker crashes before recording it. We don’t know whether the charge went through, so we try again.
    right: The charge succeeds, the reply is lost, and the worker retries.
    wrong:
      - They couldn’t be. A double charge needs two concurrent workers.
      - TCP resends a lost packet, and the provider sees two requests.
    card:
      q: How can a single payment worker charge a card twice?
      a: The charge succeeds, the reply is lost, and the worker retries.
  - id: same-key
    idea: idempotency-key
    label: Same idempotency key on every retry
    text: Sends the provider the same idempotency key with every retry.
    advice: Send the provider the same idempotency key with every retry.
    lesson: use-cases
    level: mid
    weight: 3
    ask: The request to charge order 42 reaches the provider twice. What stops the second charge?
    reply: Every retry carries the same idempotency key. The provider recognises it and returns the first result instead of charging again.
    right: Both carry the same idempotency key, so the provider returns the first result.
    wrong:
      - Each carries its own idempotency key, so the provider spots the repeat.
      - The worker holds the order’s lock, so the provider refuses the repeat.
    card:
      q: What makes a card charge safe to retry?
      a: The same idempotency key on every retry, so the provider returns the first result.
  - id: record-first
    idea: record-first
    label: A unique row before the call
    text: Commits a payment row before calling the provider, with at most one pending or charged row per order.
    advice: Commit a unique payment row before you call the provider.
    lesson: lost-replies
    level: senior
    weight: 2
    ask: A worker dies in the middle of the call. How does the next one know that a charge was started?
    reply: Before calling the provider, I commit a pending row. A unique index allows one pending or charged row per order, so the next worker finds it on the primary and continues that attempt.
    right: It finds the pending row that was committed before the call.
    wrong:
      - It finds the pending row in the dead worker’s uncommitted transaction.
      - It finds the row that is written when the provider replies.
    card:
      q: What do you store before you call a payment provider?
      a: A pending row, whose id is the idempotency key. Allow one pending or charged row per order.
  - id: conditional-state
    idea: conditional-write
    label: Conditional updates, call outside
    text: Changes state with conditional updates, and makes no network calls inside a transaction.
    advice: Call outside any transaction, then update the row only if it’s still pending.
    lesson: alternatives
    level: senior
    weight: 1
    ask: A slow call returns after another worker has finished the payment. What do your database writes and transactions look like?
    reply: I make the call outside any transaction. Afterwards I mark the row as charged, but only if it’s still pending, so the late worker changes nothing.
    right: I call outside any transaction, then update the row only if it’s still pending.
    wrong:
      - I call inside a transaction, so a rollback undoes the late charge.
      - I call outside any transaction, then overwrite the row with the latest reply.
    card:
      q: How do you save a payment’s result so that a late worker cannot overwrite it?
      a: Update the row only if it is still pending.
  - id: resolve-unknown
    idea: reconciliation
    label: Retry or ask, then reconcile
    text: After a timeout, retries with the same key or queries the provider. A reconciliation job catches the rest.
    advice: Settle unknown results with the provider, and add a reconciliation job.
    lesson: lost-replies
    level: senior
    weight: 2
    ask: A charge timed out an hour ago and you have heard nothing since. What happens to that order?
    reply: It stays pending while I retry with the same key or ask the provider what happened. A reconciliation job compares our records with theirs and settles the rest.
    right: It stays pending until the provider tells us what happened.
    wrong:
      - It is marked failed, and a new attempt gets a new key.
      - It is marked paid. The provider would have reported a failure.
    card:
      q: A card charge times out. How do you find out what happened?
      a: Retry with the same key or ask the provider. A reconciliation job catches the rest.
  - id: no-fencing
    idea: fencing-limits
    label: Fencing cannot work here
    text: Says that fencing cannot work here, because the provider does not check tokens.
    advice: Explain that the provider does not check fencing tokens.
    lesson: fencing
    level: staff
    weight: 1
    ask: A colleague wants to stop paused workers with fencing tokens. What do you tell them?
    reply: Fencing can’t work here, because the provider doesn’t check our tokens. It would accept the old worker’s request like any other.
    right: That won’t work here, because the provider does not check our tokens.
    wrong:
      - That works, provided that the tokens rise with each new lock holder.
      - That won’t work unless the tokens come from ZooKeeper or etcd.
    card:
      q: Why can a fencing token not prevent a second card charge?
      a: The resource must check the token, and a payment provider does not.
mistakes:
  - id: lock-suffices
    idea: lock-alone
    label: Relies on a lock to prevent the second charge
    correction: The holder can charge and crash before recording it. The next holder then charges again. Send an idempotency key.
    lesson: use-cases
    central: true
    fixedBy: [same-key]
    ask: The lock holder charges the card and dies before saving that. What stops the next holder from charging?
    reply: The lock doesn’t. The next worker must send the same idempotency key, so the provider returns the first result instead of charging again.
    right: Nothing stops the call. Reusing the idempotency key prevents a second charge.
    wrong:
      - The lock does. Only one worker can charge at a time.
      - The lock does, if its TTL is longer than the provider’s timeout.
  - id: new-key
    idea: changing-key
    label: Uses a key that changes on a retry
    correction: The provider treats a new key as a new charge. Store the key before the first call, and reuse it until you know the result.
    lesson: lost-replies
    central: true
    fixedBy: [same-key]
    ask: The first call charged the card. Your retry carries a different key. What does the provider do?
    reply: It charges again. So I store the key before the first call and send that same key with every retry.
    right: It charges again, because a new key means a new payment.
    wrong:
      - It returns the first result. The card and the amount are the same.
      - It rejects the retry, because its key differs from the first.
  - id: check-then-charge
    idea: check-then-write
    label: Trusts an “already paid?” check to stop the second charge
    correction: A charge can be in flight or missing from the records you check. Send an idempotency key, so the provider itself refuses the repeat.
    lesson: use-cases
    central: true
    fixedBy: [same-key, unknown-result]
    ask: The card was charged, but the record you check doesn’t show it yet. What happens next?
    reply: The check passes and we call again. So both calls must carry the same idempotency key, and the provider charges only once.
    right: We call again, and only the same idempotency key prevents a second charge.
    wrong:
      - We skip the call. The “already paid?” check catches it.
      - We call again, unless the check runs under a distributed lock.
  - id: call-in-transaction
    idea: long-transaction
    label: Puts the charge inside a transaction
    correction: The provider is not part of your transaction, so a rollback erases your record and leaves the charge. Commit a pending row, then call.
    lesson: alternatives
    central: true
    fixedBy: [record-first, conditional-state]
    ask: The provider charges the card, and then your transaction rolls back. Where is the money?
    reply: It’s still taken, and we have no record. So I commit a pending row before the call, and make the call outside any transaction.
    right: Still taken. Our rollback erased only our own record.
    wrong:
      - Back on the card, because the rollback covers the charge.
      - Never taken, because the provider waits for our commit.
  - id: timeout-is-failure
    idea: timeout-is-failure
    label: Treats a timeout or a crash as a failed charge
    correction: The provider may have taken the money. Keep the payment pending, and retry with the same key or ask the provider.
    lesson: lost-replies
    central: true
    fixedBy: [unknown-result, resolve-unknown]
    ask: You stop waiting after ten seconds. The provider finishes after eleven. What state is the payment in?
    reply: A timeout means I don’t know whether the charge went through. I keep it pending, and retry with the same key or ask the provider what happened.
    right: Unknown to us. Keep it pending and ask the provider.
    wrong:
      - Failed, because our timeout cancelled the call. Start a new attempt.
      - Failed. The provider refunds a charge when its reply isn’t delivered.
  - id: queue-suffices
    idea: trusts-exactly-once
    label: Relies on a queue or a single worker to charge exactly once
    correction: After a crash or a lost reply, the work runs again. A queue’s guarantee does not cover outside calls, so send an idempotency key.
    lesson: lost-replies
    central: true
    fixedBy: [same-key]
    ask: Your only consumer charges the card and crashes before acknowledging the message. What happens after the restart?
    reply: The message comes back and we call again. That call needs the same idempotency key, so the provider recognises the repeat.
    right: The message returns, so the repeated call needs the same idempotency key.
    wrong:
      - The message is skipped. The queue delivers it exactly once.
      - The message returns, but with one consumer there can be no second charge.
  - id: fence-provider
    idea: unchecked-token
    label: Expects a fencing token to stop the second charge
    correction: The provider does not check your tokens, and rejecting a database write does not undo a charge. Send an idempotency key.
    lesson: fencing
    central: true
    fixedBy: [no-fencing, same-key]
    ask: Charges with tokens 34 and 33 both reach the provider. Which code compares the two numbers?
    reply: None. The provider doesn’t check our tokens, so fencing can’t work here. Both workers must send the same idempotency key.
    right: None does. Both calls need the same idempotency key instead.
    wrong:
      - The provider’s, which refuses 33 because it has seen 34.
      - The lock service’s, which cancels the charge with the older token.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses idempotency keys or accepts double charges
    correction: Lost replies are routine, and a refund comes after the harm. One stored idempotency key prevents the second charge.
    lesson: use-cases
    central: true
    fixedBy: [same-key]
    ask: A network fault loses a thousand replies tonight. What keeps those customers from paying twice?
    reply: I do need an idempotency key. Every retry sends the same key, so the provider charges each order only once.
    right: Each retry reuses its payment’s idempotency key, so the provider doesn’t charge again.
    wrong:
      - The provider never completes a charge whose reply was lost.
      - Each retry first checks whether our database shows the order as paid.
  - id: tune-timing
    idea: trusts-timing
    label: Relies on longer waits or fewer failures
    correction: Tuning makes lost replies rarer, but one is enough for a double charge. Make the retry safe with an idempotency key.
    lesson: lost-replies
    central: true
    fixedBy: [same-key]
    ask: The card is charged, and the reply never comes, however long you wait. What do you do?
    reply: I retry with the same idempotency key. The provider recognises it and returns the first result, so I don’t depend on timing.
    right: Retry with the same idempotency key to get the first result.
    wrong:
      - Raise the timeout, and treat silence after that as a failure.
      - Retry with a new idempotency key, after a long enough backoff.
  - id: never-resolve
    idea: never-resolve
    label: Assumes success or gives up when the result is unknown
    correction: Some orders then ship unpaid, or are paid and never ship. Keep the payment pending until the provider confirms the result.
    lesson: lost-replies
    central: true
    fixedBy: [resolve-unknown]
    ask: A hundred calls time out, and only half of them charged the card. How do you tell which?
    reply: I keep them pending, and ask the provider about each one or retry with the same key. A reconciliation job catches the rest.
    right: Ask the provider about each one, or retry with the same keys.
    wrong:
      - Treat them all as paid, because a declined card never times out.
      - Check our own payments table, which records every completed charge.
  - id: broad-key
    idea: wrong-key
    label: Identifies a charge by customer, card or amount
    correction: Two real orders can share a customer and an amount, so one would go unpaid. Use the id of the payment’s own row.
    lesson: alternatives
    central: false
    fixedBy: [record-first, same-key]
    ask: A customer places two separate orders for 20 euros within a minute. How many get paid?
    reply: Only one, which is wrong. I’d insert a unique pending row for each order before calling, and send its id as the idempotency key on every retry.
    right: Both, if the key identifies the order and its payment attempt.
    wrong:
      - Both, if the key is a hash of customer and amount.
      - One, and that is correct, because equal charges are duplicates.
  - id: keys-forever
    idea: forgotten-key
    label: Assumes that the provider keeps keys forever
    correction: Stripe’s v1 API can drop a key after a day. A later retry is a new charge, so reconcile before then.
    lesson: lost-replies
    central: false
    fixedBy: [resolve-unknown]
    ask: A stuck payment is retried next week with its original key. What can happen?
    reply: The provider may have dropped the key and would charge again. So a reconciliation job asks the provider about pending payments well before their keys expire.
    right: The provider may have dropped the key, and then it charges the card again.
    wrong:
      - The provider returns the first result. It keeps keys forever.
      - The key may be gone, but the provider then matches on card and amount.
