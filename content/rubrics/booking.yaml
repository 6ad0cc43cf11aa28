points:
  - id: no-lock-first
    label: The database decides
    text: Starts by asking whether the database can refuse the second buyer without a lock.
    advice: Start by saying that the database can refuse the second buyer itself.
    lesson: need-a-lock
    level: mid
    weight: 2
    ask: Which part of your system decides who gets the seat, and what new infrastructure does that need?
    reply: The database decides. Both servers write to the same primary, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system.
    card:
      q: Two servers sell seats from one database. What do you ask before you add a lock?
      a: Can the database refuse the second buyer by itself?
  - id: conditional-update
    label: One conditional update
    text: Uses one conditional `UPDATE` and checks how many rows changed.
    advice: Take the seat with one update that checks it is free.
    lesson: seat-14a
    level: mid
    weight: 3
    ask: Both servers see 14A as free. What stops the second one?
    reply: I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken.
    card:
      q: Two requests both read seat 14A as free. How do you write so that only one gets it?
      a: Update the seat only where it is still free. The request that changes one row wins.
  - id: unique-constraint
    label: A unique key as a safety net
    text: Adds a unique constraint on (flight, seat) as a safety net.
    advice: Add a unique constraint on flight and seat to the tickets table.
    lesson: seat-14a
    level: mid
    weight: 2
    ask: Next year, an admin script issues tickets and skips your booking code. What stops a second ticket for 14A?
    reply: The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it.
    card:
      q: A script skips your booking code and inserts a second ticket for one seat. What should stop it?
      a: A unique constraint on flight and seat in the tickets table.
  - id: expiring-hold
    label: A hold that expires
    text: Stores a reservation that expires and confirms it conditionally, instead of holding a lock during checkout.
    advice: Store a hold with an expiry, and check it again when you confirm.
    lesson: seat-14a
    level: senior
    weight: 3
    ask: A customer picks a seat, walks away and tries to pay after eleven minutes. What happens to the seat?
    reply: The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again.
    card:
      q: How do you keep a seat for ten minutes of checkout without holding a lock?
      a: Store the order and an expiry in the row. Confirm only if that hold is still valid.
  - id: payment-order
    label: Authorise, confirm, capture
    text: Authorises the card, confirms the seat, then captures the payment, with an idempotency key for each step.
    advice: Authorise the card, confirm the seat, then capture. Use idempotency keys.
    lesson: seat-14a
    level: senior
    weight: 1
    ask: How do you avoid charging a customer twice, or for a seat they did not get?
    reply: I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own idempotency key, so a retry cannot charge twice.
    card:
      q: A seat hold may expire during payment. In what order do you handle the card and the seat?
      a: Authorise the card, confirm the seat, then capture. Give each payment step an idempotency key.
  - id: lock-optional
    label: An extra lock only reduces load
    text: Explains that an extra lock or queue is optional and only reduces contention.
    advice: Say that a lock or queue in front only reduces load.
    lesson: need-a-lock
    level: staff
    weight: 1
    ask: Thousands of buyers want the same flight. Would you put anything in front of the database, and what if that fails?
    reply: I might add a queue or a simple Redis lock, but only to reduce contention. If it fails, requests get slower, and we still never sell a seat twice.
    card:
      q: A conditional update already protects each seat. What does a Redis lock in front of it add?
      a: Only less contention. If the lock fails, requests slow down, but no seat is sold twice.
mistakes:
  - id: lock-alone
    label: Relies on a distributed lock alone to protect the seat
    correction: A holder can pause, lose the lock and still write, even with Redlock or ZooKeeper. Put the check in the database write.
    lesson: pauses
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: Your server takes the lock, reads “free” and freezes until another server has sold the seat. What stops its write?
    reply: The lock cannot stop it. The update must take the seat only if it is still free. Then the late write changes zero rows.
  - id: safe-ttl
    label: Says a long TTL, renewal or a last check makes the lock safe
    correction: A pause can outlast any TTL, stop the renewal, or start right after the check. Only a condition in the write stops a late holder.
    lesson: pauses
    central: true
    fixedBy: [conditional-update]
    ask: The whole process freezes just before its write, for longer than your TTL. What happens when it wakes up?
    reply: It writes without the lock. So I make the update conditional on the seat still being free, and treat zero changed rows as a lost seat.
  - id: lock-during-checkout
    label: Holds a lock while the customer pays
    correction: Open transactions use up your connections, and a Redis lock can vanish during payment. Store a hold with an expiry in the row, and commit.
    lesson: sql
    central: true
    fixedBy: [expiring-hold]
    ask: Hundreds of customers are typing card numbers, each holding a lock. What does that cost, and what if one lock is lost?
    reply: Row locks would use up the connections, and a lost lock loses the seat. I’d store the order and an expiry in the row and commit. Later I confirm only if that hold is still valid.
  - id: check-then-write
    label: Checks that the seat is free, then writes in a separate step
    correction: Two requests can both read “free” before either writes. Check and write in one conditional update.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: Two requests both pass your check before either one writes. Who gets the seat?
    reply: Both would, so the check has to be part of the write. I update the seat only where it is still free, and only the request that changed a row wins.
  - id: plain-transaction
    label: Says an ordinary transaction or a single primary stops the race
    correction: At PostgreSQL’s default isolation level, two transactions can both read “free” and both commit. Add a condition to the update, or lock the row when you read.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: Two transactions at read committed both select 14A and see it free. Why would either one fail?
    reply: Neither would. The second waits and then overwrites the first. I need the update to match only a free seat, and then check the row count.
  - id: local-mutex
    label: Guards the seat inside one server’s memory
    correction: Each server has its own mutex and memory, so two servers can both sell the seat. Let the database that they share decide.
    lesson: thirty-seconds
    central: true
    fixedBy: [conditional-update, no-lock-first]
    ask: Two buyers of 14A reach different app servers. How does one server know about the other’s buyer?
    reply: It doesn’t. Only the database is shared, so it has to decide. One update takes the seat only if it is still free, and the loser changes no row.
  - id: no-safeguard
    label: Dismisses the check in the database as unnecessary
    correction: Only the database sees every write. Without a condition or a unique key, one late or faulty request sells the seat again.
    lesson: need-a-lock
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: A second sale of 14A gets past your application and reaches the database. What refuses it?
    reply: Nothing would, so I do need the check. I’d update the seat only if it is still free, and add a unique constraint on flight and seat.
  - id: wrong-key
    label: Expects a key per request or customer to stop a second buyer
    correction: Two buyers send different keys, so both succeed. An idempotency key only catches repeats. Make flight and seat unique, or use a conditional update.
    lesson: alternatives
    central: true
    fixedBy: [unique-constraint, conditional-update]
    ask: Ana and Ben both ask for 14A, each with their own key. Which request is refused?
    reply: Neither, because the keys differ. The unique constraint must be on flight and seat alone. Then the second insert fails, whichever customer sends it.
  - id: repair-later
    label: Lets several buyers go ahead and picks the winner afterwards
    correction: By then, two customers have paid or been promised the seat. Decide when the seat is picked, and tell the loser immediately.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, expiring-hold]
    ask: Forty people pick 14A and start paying. How could thirty-nine of them learn immediately that it is taken?
    reply: I’d decide when they pick it. One update marks the seat as held only if it is still free. The other thirty-nine change no row and never reach the payment page.
  - id: blind-confirm
    label: Marks the seat sold without checking who holds it now
    correction: The hold may have expired and passed to another buyer. Confirm only if this order still holds the seat, and take the money afterwards.
    lesson: seat-14a
    central: true
    fixedBy: [expiring-hold]
    ask: Ana’s hold expires and Ben takes the seat. Then Ana’s payment succeeds. What does your code write?
    reply: It should write nothing. I confirm only if Ana’s order still holds the seat and the hold has not expired. That fails, so I cancel her card authorisation.
  - id: rare-enough
    label: Relies on the seat map, speed or delays to avoid the race
    correction: That only makes the race rarer. Two requests can still arrive together, so the write itself must refuse the second.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: It is rare, but two requests for 14A reach your servers in the same millisecond. What happens?
    reply: Both would succeed unless the write checks. I’d use one update that takes the seat only if it is free, and reject the request that changed no row.
  - id: coarse-lock
    label: Locks the whole flight or table to sell one seat
    correction: Buyers of different seats then wait for each other. A conditional update locks only one seat’s row, and only briefly.
    lesson: other-mistakes
    central: false
    fixedBy: [conditional-update]
    ask: Thousands of buyers arrive together. Why should the buyer of 30F wait for the buyer of 14A?
    reply: They shouldn’t. I’d update just that seat’s row, only if it is still free, and check that one row changed. Different seats then sell in parallel.
