points:
  - id: no-lock-first
    idea: no-lock-needed
    label: The database decides
    text: Starts by asking whether the database can refuse the second buyer without a lock.
    advice: Start by saying that the database can refuse the second buyer itself.
    lesson: need-a-lock
    level: mid
    weight: 2
    ask: Which part of your system decides who gets the seat, and what new infrastructure does that need?
    reply: The database decides. Both servers write to the same primary, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system.
    right: PostgreSQL decides when we write, so we need nothing new.
    wrong:
      - A distributed lock decides. With two servers, we need Redis or ZooKeeper.
      - The app server decides after reading the seat, so we need nothing new.
    card:
      q: Two servers sell seats from one database. What do you ask before you add a lock?
      a: Can the database refuse the second buyer by itself?
  - id: conditional-update
    idea: conditional-write
    label: One conditional update
    text: Uses one conditional `UPDATE` and checks how many rows changed.
    advice: Take the seat with one update that checks it is free.
    lesson: seat-14a
    level: mid
    weight: 3
    ask: Both servers see 14A as free. What stops the second one?
    reply: I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken.
    right: Its `UPDATE` matches only a free seat, so it changes no row and reports that.
    wrong:
      - Its transaction fails, because read committed rejects a second write to one row.
      - It reads the seat again just before its `UPDATE` and sees the sale.
    card:
      q: Two requests both read seat 14A as free. How do you write so that only one gets it?
      a: Hold the seat only where it is free or expired. Confirm only if your hold is still valid.
  - id: unique-constraint
    idea: unique-key
    label: A unique key as a safety net
    text: Adds a unique constraint on (flight, seat) as a safety net.
    advice: Add a unique constraint on flight and seat to the tickets table.
    lesson: seat-14a
    level: mid
    weight: 2
    ask: Next year, an admin script issues tickets and skips your booking code. What stops a second ticket for 14A?
    reply: The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it.
    right: A unique constraint on flight and seat rejects the insert.
    wrong:
      - A unique constraint on flight, seat and customer rejects the insert.
      - The foreign key from ticket to seat rejects the insert.
    card:
      q: A script skips your booking code and inserts a second ticket for one seat. What should stop it?
      a: A unique constraint on flight and seat in the tickets table.
  - id: expiring-hold
    idea: expiring-hold
    label: A hold that expires
    text: Stores a reservation that expires and confirms it conditionally, instead of holding a lock during checkout.
    advice: Store a hold with an expiry, and check it again when you confirm.
    lesson: seat-14a
    level: senior
    weight: 3
    ask: A customer picks a seat, walks away and tries to pay after eleven minutes. What happens to the seat?
    reply: The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again.
    right: The hold has expired, so the conditional confirm fails and another buyer can take it.
    wrong:
      - It stays theirs, because their transaction keeps the row locked until they pay.
      - The payment marks it sold, even if another buyer now holds it.
    card:
      q: How do you keep a seat for ten minutes of checkout without holding a lock?
      a: Store the order and an expiry in the row. Confirm only if that hold is still valid.
  - id: payment-order
    idea: payment-order
    label: Authorise, confirm, capture
    text: Authorises the card, confirms the seat, then captures the payment, with an idempotency key for each step.
    advice: Authorise the card, confirm the seat, then capture. Use idempotency keys.
    lesson: seat-14a
    level: senior
    weight: 1
    ask: How do you avoid charging a customer twice, or for a seat they did not get?
    reply: I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own idempotency key, so a retry cannot charge twice.
    right: Authorise, confirm the seat, then capture. Retries reuse each step’s idempotency key.
    wrong:
      - Authorise, confirm the seat, then capture. Each retry gets a fresh idempotency key.
      - Charge inside the seat’s transaction, so that a rollback also undoes the charge.
    card:
      q: A seat hold may expire during payment. In what order do you handle the card and the seat?
      a: Authorise the card, confirm the seat, then capture. Give each payment step an idempotency key.
  - id: lock-optional
    idea: efficiency-lock
    label: An extra lock only reduces load
    text: Explains that an extra lock or queue is optional and only reduces contention.
    advice: Say that a lock or queue in front only reduces load.
    lesson: need-a-lock
    level: staff
    weight: 1
    ask: Thousands of buyers want the same flight. Would you put anything in front of the database, and what if that fails?
    reply: I might add a queue or a simple Redis lock, but only to reduce contention. If it fails, requests get slower, and we still never sell a seat twice.
    right: Perhaps a queue, to cut contention. Without it, sales are slower but correct.
    wrong:
      - A Redis lock per seat. If it fails, even a conditional update may sell twice.
      - A queue, which replaces the database’s check. If it fails, buyers go direct.
    card:
      q: A conditional update already protects each seat. What does a Redis lock in front of it add?
      a: Only less contention. If the lock fails, requests slow down, but no seat is sold twice.
mistakes:
  - id: lock-alone
    idea: lock-alone
    label: Relies on a distributed lock alone to protect the seat
    correction: A holder can pause, lose the lock and still write, even with Redlock or ZooKeeper. Put the check in the database write.
    lesson: pauses
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: Your server takes the lock, reads “free” and freezes until another server has sold the seat. What stops its write?
    reply: The lock cannot stop it. The update must take the seat only if it is still free. Then the late write changes zero rows.
    right: Only a condition in the `UPDATE` that the seat is still free.
    wrong:
      - The lock does. Once it expires, the old holder’s write is refused.
      - Only a check that it still holds the lock, just before the `UPDATE`.
  - id: safe-ttl
    idea: trusts-timing
    label: Says a long TTL, renewal or a last check makes the lock safe
    correction: A pause can outlast any TTL, stop the renewal, or start right after the check. Only a condition in the write stops a late holder.
    lesson: pauses
    central: true
    fixedBy: [conditional-update]
    ask: The whole process freezes just before its write, for longer than your TTL. What happens when it wakes up?
    reply: It writes without the lock. So I make the update conditional on the seat still being free. If another buyer has it by then, the late write changes no row.
    right: It writes without the lock, so the update must require a free seat.
    wrong:
      - It still has the lock, because the watchdog kept renewing during the freeze.
      - It gets an expiry error from the lock before the write can leave.
  - id: lock-during-checkout
    idea: long-transaction
    label: Holds a lock while the customer pays
    correction: Open transactions use up your connections, and a Redis lock can vanish during payment. Store a hold with an expiry in the row, and commit.
    lesson: sql
    central: true
    fixedBy: [expiring-hold]
    ask: Hundreds of customers are typing card numbers, each holding a lock. What does that cost, and what if one lock is lost?
    reply: Row locks would use up the connections, and a lost lock loses the seat. I’d store the order and an expiry in the row and commit. Later I confirm only if that hold is still valid.
    right: Row locks tie up connections, and a lost lock loses the seat. Store expiring holds.
    wrong:
      - Waiting locks cost almost nothing, and a lost one is restored on reconnect.
      - Row locks tie up connections. Move them to Redis, where none can be lost.
  - id: check-then-write
    idea: check-then-write
    label: Checks that the seat is free, then writes in a separate step
    correction: Two requests can both read “free” before either writes. Check and write in one conditional update.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: Two requests both pass your check before either one writes. Who gets the seat?
    reply: Both would, so the check has to be part of the write. I update the seat only where it is still free, and only the request that changed a row wins.
    right: Both do. The write itself has to require a free seat.
    wrong:
      - The first writer does. The database rejects the later write.
      - The first writer does, if each request repeats the check right before writing.
  - id: plain-transaction
    idea: plain-transaction
    label: Says an ordinary transaction or a single primary stops the race
    correction: At PostgreSQL’s default isolation level, two transactions can both read “free” and both commit. Add a condition to the update, or lock the row when you read.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: Two transactions at read committed both select 14A and see it free. Why would either one fail?
    reply: Neither would. The second waits and then overwrites the first. I need the update to match only a free seat, and then check the row count.
    right: Neither fails, because a plain `SELECT` takes no row lock. The second overwrites the first.
    wrong:
      - The second fails. The first one’s `SELECT` has locked the row.
      - The second fails at commit with a serialisation error, and must retry.
  - id: local-mutex
    idea: local-mutex
    label: Guards the seat inside one server’s memory
    correction: Each server has its own mutex and memory, so two servers can both sell the seat. Let the database that they share decide.
    lesson: thirty-seconds
    central: true
    fixedBy: [conditional-update, no-lock-first]
    ask: Two buyers of 14A reach different app servers. How does one server know about the other’s buyer?
    reply: It doesn’t. Only the database is shared, so it has to decide. One update takes the seat only if it is still free, and the loser changes no row.
    right: It doesn’t. The shared database has to refuse the second write.
    wrong:
      - Through the mutex. Both servers lock the same seat id.
      - Through sticky sessions, if the load balancer keeps each buyer on one server.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses the check in the database as unnecessary
    correction: Only the database sees every write. Without a condition or a unique key, one late or faulty request sells the seat again.
    lesson: need-a-lock
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: A second sale of 14A gets past your application and reaches the database. What refuses it?
    reply: Nothing would, so I do need the check. I’d update the seat only if it is still free, and add a unique constraint on flight and seat.
    right: Only a conditional update or a unique constraint.
    wrong:
      - The primary does. It applies writes one at a time.
      - The transaction does, because ACID rules out a second sale.
  - id: wrong-key
    idea: wrong-key
    label: Expects a key per request or customer to stop a second buyer
    correction: Two buyers send different keys, so both succeed. An idempotency key only catches repeats. Make flight and seat unique, or use a conditional update.
    lesson: alternatives
    central: true
    fixedBy: [unique-constraint, conditional-update]
    ask: Ana and Ben both ask for 14A, each with their own key. Which request is refused?
    reply: Neither, because the keys differ. The unique constraint must be on flight and seat alone. Then the second insert fails, whichever customer sends it.
    right: Neither, because the keys differ. Make flight and seat unique.
    wrong:
      - The later one. Its idempotency key marks it as a duplicate.
      - The later one, if customer, flight and seat are unique together.
  - id: repair-later
    idea: repair-later
    label: Lets several buyers go ahead and picks the winner afterwards
    correction: By then, two customers have paid or been promised the seat. Decide when the seat is picked, and tell the loser immediately.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, expiring-hold]
    ask: Forty people pick 14A and start paying. How could thirty-nine of them learn immediately that it is taken?
    reply: I’d decide when they pick it. One update marks the seat as held only if it is still free. The other thirty-nine change no row and never reach the payment page.
    right: Hold the seat with a conditional update when they pick it.
    wrong:
      - Let all forty pay, then refund everyone except the earliest payment.
      - Read the seat’s status when they pick it, and write after payment.
  - id: blind-confirm
    idea: forced-write
    label: Marks the seat sold without checking who holds it now
    correction: The hold may have expired and passed to another buyer. Confirm only if this order still holds the seat, and take the money afterwards.
    lesson: seat-14a
    central: true
    fixedBy: [expiring-hold]
    ask: Ana’s hold expires and Ben takes the seat. Then Ana’s payment succeeds. What does your code write?
    reply: It should write nothing. I confirm only if Ana’s order still holds the seat and the hold has not expired. That fails, so I cancel her card authorisation.
    right: No sale. The confirm requires Ana’s hold, so I cancel her authorisation.
    wrong:
      - A sale to Ana. A successful payment outranks Ben’s unpaid hold.
      - A sale to Ana, provided the row’s status is still “held”.
  - id: rare-enough
    idea: lower-odds
    label: Relies on the seat map, speed or delays to avoid the race
    correction: That only makes the race rarer. Two requests can still arrive together, so the write itself must refuse the second.
    lesson: seat-14a
    central: true
    fixedBy: [conditional-update, unique-constraint]
    ask: It is rare, but two requests for 14A reach your servers in the same millisecond. What happens?
    reply: Both would succeed unless the write checks. I’d use one update that takes the seat only if it is free, and reject a request that changed no row, unless the seat is already its own.
    right: Both succeed if the update does not require a free seat.
    wrong:
      - One is always slightly earlier, so the other sees the seat as sold.
      - The two updates deadlock, so PostgreSQL aborts one of them.
  - id: coarse-lock
    idea: coarse-lock
    label: Locks the whole flight or table to sell one seat
    correction: Buyers of different seats then wait for each other. A conditional update locks only one seat’s row, and only briefly.
    lesson: other-mistakes
    central: false
    fixedBy: [conditional-update]
    ask: Thousands of buyers arrive together. Why should the buyer of 30F wait for the buyer of 14A?
    reply: They shouldn’t. I’d update just that seat’s row, only if it is still free, and check that one row changed. Different seats then sell in parallel.
    right: They shouldn’t. A conditional update on each seat’s row lets different seats sell in parallel.
    wrong:
      - They must. Only a lock on the whole flight prevents a double sale.
      - They must. PostgreSQL locks the whole table for each update anyway.
