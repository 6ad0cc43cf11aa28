trap:
  point: unknown-step
  ask: What if you ask shipping to send the parcel, and hear nothing for thirty seconds?
  reply: The parcel may have left, so I don’t refund yet. I keep the order pending, and retry with the same key or ask shipping for the status. I compensate only after a definite refusal.
deciding: [survive-crash, undo, repeat-safe, unknown-step]
whyNot:
  ask: Why not two-phase commit across the three services?
  reply: These APIs can’t prepare and await my decision, and a crashed coordinator would block them all. No rollback recalls a parcel.
points:
  - id: undo
    idea: compensation
    label: A refused order leaves nothing behind
    topic: how you undo a refused order
    text: When one service refuses, the customer keeps their money and the stock becomes free again.
    advice: If a service refuses, I compensate every earlier step, giving back exactly what this order took.
    detail: Undo every finished step, and add back only this order’s quantity.
    case: The customer pays for nothing, or the stock stays reserved. Restoring an old count erases other orders’ changes.
    level: mid
    weight: 3
    ask: Two services succeed, and the third refuses the order. What happens next?
    reply: I compensate the earlier steps in reverse order. I refund any charge, release the reserved stock and mark the order as cancelled.
    card:
      q: Stock is reserved and the card is charged, but shipping refuses the order. What do you do?
      a: Compensate in reverse order. Refund the charge, then release the stock.
      remember: When a service refuses an order, its saga refunds any charge and releases the stock that it reserved.
    ways:
      - id: compensate
        says: I refund any charge, and release the stock that this order reserved.
        words:
          - '(?:compensat|undo|revers)\w* ~ (?:reverse|backwards?|earlier|previous|completed|finished|prior)'
          - '(?:each|every) (?:step|service|action) ~ (?:compensat\w+|undo)|services (?:\S+ )?(?:undo|compensate)'
      - id: cancel-holds
        says: Stock and money are only on hold so far, so I cancel both.
        words:
          - '(?:holds|reservations|both) (?:\S+ ){0,2}(?:expire|lapse|cancelled|canceled|released)'
        also: ['authori[sz]\w+|tcc|confirm\w*|captur\w+']
      - id: old-count
        says: I refund any charge, and restore the stock count from before this order.
        flaw: Other orders have changed the count since, and writing the old one back erases them.
        words:
          - '(?:writ\w+ back|restor\w+|reset\w*|sets?) ~ (?:old|previous|original|earlier|saved) (?:stock )?(?:count|value|quantity|level|number)'
          - '(?:writ\w+ back|restor\w+|reset\w*) ~ (?:count|value|quantity|level|number) ~ (?:read|saw|before|start|snapshot)'
      - id: last-only
        says: I compensate only the latest step, for example by refunding the charge.
        flaw: The card is refunded, but the stock stays reserved for an order that no longer exists.
        words:
          - "(?:only|just) (?:undo|compensate|reverse)s? the (?:last|previous|latest) (?:step|one)"
          - "(?:undo|compensate|reverse)s? (?:only|just) the (?:last|previous|latest) (?:step|one)"
      - id: roll-back
        says: I roll back the one transaction that covers all three services.
        flaw: Each service has already committed to its own database, and your rollback does not reach it.
  - id: survive-crash
    idea: saved-progress
    label: A crash strands no order
    topic: how an order continues after a crash
    text: After a crash between two steps, every order is still finished or undone.
    advice: I store each step durably until it’s done, so another worker can resume after a crash.
    detail: Another process must find the remaining work on disk, whenever the server dies.
    case: The card is charged, and the server dies. Nothing tells shipping, so the customer pays and gets nothing.
    level: mid
    weight: 3
    ask: The server dies right after charging the card. How does the order ever finish?
    reply: The order’s progress is saved in a database row before each call. Another worker finds the unfinished order and resumes from that step.
    card:
      q: A server dies between two steps of a saga. What lets the order finish?
      a: Saved progress, such as a state row or an outbox event, from which another process continues.
      remember: A saga stores its progress from the start, so that another worker can resume it after a crash.
    groups:
      A workflow, or the customer’s retry: [state-row, in-memory, client-retry]
      Events or messages between the services: [outbox, publish-after, early-ack]
    ways:
      - id: state-row
        says: Another worker resumes the workflow, whose progress is persisted from the start.
        words:
          - '(?:jobs?|tasks?) (?:row|table)|(?:mark|sav|writ|record)\w* (?:the )?order ~ in (?:our|the|a) (?:database|table)'
        also:
          [
            'resum\w+|recover\w*|continu\w+|carr(?:y|ies) on|picks? (?:\S+ ){0,2}up|sweep\w*|poll\w*|takeover|restart\w*|finish(?:es)?|re ?drive\w*|cron|reaper|scheduler|run again|retried|another (?:worker|instance|server)',
          ]
      - id: outbox
        says: Each service commits an outbox event in the same transaction as its step.
        advice: Each service writes its event to an outbox, in the same transaction as its step.
        words: ['outbox|change data capture|cdc|debezium|event sourc\w+']
        also:
          [
            '(?:same|one|single|local) (?:\S+ )?(?:transaction|commit)|transactional\w*|atomic\w*|together|cdc|debezium|change data capture|event sourc\w+',
          ]
      - id: engine
        says: A workflow engine resumes it from the history that it has stored.
        isUnlisted: true
        words:
          [
            "temporal|cadence|step functions?|camunda|zeebe|restate|conductor|durable (?:functions?|execution|workflows?)|workflow engine",
          ]
      - id: in-memory
        says: The orchestrator’s error handler compensates the finished steps, which it tracks in memory.
        flaw: A server that dies runs no handler, and its list of steps dies with it.
        words:
          [
            '(?:steps|progress|state|compensations) (?:\S+ ){0,3}in (?:memory|a (?:local )?variable)',
            "in memory (?:list|stack|state|map)",
          ]
        unless: ['persist\w*|durabl\w+|outbox|temporal']
      - id: publish-after
        says: Each service commits and acknowledges its step, then publishes the next event.
        flaw: A crash between the commit and the publish loses the event, and the order stops there.
        advice: Each service writes its event to an outbox, in the same transaction as its step.
        words:
          [
            'commit\w* ~ (?:then|afterwards) (?:\S+ )?(?:publish|emit)\w*',
            '(?:publish|emit)\w* ~ after (?:\S+ ){0,2}commit\w*',
          ]
        unless: ['outbox|cdc|debezium|change data capture|relay|sweep\w*|acks?|acknowledg\w+|offsets?']
      - id: client-retry
        says: It continues where it stopped, if the customer retries the checkout.
        flaw: A customer who closes the page never retries. The card stays charged, and nothing ships.
      - id: early-ack
        says: Each step is a durable queue message, which a worker acknowledges and then runs.
        flaw: The worker acknowledges the message and dies. The queue never delivers it again, so the order stops there.
        advice: A worker acknowledges a message only after it has run the step and queued the next.
  - id: repeat-safe
    idea: idempotency-key
    label: A repeated step counts once
    topic: how you make a repeated step count once
    text: A step or a compensation that arrives twice takes effect once.
    advice: Each step has its own fixed idempotency key, which the service commits together with its change.
    detail: The key must survive retries, differ for the refund, and commit with the step.
    case: After a restart, a repeated charge looks new and is made again. Or the refund looks like a repeat, and is dropped.
    level: mid
    weight: 3
    ask: After a restart, the payment service is told again to charge order 42. What stops a second charge?
    reply: Both requests carry the same idempotency key, made of the order id and the step. The service recognises it and returns the first result.
    card:
      q: A saga may repeat any call. What is the idempotency key of a step made of?
      a: The order id and the step’s name, such as `order-42:charge`.
      remember: A saga step’s idempotency key is the order id plus the step, and it commits with that step.
    groups:
      An idempotency key, or a message id: [step-key, inbox, fresh-key, one-key, saved-apart]
      The platform, or a lock: [broker, fencing-token]
    ways:
      - id: step-key
        says: The idempotency key is order id plus step, committed with the step.
        design: { check: idempotency-key }
        words:
          - 'order (?:\S+ ){0,2}(?:reserve|charge|pay\w*) ~ key'
          - '(?:key\w*|idempotency) ~ (?:order|saga|workflow) ?(?:id)? (?:\S+ ){0,3}(?:step|operation|action|activity)'
      - id: inbox
        says: The service commits the message id in the same transaction as its change.
        advice: The service commits each message’s id together with its change, so it can skip a repeat.
        design: { check: idempotency-key }
        words:
          - '(?:unique|inbox|dedup\w*|de dup\w*|processed) ~ (?:event|message|command|order) ?ids?'
      - id: fresh-key
        says: Each attempt has its own unique idempotency key, committed with the step.
        flaw: The repeat has another key, so the service takes it for a new request.
        design: { check: none }
        words:
          - '(?:each|every) (?:attempt|retry|try) (?:gets|has|uses|sends|carries) (?:a |its )?(?:new|fresh|own|random) (?:\S+ )?(?:key|uuid)'
          - 'key ~~ (?:and|plus|\+) (?:the |a )?(?:current )?(?:timestamp|(?:attempt|retry) (?:count\w*|number))'
      - id: broker
        says: I leave that to a platform like Kafka, which runs steps exactly once.
        flaw: A service that crashes after its step and before the acknowledgement gets the message again.
        advice: The service commits each message’s id together with its change, so it can skip a repeat.
        design: { check: none }
        words:
          [
            '(?:kafka|broker|queue|sqs|rabbitmq|temporal) (?:\S+ )?(?:delivers|guarantees|gives|ensures|runs) (?:\S+ ){0,3}exactly once',
          ]
        unless: ["idempotency|inbox|unique"]
      - id: fencing-token
        says: Each request carries my lock’s fencing token, so stale ones are rejected.
        flaw: The payment service checks no fencing token. The repeat has the newest token anyway, so the card is charged again.
      - id: one-key
        says: The charge and its refund share one idempotency key, the order id.
        flaw: The refund looks like a repeat of the charge, so it is never made.
        words:
          [
            "(?:refund|compensation)s? (?:re)?uses? the (?:same (?:idempotency )?key as the|charge is (?:idempotency )?key)",
          ]
      - id: saved-apart
        says: The service remembers seen ids outside the step’s transaction, say in Redis.
        flaw: A crash can keep the step and lose its id, or the reverse. The step then runs twice, or never.
        advice: The service commits each message’s id together with its change, so it can skip a repeat.
  - id: unknown-step
    idea: unknown-result
    label: A timeout counts as unknown
    topic: how you handle a step that times out
    text: A step that times out may have happened, and the order ends right either way.
    advice: After a timeout, I keep the order pending, and undo nothing until the answer is final.
    detail: Undo nothing while the silent call can still succeed.
    case: If shipping is silent, you may refund, and the parcel leaves anyway. Or a silent charge succeeds for an order that you dropped.
    level: senior
    weight: 2
    ask: You ask the payment service to charge, and hear nothing for thirty seconds. What do you do?
    reply: A timeout doesn’t tell me whether the card was charged. I retry with the same key, or ask for the status, before I go on or undo anything.
    card:
      q: A saga’s charge times out. Why can’t you just release the stock and close the order?
      a: The charge may have succeeded. The customer would then pay and get nothing.
      remember: When a saga step times out, keep trying for a definite answer, and undo nothing meanwhile.
    needs:
      [
        'timeouts?|timing out|unknown|unclear|slow|silen\w+|(?:no|lost|missing) (?:reply|answer|response)|(?:reply|answer|response) is lost|not (?:hear|answer|respond|reply)|nothing comes back|redeliver\w*',
      ]
    groups:
      I retry, or ask the service: [find-out, as-refusal, not-found]
      I cancel the charge, or go on: [cancel-by-id, as-success, blind-cancel]
    ways:
      - id: find-out
        says: I keep trying for a definite answer, and undo nothing meanwhile.
        words:
          - '(?:timeouts?|nothing comes back|no (?:reply|answer|response)) ~ (?:retr(?:y|ies|ied)|re ?sends?|repeat\w*|(?:run|send|sent|try) (?:\S+ )?again)'
          - '(?:stays?|remains?) pending ~ (?:redeliver\w*|until)|(?:unacked|unacknowledged) ~ (?:redeliver\w*|again)'
      - id: cancel-by-id
        says: I send a cancellation that blocks any late charge, and await its confirmation.
        advice: After a timeout, I send a cancellation that blocks any late charge, and wait for confirmation.
        words:
          [
            'timeouts? ~~ (?:cancel|void|compensat)\w* ~~ (?:tombstone|(?:late|delayed) ~ (?:refused|rejected|ignored)|(?:refus|reject)\w* ~ (?:late|delayed))',
          ]
      - id: as-refusal
        says: Once my retries run out, I count the step as failed and compensate.
        flaw: The silent step can still succeed. The customer then pays for a cancelled order, or gets both the parcel and a refund.
        words:
          - '(?<=(?:timeouts?|no (?:reply|answer|response)) ~ )(?:treat|count|consider|assum|mark)\w* (?:\S+ ){0,3}(?:failed|failure|declined|refused|refusal)'
          - '(?:treat|count)s? (?:a |the |any )?timeouts? (?:as|like) (?:a )?(?:fail\w+|declin\w+|refus\w+)'
          - "(?<=(?:timeouts?|no (?:reply|answer|response)|not (?:answer|respond|reply)) ~ )(?:give up|fail the order|abort)"
        unless:
          [
            'after (?:\S+ ){1,2}(?:retries|tries|attempts)|tombstone|(?:refund|void|cancel|compensat)\w* ~ (?:in case|anyway|too|as well|itself|including)',
          ]
      - id: as-success
        says: I go on to the next step, since a refusal would have arrived.
        flaw: The charge may have been declined or lost, and then you ship for free.
        words:
          [
            '(?<=(?:timeouts?|no (?:reply|answer|response)) ~ )(?:treat|count|consider|assum)\w* (?:\S+ ){0,3}(?:succe\w+|paid|worked|went through)',
          ]
      - id: blind-cancel
        says: I send a cancellation for the charge, and compensate the rest right away.
        flaw: The cancellation can fail, or arrive before the slow request. The step then takes effect for an order that you have already undone.
        advice: After a timeout, I send a cancellation that blocks any late charge, and wait for confirmation.
      - id: not-found
        says: I ask the service, and compensate if it has no record of the charge.
        flaw: The slow request can arrive after your look-up. The customer then pays for an order that you cancelled.
        advice: If the service has no record, I have it block any late charge before I compensate.
  - id: ship-last
    idea: irreversible-last
    label: No parcel leaves for a failed order
    topic: how you order the three steps
    text: The step that cannot be undone starts only when no other step can still refuse.
    advice: I can’t recall a parcel, so I ship only after payment and stock are both final.
    detail: Before shipping, stock and payment must be certain, with no hold that can expire.
    case: The parcel leaves, and then the card is declined or the reservation is gone. Nothing brings the parcel back.
    level: senior
    weight: 2
    ask: Some cards get declined, and some payments are slow. When do you ship?
    reply: Stock, then payment, and shipping last. I can undo a reservation or a charge, but I can’t call a parcel back.
    card:
      q: An order reserves stock, charges a card and sends a parcel. Why does the parcel go last?
      a: It cannot be undone, so every step that can still refuse must come before it.
      remember: Shipping cannot be undone, so a saga ships last, after payment and stock are both certain.
    ways:
      - id: last
        says: I ship last, after payment and stock are both confirmed for good.
        words:
          - '(?:courier|carrier|fulfil\w*|label) (?:\S+ ){0,3}(?:last|the end)'
          - '(?:not|never) (?:\S+ ){0,3}(?:ship\w*|dispatch\w*|carrier|courier) ~ (?:until|before) ~ (?:pay\w*|paid|money|charg\w+|captur\w+)'
          - '(?:last|lastly|finally|only then) (?:\S+ ){0,3}(?:ship\w*|dispatch\w*)'
          - '(?:pay\w*|paid|charg\w+|captur\w+) (?:\S+ ){0,3}(?:then|->|triggers) (?:\S+ ){0,2}ship\w*'
      - id: parallel
        says: I ship and charge in parallel, and refund the order if one refuses.
        flaw: The parcel can leave before the card is declined, and no compensation brings it back.
        words:
          [
            '(?:ship\w*|all three(?: \S+)?) (?:in parallel|concurrently|simultaneously)',
            'in parallel (?:\S+ ){0,4}and ship\w*',
          ]
        unless: ['ship\w* (?:\S+ ){0,3}last|tcc|confirm\w*|only (?:then|after|when)']
      - id: before-payment
        says: I ship once the stock is confirmed, and take the payment last.
        flaw: If the card is then declined, the parcel is gone and unpaid.
        words:
          [
            '(?:ship|ships|shipping|dispatch\w*) (?:\S+ ){0,3}(?:then|->|before) (?:i |we )?(?:take |the )?(?:charg\w+|pay|payment)',
            '(?:charg\w+|payment) (?:the card |comes |goes |is )?last',
            'first (?:\S+ ){0,2}(?:ship|ships|dispatch\w*) ~~ then (?:\S+ )?(?:charg\w+|pay|payment)',
          ]
        unless: ['authori[sz]\w+|slot|label|quote']
      - id: lapsing-hold
        says: Payment alone triggers shipping, and the stock’s hold expires on its own timer.
        flaw: A slow payment outlasts the hold, and another order takes the stock. You have charged for an item that you cannot ship.
  - id: stuck-undo
    idea: stuck-compensation
    label: A failing refund is not forgotten
    topic: how you handle a refund that keeps failing
    text: A compensation that keeps failing stays visible until a retry or a person finishes it.
    advice: If a refund keeps failing, I keep the order open, retry with backoff, and alert a person.
    detail: The refund must stay on record as owed, and a person must be told.
    case: The retries end and the order looks cancelled, but the customer never gets the money back.
    level: staff
    weight: 1
    ask: You are cancelling an order, and its refund has failed for an hour. What now?
    reply: I keep the order marked as cancelling and retry the refund with growing delays. After a limit, I alert a person to finish it by hand.
    card:
      q: A cancelled order’s refund keeps failing. When may you mark the order as cancelled?
      a: Only when the refund is confirmed. Until then, retry and alert a person.
      remember: If a refund keeps failing, leave the order open, retry with backoff, and alert a person.
    ways:
      - id: escalate
        says: I leave the order open, retry with backoff, and alert a person.
        words:
          [
            '(?:refund|compensation|undo)\w* ~ (?:fail\w*|stuck) ~~ (?:alert\w*|pages?|dlq|dead letter|operator|human|manual\w*|by hand)',
          ]
      - id: log-it
        says: I log the failed refund with its order id, and close the order.
        flaw: The order looks finished, so the customer never gets the money back.
        words: ['(?<=(?:refund|compensation)s? ~ fails? ~ )(?:just|only) log\w*']
      - id: drop-it
        says: I retry with backoff up to a limit, then drop it to keep the queue moving.
        flaw: A longer outage then loses the refund, and no record shows that it is owed.
mistakes:
  - id: lock-suffices
    idea: lock-alone
    label: Relies on a lock to make the three steps all or nothing
    correction: A lock keeps other workers out, but it neither records nor undoes a step. Save the progress, and compensate after a refusal.
    central: true
    onlyWith: lock
    fixedBy: [undo, survive-crash]
    ask: Your worker holds the lock, charges the card and dies. The lock expires. Who refunds the customer?
    reply: The lock can’t. I’d save the order’s progress in a row, so another worker resumes it, and compensates the earlier steps if shipping refuses.
  - id: shared-transaction
    idea: shared-transaction
    label: Expects one transaction to cover all three services
    correction: Each service commits by itself, and these APIs cannot prepare and wait. Undo finished steps with new transactions.
    central: true
    fixedBy: [undo]
    ask: The payment service has answered “charged”, and then you roll back. What does its database hold?
    reply: The charge, because it committed there. I have to compensate the earlier steps, so I refund the charge and release the stock.
  - id: new-key
    idea: changing-key
    label: Repeats a step with a new key
    correction: The service takes a new key for a new request, and charges again. Make the key from the order id and the step.
    central: true
    fixedBy: [repeat-safe]
    ask: A second worker repeats the charge of a worker that died. Which key does it send?
    reply: The same idempotency key as the first worker, because it is made of the order id and the step.
