trap:
  point: limit-crowd
  ask: What if all million people press “buy” exactly once, in the very same second?
  reply: A limit per buyer wouldn’t help, since each presses once. A waiting room at the edge admits about a hundred a second, which the database can serve. Once the stock is gone, the rest get a cached “sold out” page.
deciding: [decrement, limit-crowd]
whyNot:
  ask: Why not put a Redis lock around the stock?
  reply: Every buyer would queue for one lock, with extra round trips. A holder that pauses past the TTL can still oversell, so the database must check anyway.
points:
  - id: decrement
    idea: conditional-write
    label: No overselling
    topic: how you prevent overselling
    text: Buyers who arrive at once never take more units than are left.
    advice: My write succeeds only if PostgreSQL has a console left, and I check that it did.
    detail: The database must refuse at zero, and updating no rows raises no error.
    case: Two buyers both get the last console, or one buys at stock 0. You sell more than you have.
    level: mid
    weight: 3
    ask: Two servers try to sell the last console at once. What stops the second?
    reply: One update subtracts a unit only where the stock is above zero. The second update changes no row, so that buyer sees “sold out”.
    card:
      q: How do you prevent overselling a stock count without a distributed lock?
      a: Decrement it in one update, only where stock is above zero. A unique key allows one order per customer.
      remember: To avoid overselling, decrement `WHERE stock > 0`, and check the row count.
    condition:
      names:
        wanted: '\$(?:n|qty|quantity|requested|wanted)'
        sold: '\w*(?:sold|reserved|taken|claimed)(?:_?(?:count|units|qty))?'
        total: '\$?\w*(?:total|capacity)\w*'
        stock: '\w*(?:stock|left|avail|remaining|inventory)\w*|qty|quantity|units'
      constants: { wanted: 1 }
      # Giving stock back needs another condition, and so does a count that is read after the write.
      near: '^(?!.*\b(?:(?:booked|reserved|sold|taken) -|(?:stock|left|available) \+|decr|decrby|returned|returns) )\S*'
      rows:
        - { case: Ann buys when nothing is left, values: { stock: 0, sold: 1, total: 1 }, passes: false }
        - { case: Ann buys the last console, values: { stock: 1, sold: 0, total: 1 }, passes: true }
    groups:
      A decrement with a condition: [some-left, not-negative, read-first, no-count, redis-decides]
      I read the stock first: [row-lock, read-first]
      A row per console, or a constraint: [units, refused, read-first]
    ways:
      - id: some-left
        says: PostgreSQL decrements `WHERE stock > 0`, and I check the row count.
        condition: stock > 0
        words:
          - '(?:update|subtract|decrement|lower|take|reduc|minus|increment|deduct|condition|decreas|knock|decr)\w* ~~ (?:if|when|where|while|condition\w*|provided|as long as|guard\w*|requires?) ~ (?:(?:stock|some|any|one|units?|something|enough) (?:is |are )?(?:still )?(?:left|available|remain\w*)|>= 1|(?:above|than|over|>) (?:zero|0)|at least (?:one|1)|positive|is (?:still )?(?:stock|some)|(?:below|under|less than|<) (?:the |a )?(?:total|1000|thousand))'
        unless: ['writ\w+ back|earlier read|atomicinteger|own (?:mutex|copy)']
      - id: row-lock
        says: I read the stock `FOR UPDATE`, and decrement before committing.
        advice: I lock the stock row first, and only then check it and subtract one.
        design: { lock: sql }
        words:
          [
            '(?:forupdate|lock\w* (?:\S+ ){0,3}row|row lock) ~~ (?:check|verif|see|if|make sure)\w* ~~ (?:lower|decrement|subtract|update|reduc|write|minus)\w*',
          ]
        unless:
          - 'forupdate (?:and |then )+commit\w*|(?:second|separate|another) transaction|autocommit|commit\w* after the check|redis lock|redlock'
      - id: units
        says: Each console is a row, which one buyer claims atomically.
        advice: Each console is a row, and a buyer claims it atomically, only if it’s still free.
        design: { check: conditional }
        words:
          - '(?:claim|take|grab|pick|assign|update|lock|select)\w* ~~ skip locked'
      - id: refused
        says: A database constraint refuses any sale beyond the stock.
        words:
          - '(?:one|single|an?) (?:\S+ )?(?:consumer|writer|actor|durable object) ~~ (?:one by one|at a time|single threaded|sequential\w*)'
        also: ['postgres|database|check (?:constraint|stock|qty|sold)|transaction\w*|durabl\w+|persist\w*']
        unless: ['writ\w+ back']
      - id: not-negative
        says: PostgreSQL decrements `WHERE stock >= 0`, and I check the row count.
        condition: stock >= 0
        flaw: "Ann buys when nothing is left: your condition lets that through."
        design: { check: none }
        words:
          - '(?:subtract|decrement|lower)\w* ~~ (?:if|when|where|while|as long as) ~ (?:is (?:zero|0) or more|at least (?:zero|0)|(?:count|n) >= 0)'
      - id: read-first
        says: I check the stock with an ordinary `SELECT`, then update it by id.
        flaw: Many buyers read the same stock. A plain write then oversells, and a version check makes all but one of them retry.
        design: { lock: none, check: none }
        words:
          - 'forupdate (?:and |then )+commit\w* ~~ (?:write|lower|decrement|update|subtract)\w*'
          - "forupdate ~ (?:autocommit|on (?:the|a) (?:read )?replica)"
          - 'set (?:stock|qty|quantity) = (?:new|old|read|current|computed)\w*(?: \S+)? (?:- 1 )?where(?!.* (?:version|(?:stock|qty|quantity) = ))'
      - id: before-turn
        says: I check the stock first, then wait my turn and subtract one.
        isUnlisted: true
        flaw: Many buyers see the last unit before their turn, and then each of them takes it.
        advice: I lock the stock row first, and only then check it and subtract one.
      - id: no-count
        says: PostgreSQL decrements `WHERE stock > 0`, and no error means success.
        flaw: An update that matches no row raises no error, so orders keep coming after the stock is gone.
      - id: redis-decides
        says: Redis alone guards the stock, and its decrement refuses the second sale.
        flaw: A Redis failover can lose decrements. Nothing else checks the stock, so you sell those consoles again.
  - id: limit-crowd
    idea: load-limit
    label: The crowd stays off the database
    topic: how you keep the crowd off the database
    text: Only as many buyers reach the database as it can serve.
    advice: Even at noon, I admit only as many buyers as the database can handle.
    detail: Your limit must cap all buyers together, even if each clicks only once.
    case: A million requests queue for a few hundred database connections, and the site goes down.
    level: mid
    weight: 3
    ask: A million people press “buy” at noon. How does PostgreSQL stay up?
    reply: A waiting room admits buyers in small batches that the database can serve. Once the stock is gone, the rest get a cached “sold out” page.
    card:
      q: A million buyers want a thousand items. How do you keep the database from overloading?
      a: A waiting room admits only as many as it can serve, and closes when the stock is gone.
      remember: In a flash sale, a waiting room admits buyers in small batches, so that the database stays up.
    groups:
      A waiting room, a gate or a flag: [waiting-room, gate, all-at-noon, cached-flag]
      A rate limit, or more servers: [per-buyer, replicas]
    ways:
      - id: waiting-room
        says: A waiting room queues buyers, and admits them in small batches.
        words:
          - '(?:waiting room|queue|lobby|admission control) ~~ (?:batch\w*|a few|limited|at a time|(?:a|per) second|rate|pace|only as many|trickle\w*)'
      - id: gate
        says: A gate, like an atomic Redis counter, admits only a few thousand.
        words:
          - '(?:shuffl\w+|lottery|raffle|random draw) ~ (?:ranked|winners|first (?:thousand|1000))'
      - id: all-at-noon
        says: A waiting room queues early buyers, and admits them all at noon.
        flaw: The whole crowd still reaches the database in the same second.
        words:
          [
            '(?:waiting room|queue|lobby) ~ (?:lets?|admits?|releases?) (?:everybody|everyone|them all|all (?:of them|buyers|users)) (?:\S+ )?(?:at (?:once|noon|12)|together)',
          ]
      - id: per-buyer
        says: A rate limiter at the edge caps each buyer’s requests.
        flaw: A million buyers with one request each are still a million requests.
      - id: replicas
        says: I scale out with more servers and read replicas.
        flaw: Every sale still writes to the primary, so the crowd queues there.
      - id: cached-flag
        says: Clicks reach the database only until a cached flag says “sold out”.
        flaw: The million clicks arrive before the last console sells, so they are already queuing for the database.
  - id: one-each
    idea: unique-key
    label: One order per customer
    topic: how you limit each customer to one console
    text: A customer who presses “buy” twice at once gets one console, and uses up only one.
    advice: The database enforces one order per customer id, in the same transaction that takes the console.
    detail: Devices share only the customer’s id, and a refused order must take no stock.
    case: One customer gets two consoles. Or the second order is refused, and its console is never sold.
    level: mid
    weight: 2
    ask: A customer presses “buy” on two devices at once. What stops the second order?
    reply: Orders have a unique constraint on sale and customer. The second insert fails, and its decrement rolls back because both are in one transaction.
    card:
      q: How do you limit each customer to one item in a flash sale?
      a: Put a unique constraint on sale and customer. Insert the order and decrement in one transaction.
      remember: For one item per customer, make orders unique by customer, in the transaction that takes the stock.
    groups:
      A unique key on the orders: [unique, with-order, with-session, after-commit]
      A look at earlier orders: [one-step, look-up]
    ways:
      - id: unique
        says: Orders are unique per customer, inside the stock’s transaction.
        words:
          - '(?:uniq\w*|primarykey|on conflict|keyed (?:on|by)|constraint) ~ (?:customer|user|buyer|account|person|shopper|owner)\w*'
      - id: one-step
        says: I take a database lock first, then look for the customer’s earlier orders.
        advice: I take a database lock first, then check for earlier orders and buy in that transaction.
        words:
          - 'consumer ~~ skip\w* (?:customers|buyers|users) (?:it has )?already'
          - "forupdate ~~ only if ~~ (?:customer|buyer|user) has (?:none|no (?:order|hold|reservation))"
      - id: with-order
        says: Orders are unique on customer plus a per-request id.
        flaw: A second device or press makes a different key, so both orders fit.
        words:
          - '(?:unique|primarykey) (?:\S+ ){0,5}(?:customer|user|buyer)(?:id| id)? (?:and |\+ |plus )?(?:the )?(?:(?:order|request|session|device|cart) ?id|timestamp|created at|order time)(?! (?:and \S+ )?(?:is|are) )'
          - '(?:unique|primarykey) (?:constraint |index |key )?(?:is )?on (?:the )?(?:order|request|session|device|cart)(?: ?id)? (?:and |\+ )?(?:customer|user|buyer)\w*'
          - "(?:per customer|one each|second (?:order|click)) ~ unique (?:constraint |index |key )?on (?:the )?(?:order|request|session|device|cart) ?id"
          - "unique (?:constraint |index |key )?on (?:the )?sale (?:id )?(?:and )?(?:order|request|session|device|cart)(?: ?id)?"
        unless: ["(?:another|second|also a|and a) unique"]
      - id: with-session
        says: Orders are unique per session, inside the stock’s transaction.
        flaw: Each device has its own session, so both orders fit.
      - id: after-commit
        says: Orders are unique per customer, inserted once the decrement has committed.
        flaw: The second order is refused, but its unit has already left the stock and is never sold.
        words:
          - '(?:decrement|update|subtract)\w* ~ commit\w* ~ (?:then|after that|afterwards) (?:i |we )?insert\w* the order'
          - 'insert\w* (?:the )?order (?:\S+ ){0,2}in (?:a|its) (?:separate|second|own) transaction'
        unless: ['compensat\w+|(?:fails?|violat\w+|duplicate|conflict) ~ (?:back|incr\w*|return\w*)']
      - id: look-up
        says: I look for earlier orders before the purchase starts.
        flaw: Two devices both pass that check before either order is saved, so both go ahead.
        advice: I lock the customer’s row, then check for earlier orders and buy in that transaction.
  - id: reservation
    idea: expiring-hold
    label: Unpaid reservations expire
    topic: how unpaid consoles go back on sale
    text: A unit that is not paid for in time goes back on sale once, and a late payment cannot take it.
    advice: After five minutes, I atomically free the console if it’s still unpaid, and late payments fail.
    detail: Payment and clean-up must each check, while writing, that the reservation is still open.
    case: A console returns twice, or is resold and then paid late, so you oversell. Or it returns too early, or never.
    level: senior
    weight: 2
    ask: One buyer never pays, and another pays too late. What happens to their consoles?
    reply: Each reservation expires after five minutes. One transaction cancels it if it’s still unpaid and adds the unit back, so it returns to stock only once. A late payment can’t confirm it.
    card:
      q: A flash-sale buyer reserves an item and never pays. How does it get back on sale?
      a: The reservation expires. One atomic step cancels it and returns its unit.
      remember: Restock an unpaid order only in the transaction that cancels it while pending, and refuse late payments.
    groups:
      A job or a timer frees them: [cancel, late-payment, returns-twice, short, expiry-event, blind-release]
      A message from a queue, Redis or the browser: [cancel, closed-tab, expiry-event]
    ways:
      - id: cancel
        says: After five minutes, only the transaction changing “pending” to “cancelled” restocks, and late payments fail.
        words:
          - '(?:expir|unpaid|lapse|cancel|timeout|sweep)\w* ~~ (?:return|back|releas|restock|increment)\w* ~ (?:once|one time|same transaction|one transaction|atomically)'
      - id: takeover
        says: After five minutes another buyer can claim it, and payment checks who holds it.
        advice: After five minutes another buyer can claim the console, so a payment checks who holds it.
        isUnlisted: true
        words:
          - '(?:unpaid|expired|lapsed|abandoned) (?:\S+ )?(?:is|are) (?:reassigned|claimable)'
      - id: late-payment
        says: After five minutes, one transaction restocks the order, and late payments still confirm it.
        flaw: The unit is sold again, and then the late payment buys it a second time.
        words:
          - 'late (?:payments?|payers?) (?:\S+ ){0,2}(?:still|always) (?:be )?(?:accepted|counts?|confirms?|honou?red|goes through|gets?)'
          - '(?:confirm|accept|mark\w* ~ paid)\w* ~~ (?:expired or not|even (?:if|when|after) ~ (?:expired|lapsed|ran out|cancel+ed))'
      - id: returns-twice
        says: A job restocks expired orders first, and closes them in another commit.
        flaw: Two clean-up runs find the same expired order, and both add its unit back.
        advice: One transaction closes an expired order and restocks it, only if it’s still pending.
        words:
          - '(?:each|every) (?:app )?(?:server|instance|pod|node) ~ (?:cleaner|sweeper|clean ?up|cron|job) ~~ (?:add|increment)\w* ~~ then (?:delet|mark|cancel)\w*'
          - '(?:add|return|increment)\w* ~~ (?:leaves? (?:the )?(?:orders?|reservations?|them) (?:as|untouched|unchanged|in place)|without (?:marking|changing|cancel+ing|deleting))'
        unless: ["skip locked|forupdate"]
      - id: short
        says: Within three minutes, unpaid orders are cancelled and restocked, and late payments fail.
        flaw: The buyer was promised five minutes, and loses the console while still paying.
        words:
          - '(?:hold|reservation)s? (?:\S+ ){0,2}(?:expires?|lasts?|expiry|ttl|for) (?:after |in |of |is |for )?(?:(?:[1-3]|one|two|three) min\w*|(?:30|60|90|thirty|sixty) (?:s|sec\w*))'
        unless: ['renew\w*|extend\w*|heartbeat|refresh\w*']
      - id: closed-tab
        says: The browser reports the closed tab, and I restock immediately.
        flaw: A phone that goes offline reports nothing, so its console is never sold.
        words:
          [
            '(?:return|releas|back)\w* ~ (?:when|if|on) ~ (?:(?:browser|client|frontend) (?:sends|calls|tells|says)|beforeunload)',
          ]
        unless: ['sweep\w*|job|cron|expir\w+|ttl']
      - id: expiry-event
        says: Every expiry message, such as Redis’s key event, adds a console back.
        flaw: A message that arrives twice, or at several servers, returns the console more than once. A lost one leaves it unsold.
        advice: Each expiry atomically cancels and restocks only a pending order. A sweep catches lost messages.
      - id: blind-release
        says: After five minutes, a timer cancels the order unconditionally.
        flaw: The buyer pays just before the timer’s write. Their console goes back on sale, and you sell it again.
  - id: hot-row
    idea: hot-row
    label: A plan for the hot row
    topic: how you cope with one hot row
    text: The design allows for one row serving one transaction at a time, or has no such row.
    advice: Sales take turns on a row, so I keep writes short, queue them, or split stock.
    detail: A row serves one transaction at a time, and split stock must add up.
    case: Buyers queue on one row, and more connections only lengthen the queue. Copying the stock into ten rows sells it ten times.
    level: senior
    weight: 1
    ask: Every sale needs the same stock row. How do you handle that contention?
    reply: Every sale updates the same row, one at a time. At five milliseconds each, that’s two hundred a second, which is enough. For more, I’d split the stock across several rows.
    card:
      q: In a flash sale, every order updates the same stock row. How do you get more sales per second?
      a: Shorten the transaction, batch several sales into one update, or split the stock across rows.
      remember: Sales take turns on a stock row, so each must lock it for only milliseconds.
    groups:
      All sales share the one row: [one-row, connections, payment-inside]
      I use several rows: [split, units, copies, payment-inside]
    ways:
      - id: one-row
        says: Sales take turns on it, for milliseconds each.
        words:
          - '(?:one|single) (?:\S+ )?(?:consumer|writer|actor) ~~ (?:batch\w*|(?:no|nobody) (?:\S+ )?(?:contention|fights?|contends?))'
          - '(?:one|single) (?:\S+ )?(?:row|object|actor|consumer|counter) ~ (?:bottleneck|seriali[sz]es)'
        unless: ["skip locked"]
      - id: split
        says: I use several rows, each with its own share of the stock.
        words:
          - '(?:split|shard|divid|spread|partition)\w* ~ (?:stock|count|counter|inventory|it) ~ (?:rows|buckets|shards)'
      - id: units
        says: Each console gets a row, and buyers use `SKIP LOCKED`.
        advice: Each console has its own row, and buyers skip locked rows instead of waiting.
        words:
          - "skip locked"
          - "(?:stock row|counter) is (?:not|no longer) (?:used|needed)"
          - '(?:slot|serial|unit) (?:numbers? )?(?:\S+ ){0,3}as (?:the )?primarykey'
      - id: copies
        says: I use several rows, each with a copy of the stock.
        flaw: Every row sells the whole stock, so ten rows sell ten thousand consoles.
        advice: I split the stock across several rows, so each row sells only its own share.
        words:
          - '(?:each|every) (?:row |bucket |shard |one )?(?:starts? (?:with|at)|holds?|gets?|has|with|seeded with|initiali[sz]ed (?:to|with)) (?:a copy of )?(?:the )?(?:full|whole|entire|all) (?:\S+ )?(?:thousand|1000|stock|count)'
      - id: connections
        says: With more connections, PostgreSQL runs those short updates in parallel.
        flaw: A row serves one transaction at a time, however many connections wait for it.
        words:
          - "(?:runs|applies) (?:updates|writes) (?:to|on) (?:the )?(?:same|one|single) row in parallel"
          - "(?:updates|writes) (?:to|on) (?:the )?(?:same|one|single) row (?:run|happen) in parallel"
      - id: lowest-unit
        says: Each console gets a row, and every buyer locks the lowest free one.
        isUnlisted: true
        flaw: All buyers then queue for the same row, which is as hot as a single stock row.
        advice: Each console has its own row, and buyers skip locked rows instead of waiting.
      - id: payment-inside
        says: Buyers take turns, each locking it until they’ve paid.
        flaw: Every other buyer waits for that payment. At a minute each, a thousand sales take over sixteen hours.
        advice: I lock the stock row for milliseconds, and commit before the buyer starts to pay.
  - id: db-decides
    idea: source-of-truth
    label: The database’s count wins
    topic: how you recover when Redis loses sales
    text: A count in Redis can drift, so a durable store has the final say on each sale.
    advice: PostgreSQL checks its own stock on every sale, so a wrong Redis count can’t oversell.
    detail: Redis can forget sales, so the database must check its own stock.
    case: A failover loses the last fifty sales in Redis, and you sell those consoles again.
    level: staff
    weight: 1
    ask: After a failover, Redis shows twenty consoles left and PostgreSQL shows none. Which count wins?
    reply: The database is the source of truth, so it refuses those twenty buyers. Redis is only a filter, and I rebuild its count from the database.
    card:
      q: You count flash-sale stock down in Redis. Why must the database still check each sale?
      a: A Redis failover can lose decrements, which leaves its count too high.
      remember: A stock count in Redis can drift, so the database checks its own stock on each sale.
    ways:
      - id: database
        says: The database wins, since it checks its own stock on each sale.
      - id: redis
        says: Redis wins, since its decrement is atomic and sees each sale first.
        flaw: A failover can lose decrements, so you sell those units again.
      - id: copied
        says: Redis wins, and a job copies its count to PostgreSQL every second.
        flaw: A failover loses the latest decrements, and the copy then spreads the wrong count.
        words:
          - '(?:sets?|resets?|overwrit\w+) the (?:postgres|database) (?:is )?(?:stock|count) (?:to|from|with) the redis (?:value|count\w*)'
mistakes:
  - id: read-then-write
    idea: check-then-write
    label: Checks the stock, then updates it separately
    correction: Many buyers can see the same last unit, even inside an ordinary transaction. Put the check in the update, or read with `FOR UPDATE`.
    central: true
    fixedBy: [decrement]
    ask: Fifty requests all read a stock of one before any of them writes. How many get a console?
    reply: All fifty. I need one update that decrements only where the stock is above zero, and then I check whether a row changed.
  - id: global-lock
    idea: lock-alone
    label: Relies on a Redis or application lock for the stock
    correction: Buyers all queue for that lock, and an expired or per-server lock still oversells. A conditional decrement needs no extra lock.
    central: true
    fixedBy: [decrement]
    ask: Your lock holder pauses, and another server sells the last console. What stops the first server’s write?
    reply: The lock can’t. The database has to refuse it, with an update that subtracts one only if stock is left.
    onlyWith: lock
  - id: redis-only
    idea: cache-decides
    label: Trusts the count in Redis as the final word
    correction: A restart or failover can lose decrements, so you sell those units again. Keep a conditional decrement in the database as the final check.
    central: true
    fixedBy: [db-decides]
    ask: Redis fails over to a replica that missed thirty sales. How many consoles do you sell?
    reply: Thirty too many, unless the database checks too. Redis should only filter buyers, and PostgreSQL has the final say on each sale.
  - id: version-retry
    idea: hot-retries
    label: Uses optimistic retries on the hot stock count
    correction: Each sale makes all the other buyers fail and retry. A conditional decrement fails only when the product is sold out.
    central: true
    fixedBy: [decrement]
    ask: Five thousand buyers read the same version of the stock row. What happens after the first one commits?
    reply: The rest all retry, although stock is left. I’d drop the version and decrement where the stock is above zero, in one statement.
  - id: lock-while-paying
    idea: long-transaction
    label: Keeps the stock locked during payment
    correction: Every other buyer then waits for one payment. Commit a reservation with an expiry, and take the payment afterwards.
    central: true
    fixedBy: [reservation]
    ask: The first buyer’s payment takes two minutes. What are the other buyers doing?
    reply: They’re all waiting. I should commit a five-minute reservation straight away, and put the unit back if it isn’t paid in time.
  - id: fix-later
    idea: repair-later
    label: Sells first and checks the stock afterwards
    correction: With a million buyers, you would cancel or refund thousands of orders. Secure a unit before you confirm or charge.
    central: true
    fixedBy: [decrement, reservation]
    ask: Forty thousand people have paid before your count catches up. How do you avoid that next time?
    reply: I take the unit before the payment, with one update that decrements only if stock is left. If no row changes, I don’t charge.
  - id: more-servers
    idea: more-servers
    label: Sends the whole crowd in and relies on capacity
    correction: Every sale needs the same row, so more servers, replicas or connections only lengthen its queue. Limit how many buyers reach it.
    central: true
    fixedBy: [limit-crowd, hot-row]
    ask: Five hundred servers now update the same stock row. How many of them can change it at once?
    reply: One, because a row serves one transaction at a time. I need a waiting room that admits only as many buyers as the database can serve.
  - id: app-dedupe
    idea: lookup-dedupe
    label: Stops second orders only with a look-up or the browser
    correction: Two requests from one customer can both pass that check. Put a unique constraint on sale and customer.
    central: false
    fixedBy: [one-each]
    ask: A script sends ten orders for one account in the same millisecond. What refuses nine of them?
    reply: A unique constraint on sale and customer. Nine inserts fail, and their transactions roll back without using any stock.
  - id: never-returned
    idea: no-expiry
    label: Never returns unpaid units to the stock
    correction: Abandoned baskets then leave you “sold out” with consoles unsold. Give each reservation an expiry, and return its unit once.
    central: false
    fixedBy: [reservation]
    ask: The site says “sold out”, but only seven hundred buyers have paid. How do you sell the rest?
    reply: Reservations should expire after five minutes. A job cancels the unpaid ones and returns their units to the stock.
