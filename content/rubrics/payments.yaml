points:
  - id: unknown-result
    label: The risk is an unknown result
    text: Identifies the main risk as a charge with an unknown result, rather than two concurrent workers.
    advice: Say that a charge can succeed without you ever hearing back.
    lesson: use-cases
    level: mid
    weight: 2
    ask: Suppose only one worker ever runs. How could a customer still be charged twice?
    reply: The provider takes the money, but the reply gets lost or the worker crashes before recording it. We don’t know whether the charge went through, so we try again.
    card:
      q: How can a single payment worker charge a card twice?
      a: The charge succeeds, the reply is lost, and the worker retries.
  - id: same-key
    label: Same idempotency key on every retry
    text: Sends the provider the same idempotency key with every retry.
    advice: Send the provider the same idempotency key with every retry.
    lesson: use-cases
    level: mid
    weight: 3
    ask: The request to charge order 42 reaches the provider twice. What stops the second charge?
    reply: Every retry carries the same idempotency key. The provider recognises it and returns the first result instead of charging again.
    card:
      q: What makes a card charge safe to retry?
      a: The same idempotency key on every retry, so the provider returns the first result.
  - id: record-first
    label: A unique row before the call
    text: Writes a unique (order, attempt) row to the primary database before calling the provider.
    advice: Commit a unique payment row before you call the provider.
    lesson: lost-replies
    level: senior
    weight: 2
    ask: A worker dies in the middle of the call. How does the next one know that a charge was started?
    reply: Before calling the provider, I commit a pending row that is unique on order and attempt. The next worker finds it on the primary and continues that attempt.
    card:
      q: What do you store before you call a payment provider?
      a: A pending row, unique on order and attempt. Its id is the idempotency key.
  - id: conditional-state
    label: Conditional updates, call outside
    text: Changes state with conditional updates, and makes no network calls inside a transaction.
    advice: Call outside any transaction, then update the row only if it’s still pending.
    lesson: alternatives
    level: senior
    weight: 1
    ask: A slow call returns after another worker has finished the payment. What do your database writes and transactions look like?
    reply: I make the call outside any transaction. Afterwards I mark the row as charged, but only if it’s still pending, so the late worker changes nothing.
    card:
      q: How do you save a payment’s result so that a late worker cannot overwrite it?
      a: Update the row only if it is still pending.
  - id: resolve-unknown
    label: Retry or ask, then reconcile
    text: After a timeout, retries with the same key or queries the provider. A reconciliation job catches the rest.
    advice: Settle unknown results with the provider, and add a reconciliation job.
    lesson: lost-replies
    level: senior
    weight: 2
    ask: A charge timed out an hour ago and you have heard nothing since. What happens to that order?
    reply: It stays pending while I retry with the same key or ask the provider what happened. A reconciliation job compares our records with theirs and settles the rest.
    card:
      q: A card charge times out. How do you find out what happened?
      a: Retry with the same key or ask the provider. A reconciliation job catches the rest.
  - id: no-fencing
    label: Fencing cannot work here
    text: Says that fencing cannot work here, because the provider does not check tokens.
    advice: Explain that the provider does not check fencing tokens.
    lesson: fencing
    level: staff
    weight: 1
    ask: A colleague wants to stop paused workers with fencing tokens. What do you tell them?
    reply: Fencing can’t work here, because the provider doesn’t check our tokens. It would accept the old worker’s request like any other.
    card:
      q: Why can a fencing token not prevent a second card charge?
      a: The resource must check the token, and a payment provider does not.
mistakes:
  - id: lock-suffices
    label: Relies on a lock to prevent the second charge
    correction: The holder can charge and crash before recording it. The next holder then charges again. Send an idempotency key.
    lesson: use-cases
    central: true
    fixedBy: [same-key]
    ask: The lock holder charges the card and dies before saving that. What stops the next holder from charging?
    reply: The lock doesn’t. The next worker must send the same idempotency key, so the provider returns the first result instead of charging again.
  - id: new-key
    label: Uses a key that changes on a retry
    correction: The provider treats a new key as a new charge. Store the key before the first call, and reuse it until you know the result.
    lesson: lost-replies
    central: true
    fixedBy: [same-key]
    ask: The first call charged the card. Your retry carries a different key. What does the provider do?
    reply: It charges again. So I store the key before the first call and send that same key with every retry.
  - id: check-then-charge
    label: Trusts an “already paid?” check to stop the second charge
    correction: A charge can be in flight or missing from the records you check. Send an idempotency key, so the provider itself refuses the repeat.
    lesson: use-cases
    central: true
    fixedBy: [same-key, unknown-result]
    ask: The card was charged, but the record you check doesn’t show it yet. What happens next?
    reply: The check passes and we call again. So both calls must carry the same idempotency key, and the provider charges only once.
  - id: call-in-transaction
    label: Puts the charge inside a transaction
    correction: The provider is not part of your transaction, so a rollback erases your record and leaves the charge. Commit a pending row, then call.
    lesson: alternatives
    central: true
    fixedBy: [record-first, conditional-state]
    ask: The provider charges the card, and then your transaction rolls back. Where is the money?
    reply: It’s still taken, and we have no record. So I commit a pending row before the call, and make the call outside any transaction.
  - id: timeout-is-failure
    label: Treats a timeout or a crash as a failed charge
    correction: The provider may have taken the money. Keep the payment pending, and retry with the same key or ask the provider.
    lesson: lost-replies
    central: true
    fixedBy: [unknown-result, resolve-unknown]
    ask: You stop waiting after ten seconds. The provider finishes after eleven. What state is the payment in?
    reply: A timeout means I don’t know whether the charge went through. I keep it pending, and retry with the same key or ask the provider what happened.
  - id: queue-suffices
    label: Relies on a queue or a single worker to charge exactly once
    correction: After a crash or a lost reply, the work runs again. A queue’s guarantee does not cover outside calls, so send an idempotency key.
    lesson: lost-replies
    central: true
    fixedBy: [same-key]
    ask: Your only consumer charges the card and crashes before acknowledging the message. What happens after the restart?
    reply: The message comes back and we call again. That call needs the same idempotency key, so the provider recognises the repeat.
  - id: fence-provider
    label: Expects a fencing token to stop the second charge
    correction: The provider does not check your tokens, and rejecting a database write does not undo a charge. Send an idempotency key.
    lesson: fencing
    central: true
    fixedBy: [no-fencing, same-key]
    ask: Charges with tokens 34 and 33 both reach the provider. Which code compares the two numbers?
    reply: None. The provider doesn’t check our tokens, so fencing can’t work here. Both workers must send the same idempotency key.
  - id: no-safeguard
    label: Dismisses idempotency keys or accepts double charges
    correction: Lost replies are routine, and a refund comes after the harm. One stored idempotency key prevents the second charge.
    lesson: use-cases
    central: true
    fixedBy: [same-key]
    ask: A network fault loses a thousand replies tonight. What keeps those customers from paying twice?
    reply: I do need an idempotency key. Every retry sends the same key, so the provider charges each order only once.
  - id: tune-timing
    label: Relies on longer waits or fewer failures
    correction: Tuning makes lost replies rarer, but one is enough for a double charge. Make the retry safe with an idempotency key.
    lesson: lost-replies
    central: true
    fixedBy: [same-key]
    ask: The card is charged, and the reply never comes, however long you wait. What do you do?
    reply: I retry with the same idempotency key. The provider recognises it and returns the first result, so I don’t depend on timing.
  - id: never-resolve
    label: Assumes success or gives up when the result is unknown
    correction: Some orders then ship unpaid, or are paid and never ship. Keep the payment pending until the provider confirms the result.
    lesson: lost-replies
    central: true
    fixedBy: [resolve-unknown]
    ask: A hundred calls time out, and only half of them charged the card. How do you tell which?
    reply: I keep them pending, and ask the provider about each one or retry with the same key. A reconciliation job catches the rest.
  - id: broad-key
    label: Identifies a charge by customer, card or amount
    correction: Two real orders can share a customer and an amount, so one would go unpaid. Use the id of the payment’s own row.
    lesson: alternatives
    central: false
    fixedBy: [record-first, same-key]
    ask: A customer places two separate orders for 20 euros within a minute. How many get paid?
    reply: Only one, which is wrong. I’d insert a unique row per order and attempt before calling, and send its id as the idempotency key on every retry.
  - id: keys-forever
    label: Assumes that the provider keeps keys forever
    correction: Stripe’s v1 API can drop a key after a day. A later retry is a new charge, so reconcile before then.
    lesson: lost-replies
    central: false
    fixedBy: [resolve-unknown]
    ask: A stuck payment is retried next week with its original key. What can happen?
    reply: The provider may have dropped the key and would charge again. So a reconciliation job asks the provider about pending payments well before their keys expire.
