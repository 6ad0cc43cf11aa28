points:
  - id: decrement
    idea: conditional-write
    label: One conditional decrement
    text: Checks and lowers the stock in one atomic step, instead of taking a distributed lock.
    advice: Lower the stock with one update that checks some is left.
    lesson: need-a-lock
    level: mid
    weight: 3
    ask: One console is left, and two servers try to sell it at once. What stops the second?
    reply: One update subtracts a unit only where the stock is above zero. The second update changes no row, so that buyer sees “sold out”.
    right: Its `UPDATE` requires stock above zero, so it changes no row.
    wrong:
      - Its plain `SELECT` of the stock waits until the first transaction commits.
      - Its transaction aborts. Read committed forbids two updates to one row.
    card:
      q: How do you prevent overselling a stock count without a distributed lock?
      a: Decrement it in one update, only where stock is above zero. A unique key allows one order per customer.
  - id: limit-crowd
    idea: load-limit
    label: Keeps the crowd off the database
    text: Admits only as many buyers as the database can serve, with a waiting room or a fast check in front.
    advice: Add a waiting room, and turn buyers away early once you sell out.
    lesson: need-a-lock
    level: mid
    weight: 3
    ask: A million people press “buy” at noon, and PostgreSQL has two hundred connections. How does it stay up?
    reply: A waiting room admits buyers in small batches that the database can serve. Once the stock is gone, the rest get a cached “sold out” page.
    right: A waiting room admits buyers in small batches.
    wrong:
      - More app servers spread the load, so each sends fewer queries.
      - Read replicas share the stock updates, so the primary does less.
    card:
      q: A million buyers want a thousand items. How do you keep the database from overloading?
      a: A waiting room admits only as many as it can serve, and closes when the stock is gone.
  - id: one-each
    idea: unique-key
    label: One order per customer
    text: Enforces one order per customer with a unique constraint, in the same transaction as the decrement.
    advice: Insert the order under a unique key on sale and customer.
    lesson: need-a-lock
    level: mid
    weight: 2
    ask: A customer presses “buy” on two devices at the same moment. Why don’t they get two consoles?
    reply: Orders have a unique constraint on sale and customer. The second insert fails, and its decrement rolls back because both are in one transaction.
    right: A unique key on sale and customer fails one order, and its decrement rolls back.
    wrong:
      - Each request first looks for an earlier order, and the second finds one.
      - Each device sends its own idempotency key, so the second order is refused.
    card:
      q: How do you limit each customer to one item in a flash sale?
      a: Put a unique constraint on sale and customer. Insert the order and decrement in one transaction.
  - id: reservation
    idea: expiring-hold
    label: Unpaid reservations expire
    text: Reserves a unit for a limited time, and returns it once if the buyer does not pay.
    advice: Reserve the unit with an expiry, and return it if payment never comes.
    lesson: need-a-lock
    level: senior
    weight: 2
    ask: Two hundred buyers reach the payment page and close the tab. What happens to their consoles?
    reply: Each is a reservation that expires after five minutes. One transaction cancels it if it’s still unpaid and adds the unit back, so it returns to stock only once.
    right: Each reservation expires, and one transaction cancels it and returns the unit.
    wrong:
      - Closing the tab rolls back the committed decrement and returns the unit.
      - Each reservation expires, and every cleanup run adds all expired ones back again.
    card:
      q: A flash-sale buyer reserves an item and never pays. How does it get back on sale?
      a: The reservation expires. One atomic step cancels it and returns its unit.
  - id: hot-row
    idea: hot-row
    label: The limit of one hot row
    text: Explains that one row serves one transaction at a time, or relieves it by splitting the stock or batching.
    advice: Estimate what one row can serve, and split the stock if needed.
    lesson: sql
    level: senior
    weight: 1
    ask: You double the app servers, but sales stay at two hundred a second. Why, and what would help?
    reply: Every sale updates the same row, one at a time. At five milliseconds each, that’s two hundred a second. I’d shorten the transaction or split the stock across several rows.
    right: One row takes one transaction at a time. Split the stock across rows.
    wrong:
      - The connection pool is too small. More connections would update the row in parallel.
      - The primary is busy finding the row. Add an index on the stock count.
    card:
      q: In a flash sale, every order updates the same stock row. How do you get more sales per second?
      a: Shorten the transaction, batch several sales into one update, or split the stock across rows.
  - id: db-decides
    idea: source-of-truth
    label: The database has the final say
    text: Treats a count in Redis as a filter that can drift, and keeps the database as the source of truth.
    advice: Keep the final check in the database, and rebuild cached counts from it.
    lesson: need-a-lock
    level: staff
    weight: 1
    ask: Suppose Redis shows twenty consoles left after a failover, and PostgreSQL shows none. What happens next?
    reply: The database is the source of truth, so it refuses those twenty buyers. Redis is only a filter, and I rebuild its count from the database.
    right: PostgreSQL refuses those buyers, and I reset the Redis count.
    wrong:
      - We sell twenty more. Redis should have the more recent count.
      - Sales stop until I copy the Redis count back into PostgreSQL.
    card:
      q: You count flash-sale stock down in Redis. Why must the database still check each sale?
      a: A Redis failover can lose decrements, which leaves its count too high.
mistakes:
  - id: read-then-write
    idea: check-then-write
    label: Checks the stock, then updates it separately
    correction: Many buyers can see the same last unit, even inside an ordinary transaction. Put the check in the update itself.
    lesson: seat-14a
    central: true
    fixedBy: [decrement]
    ask: Fifty requests all read a stock of one before any of them writes. How many get a console?
    reply: All fifty. I need one update that decrements only where the stock is above zero, and then I check whether a row changed.
    right: All fifty. The update itself has to require stock above zero.
    wrong:
      - One. The database applies the writes one at a time.
      - One, if the read and the write share a read committed transaction.
  - id: global-lock
    idea: lock-alone
    label: Relies on a Redis or application lock for the stock
    correction: Buyers all queue for that lock, and an expired or per-server lock still oversells. A conditional decrement needs no extra lock.
    lesson: need-a-lock
    central: true
    fixedBy: [decrement]
    ask: Your lock holder pauses, and another server sells the last console. What stops the first server’s write?
    reply: The lock can’t. The database has to refuse it, with an update that subtracts one only if stock is left.
    right: Only a condition in the `UPDATE` that stock is left.
    wrong:
      - The Redis lock. A write fails once its lock has expired.
      - Only a check of the lock’s owner, just before the `UPDATE`.
  - id: redis-only
    idea: cache-decides
    label: Trusts the count in Redis as the final word
    correction: A restart or failover can lose decrements, so you sell those units again. Keep a conditional decrement in the database as the final check.
    lesson: need-a-lock
    central: true
    fixedBy: [db-decides]
    ask: Redis fails over to a replica that missed thirty sales. How many consoles do you sell?
    reply: Thirty too many, unless the database checks too. Redis should only filter buyers, and PostgreSQL has the final say on each sale.
    right: Thirty too many, if PostgreSQL does not also check the stock for every sale.
    wrong:
      - Exactly a thousand. `DECR` in Redis is atomic.
      - Exactly a thousand, if a Lua script does both the check and the decrement.
  - id: version-retry
    idea: hot-retries
    label: Uses optimistic retries on the hot stock count
    correction: Each sale makes all the other buyers fail and retry. A conditional decrement fails only when the product is sold out.
    lesson: alternatives
    central: true
    fixedBy: [decrement]
    ask: Five thousand buyers read the same version of the stock row. What happens after the first one commits?
    reply: The rest all retry, although stock is left. I’d drop the version and decrement where the stock is above zero, in one statement.
    right: The rest fail and retry. A conditional decrement would avoid that.
    wrong:
      - The rest commit in turn, because there is still stock left.
      - The rest fail once, and then all succeed on their first retry.
  - id: lock-while-paying
    idea: long-transaction
    label: Keeps the stock locked during payment
    correction: Every other buyer then waits for one payment. Commit a reservation with an expiry, and take the payment afterwards.
    lesson: sql
    central: true
    fixedBy: [reservation]
    ask: The first buyer’s payment takes two minutes. What are the other buyers doing?
    reply: They’re all waiting. I should commit a five-minute reservation straight away, and put the unit back if it isn’t paid in time.
    right: Waiting for the stock row. Commit a reservation before payment instead.
    wrong:
      - Buying as usual. The row lock covers only one console.
      - Buying as usual, if the stock lock is held in Redis rather than PostgreSQL.
  - id: fix-later
    idea: repair-later
    label: Sells first and checks the stock afterwards
    correction: With a million buyers, you would cancel or refund thousands of orders. Secure a unit before you confirm or charge.
    lesson: need-a-lock
    central: true
    fixedBy: [decrement, reservation]
    ask: Forty thousand people have paid before your count catches up. How do you avoid that next time?
    reply: I take the unit before the payment, with one update that decrements only if stock is left. If no row changes, I don’t charge.
    right: Reserve a unit with a conditional decrement first, and charge only if that succeeds.
    wrong:
      - Update the count from a faster queue after each payment.
      - Read the stock before each payment, and lower it once the payment succeeds.
  - id: more-servers
    idea: more-servers
    label: Sends the whole crowd in and relies on capacity
    correction: Every sale needs the same row, so more servers, replicas or connections only lengthen its queue. Limit how many buyers reach it.
    lesson: sql
    central: true
    fixedBy: [limit-crowd, hot-row]
    ask: Five hundred servers now update the same stock row. How many of them can change it at once?
    reply: One, because a row serves one transaction at a time. I need a waiting room that admits only as many buyers as the database can serve.
    right: One, because of the row lock. I need to limit the crowd.
    wrong:
      - All of them, because MVCC gives each its own row version.
      - One per connection. I need a larger pool on the database.
  - id: app-dedupe
    idea: lookup-dedupe
    label: Stops second orders only with a look-up or the browser
    correction: Two requests from one customer can both pass that check. Put a unique constraint on sale and customer.
    lesson: need-a-lock
    central: false
    fixedBy: [one-each]
    ask: A script sends ten orders for one account in the same millisecond. What refuses nine of them?
    reply: A unique constraint on sale and customer. Nine inserts fail, and their transactions roll back without using any stock.
    right: A unique constraint on the sale and customer.
    wrong:
      - A look-up for an earlier order before each insert.
      - A unique constraint on the id of each order.
  - id: never-returned
    idea: no-expiry
    label: Never returns unpaid units to the stock
    correction: Abandoned baskets then leave you “sold out” with consoles unsold. Give each reservation an expiry, and return its unit once.
    lesson: need-a-lock
    central: false
    fixedBy: [reservation]
    ask: The site says “sold out”, but only seven hundred buyers have paid. How do you sell the rest?
    reply: Reservations should expire after five minutes. A job cancels the unpaid ones and returns their units to the stock.
    right: Expire unpaid reservations after five minutes, and return each unit to stock once.
    wrong:
      - Wait. Abandoned checkouts undo their decrements by themselves.
      - Add three hundred to the stock, and keep the unpaid orders payable.
