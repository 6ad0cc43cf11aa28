trap:
  point: guarded-write
  ask: What if both guests see Wednesday’s last room as free, and press “Book” in the same millisecond?
  reply: Both updates need Wednesday’s row, so the database runs them in turn. Each subtracts one only where a room is left. The second finds zero, so I roll back that guest’s whole stay.
deciding: [guarded-write, all-or-none]
whyNot:
  ask: Why not take a Redis lock on each night?
  reply: A Redis lock can expire during a pause, so PostgreSQL must still refuse the second guest. Once it does, five locks only add round trips and ways to fail.
points:
  - id: night-rows
    idea: row-per-unit
    label: Overlapping stays are detected
    topic: how you detect overlapping stays
    text: Two stays with different dates compete for every night that they share.
    advice: I keep a stock row per night, and a stay takes every night before check-out.
    detail: Stays must compete for every shared night, but never for the check-out day.
    case: Stays with different dates never meet, so both get Wednesday’s last room. Or each stay also takes its check-out night.
    level: mid
    weight: 2
    ask: Two stays have different dates, but share Wednesday night. How do you detect the clash?
    reply: I keep one stock row per room type and night, with the number of rooms left. Both stays need Wednesday’s row, so that is where they meet.
    card:
      q: A hotel sells room types for stays that can overlap. How do you store its stock?
      a: One row per room type and night, with the number of rooms left.
      remember: Keep one stock row per room type and night. A stay takes each night, but not the check-out day.
    groups:
      Stock rows or keys, by date: [stock-rows, check-in, both-dates, check-out-day]
      A search of the bookings, or a constraint: [rooms, counted, lock-bookings]
    ways:
      - id: stock-rows
        says: Each takes a stock row per night, excluding check-out day.
        words:
          - '(?:each|that|every) night is (?:counter|row|stock|inventory)|rows? per (?:\S+ ){0,3}per night'
      - id: rooms
        says: A constraint forbids overlapping nights in one room.
        advice: A constraint rejects overlapping dates for the same room, not counting the check-out day.
        design: { check: unique }
        words:
          - '(?:exclusion constraint|exclude using) ~~ (?:date ?range|tsrange|tstzrange|range|&&|dates|overlap\w*)'
        unless: ["(?:guest|booking|customer|user) ?id with =|(?:night|date) (?:and )?(?:guest|customer|user)(?: ?id)?"]
      - id: counted
        says: I count bookings per night, and serialise competing transactions.
        advice: I count the bookings for each night, and serialise the transactions that compete.
        words:
          - "(?:busiest|fullest) night is (?:below|under) (?:the )?capacity"
        also:
          [
            'serializable|lock\w* ~ (?:room ?type|hotel)|advisory|(?:single|one) (?:consumer|writer|actor)|durable object',
          ]
      - id: check-in
        says: Each takes the stock row for its check-in date.
        flaw: Stays from Monday and from Wednesday have different keys, and both need Wednesday night.
        words:
          - '(?:rows?|key|unique|lock|counter) (?:\S+ ){0,2}(?:per|on|for each|by) (?:room ?)?(?:type|id)? ?(?:and |per |\+ )?(?:check ?in|arrival|start) (?:date|day)'
          - '(?:unique|primarykey) (?:\S+ ){0,5}check ?in (?:date )?(?:and )?check ?out'
        unless: ["exclusion|exclude|identical|(?:per|each|every) night ~ rows?|rows? ~ (?:per|each|every) night"]
      - id: both-dates
        says: Each takes a key made of its check-in and check-out dates.
        flaw: Monday to Thursday and Wednesday to Saturday are different keys, and both stays need Wednesday night.
      - id: lock-bookings
        says: I lock the existing bookings that overlap, with `FOR UPDATE`.
        flaw: A row lock covers only bookings that exist, so both guests find room and insert.
        advice: I count the bookings for each night, and serialise the transactions that compete.
        design: { lock: none, check: none }
      - id: check-out-day
        says: Each takes the stock rows `BETWEEN` check-in and check-out, inclusive.
        flaw: "`BETWEEN` includes the check-out date, so each stay takes one night too many."
        words:
          - 'where ~~ (?:night|date|day) between (?:\S+ )?check ?in and (?:\S+ )?check ?out'
        typed: between\s+[:$@]?check_?in\s+and\s+[:$@]?check_?out\b(?!\s*(?:-|minus))
  - id: guarded-write
    idea: conditional-write
    label: No night is oversold
    topic: how you protect a night’s last room
    text: Guests who book at once never take more rooms than a night has left.
    advice: The database accepts my write only if that night still has a room left.
    detail: Your check must refuse at zero, even when two guests book at once.
    case: Two guests both get Wednesday’s last room, or one books it when none is left.
    level: mid
    weight: 3
    ask: Two servers both see one room left on Wednesday. What stops the second one?
    reply: The update subtracts one only where the count is above zero. The second update waits for the first, finds zero and does not change that row.
    card:
      q: Two guests both see one hotel room left for a night. How do you write so that only one gets it?
      a: Subtract one in an update with the condition `rooms > 0`, and check that the row changed.
      remember: To avoid overbooking a night, decrement its stock `WHERE rooms_left > 0`.
    condition:
      names:
        wanted: '\$(?:n|qty|quantity|rooms|requested|wanted)'
        booked: '\w*(?:booked|reserved|sold|taken|used)\w*'
        total: '\$?\w*(?:total|capacity|allotment)\w*'
        left: '\w*(?:left|avail|remaining|free)\w*|rooms|stock|inventory|qty|quantity'
      constants: { wanted: 1 }
      # Giving stock back needs another condition, and so does a count that is read after the write.
      near: '^(?!.*\b(?:(?:booked|reserved|sold|taken) -|(?:stock|left|available) \+|decr|decrby|returned|returns) )\S*'
      rows:
        - { case: Wednesday has no room left, values: { left: 0, booked: 1, total: 1 }, passes: false }
        - { case: Ann asks for Wednesday’s last room, values: { left: 1, booked: 0, total: 1 }, passes: true }
    groups:
      A decrement with a condition, or a constraint: [room-left, constraint, not-negative, read-first]
      A lock: [row-lock, read-first, before-turn, outside-lock]
      A transaction, or a version check: [in-turn, read-first]
    ways:
      - id: room-left
        says: I decrement the stock `WHERE rooms_left > 0`.
        condition: left > 0
        words:
          - '(?:update|subtract|decrement|lower|take|reduc|minus|increment|deduct|condition|decreas|knock)\w* ~~ (?:if|when|where|while|condition\w*|provided|as long as|guard\w*|requires?|has|in the case) ~ (?:(?:rooms?|one|something|any|some|stock) (?:is |are )?(?:still )?(?:left|available|free|remains?)|>= 1|(?:above|than|over|>) (?:zero|0)|at least (?:one|1)|positive|(?:is|has) (?:still )?(?:a room|stock|availability|space|capacity)|(?:below|under|less than|<) (?:the )?(?:total|capacity))'
      - id: constraint
        says: A database constraint refuses the booking that would oversell.
        design: { check: unique }
        words:
          - 'check (?:constraint )?(?:\S+ ){0,4}(?:>= 0|<= (?:total|capacity)\w*|non negative)'
          - '(?:unique|primarykey) (?:\S+ ){0,3}room (?:id |number |no )?(?:and |\+ )?(?:night|date|day)'
        unless:
          - '(?:guest|booking|customer|user) ?id with =|(?:night|date) (?:and )?(?:guest|customer|user)(?: ?id)?|writ\w+ back'
      - id: row-lock
        says: I lock the stock `FOR UPDATE` first, then check and book.
        advice: I lock the stock rows first, and only then check for a room and book it.
        design: { lock: sql }
        words:
          - '(?:forupdate|lock\w* (?:\S+ ){0,4}rows?|advisory (?:\S+ )?lock) ~~ (?:check|verif|see|if|make sure|count|recount)\w* ~ (?:each|every|all|rooms?|availab\w+|left|subtract|decrement|spaces?)'
        also: ['forupdate|skip locked|lock\w* (?:\S+ ){0,4}rows?|advisory']
        unless:
          [
            "(?:overlapping|existing) (?:bookings|reservations) ~ forupdate|forupdate ~ (?:overlapping|existing) (?:bookings|reservations)|redis|redlock",
          ]
      - id: in-turn
        says: Its write hits a version conflict, as under serializable isolation.
        advice: If two guests race for the last room, the database detects the conflict and aborts one.
        words:
          - "(?:where|and|if) version (?:=|is|still|matches)|version check|expected version"
        also: ['retr\w+|start (?:over|again)|try again|consumer|writer|actor|durable object']
      - id: not-negative
        says: I decrement the stock `WHERE rooms_left >= 0`.
        condition: left >= 0
        flaw: "Wednesday has no room left: your condition lets that through."
        design: { check: none }
        words:
          - '(?:subtract|decrement|lower)\w* ~~ (?:if|when|where|while|as long as) ~ (?:is (?:zero|0) or more|at least (?:zero|0)|(?:count|n) >= 0)'
      - id: read-first
        says: One transaction around my count and insert is enough, even below serializable.
        flaw: Both guests count before either inserts, so both commit.
        advice: I count and insert at serializable isolation, so the database aborts one of the two bookings.
        design: { lock: none, check: none }
      - id: before-turn
        says: I check the stock first, then take the lock and book.
        flaw: Both guests see the last room before either locks or writes, so both book it.
        advice: I lock the stock rows first, and only then check for a room and book it.
      - id: type-lock
        says: I lock the room type’s row first, then count and insert.
        advice: I lock the room type’s row first, and only then count the bookings and insert.
        isUnlisted: true
      - id: outside-lock
        says: A lock in my application, such as a Redis lock, refuses it.
        flaw: A Redis lock can expire during a pause, and a mutex covers one server. Two guests then book the last room.
  - id: all-or-none
    idea: one-transaction
    label: All nights or none
    topic: how you avoid booking part of a stay
    text: A guest gets every night of the stay or none, even if one night is full or the server crashes.
    advice: I check that I got all five nights, and otherwise roll back the whole transaction.
    detail: An update skips a full night silently, and a crash skips your error handler.
    case: The guest is left with part of a stay, and no other guest can book those nights.
    level: mid
    weight: 3
    ask: One of five nights just sold out. How do you avoid booking the other four?
    reply: All nights are in one transaction. I compare the number of changed rows with the number of nights. Four is too few, so I roll back, and nothing is booked.
    card:
      q: Your conditional update for a five-night stay changes four rows and raises no error. What must your code do?
      a: Roll back the transaction. Commit only if the row count equals the number of nights.
      remember: Book a stay in one transaction, and commit only after checking that you got every night.
    groups:
      One transaction, or one row: [roll-back, one-write, any-row, no-count]
      I give the other nights back: [saga, handler]
    ways:
      - id: roll-back
        says: I commit only after checking that I got all five nights.
        words:
          - '(?:fewer|less|any|<|!=|short|missing|full|mismatch|otherwise|else|miss|sold out|fails?|violat\w+|error|only (?:get )?four|must (?:equal|match|be)|not (?:all|five|5|equal|match)) ~~ (?:rollback|rolling back|roll\w* (?:\S+ ){1,3}back|abort\w*|undo\w*)'
        also: ['transaction|begin|commit\w*|rollback']
        unless: ["savepoint|(?:row ?count|rows) ~ after (?:the )?commit"]
      - id: one-write
        says: The whole stay is a single row, so it can’t split.
        advice: The whole stay is a single row, so a guest gets every night or none.
        words:
          - 'insert\w* (?:one|a single) (?:booking|hold|reservation) (?:row|for the)'
      - id: saga
        says: A durable saga gives them back, even after a crash.
        advice: If I miss a night, a durable saga gives the others back, even after a crash.
        words:
          - '(?:fails?|full) ~ compensat\w+ ~ (?:releas|undo|return)\w*'
        also: ['durabl\w+|temporal|step functions|crash\w*']
      - id: any-row
        says: I commit only if the update’s total row count is above zero.
        flaw: With one night full, the update still changes the other four, and part of a stay commits.
        words:
          - '(?:if|when|as long as) (?:at least (?:one|1)|any|some) (?:rows?|nights?) (?:\S+ ){0,4}commit\w*'
          - 'commit\w* (?:only )?(?:if|when|as long as) (?:at least (?:one|1) rows?|any rows?|(?:the )?(?:row ?count|rows affected|affected rows) (?:is )?(?:>|above|greater than|more than) (?:0|zero))'
          - '(?:if|when) (?:the )?(?:row ?count|rows affected|affected rows) (?:is )?(?:>|above|greater than|more than) (?:0|zero) (?:\S+ ){0,2}commit\w*'
          - "rollback only (?:if|when) (?:zero|0|no) rows?"
          - '(?:postgres|database) (?:rollback|rolls \S+ back) (?:by itself|automatically|on its own) ~ (?:not match|no rows?|(?:zero|0) rows?)'
          - '(?:if|when) (?:the )?(?:row ?count|rows affected|affected rows) (?:is at least|>=) (?:1|one) (?:\S+ ){0,2}commit\w*'
        unless: ["(?:each|every) (?:night is )?(?:update|statement)|for each night|loop"]
      - id: handler
        says: I commit night by night, and my catch block returns them if one fails.
        flaw: A server that dies halfway runs no error handler, so part of a stay remains booked.
        advice: If I miss a night, a durable saga gives the others back, even after a crash.
        words:
          - '(?:each|every) night (?:\S+ ){0,2}(?:commits? (?:on its own|separately|by itself)|(?:its own|a separate) transaction)'
          - 'commit\w* (?:after )?(?:each|every) night|(?:one|a|separate) transaction (?:per|for each) night'
        unless: ['saga|strands?|suggest\w*|workflow|temporal']
      - id: no-count
        says: My update’s `WHERE` fails on that night, and PostgreSQL aborts the whole transaction.
        flaw: The update skips the full night and raises no error, so the other four nights commit.
  - id: date-order
    idea: lock-order
    label: Overlapping bookings both finish
    topic: how you handle deadlocks
    text: Bookings that need the same nights never stay stuck waiting for each other.
    advice: Every booking explicitly locks its nights in date order, so two bookings can’t deadlock.
    detail: Without a retry, every booking needs the same explicit lock order.
    case: One booking holds Tuesday and waits for Wednesday, and the other does the reverse. The database aborts one, and that guest gets an error.
    level: senior
    weight: 2
    ask: Two bookings both need Tuesday and Wednesday. What if they deadlock?
    reply: Every booking locks its nights in date order, earliest first. The second booking then waits at Tuesday before it takes Wednesday, so they cannot deadlock.
    card:
      q: Two hotel bookings each lock several of the same nights. How do you prevent a deadlock?
      a: Lock the rows in the same order everywhere, such as by date.
      remember: Bookings cannot deadlock if each explicitly locks its nights in date order.
    groups:
      The way that I lock the nights prevents it: [by-date, only-one, scarcest, one-update]
      One of them fails, and may retry: [retry, turn-away]
    ways:
      - id: by-date
        says: Every booking explicitly locks its nights in date order.
        words:
          - '(?:date|night|chronological|calendar|ascending) order|(?:order|ordered|sorted|sort\w*) (?:\S+ ){0,2}by (?:stay )?(?:date|night|day)|ascending (?:dates?|nights?)|earliest (?:\S+ )?first|chronologically'
        unless: ["descending"]
      - id: retry
        says: PostgreSQL aborts one of them, and I retry it.
        advice: If two bookings deadlock, PostgreSQL aborts one, and I retry it.
        words:
          - '(?:deadlock|40 p 01|40001|serialization|conflict)\w* ~ retr\w+'
          - '(?:one|loser) (?:aborts|is aborted) (?:and )?retr\w+'
      - id: only-one
        says: They can’t, since each waits for one lock at most.
        advice: Each booking waits for one lock at most, so bookings can’t deadlock.
        words:
          - '(?:one|single) (?:\S+ )?(?:row|lock|consumer|writer|actor|insert) ~~ (?:no|not|never|nothing to) (?:\S+ )?(?:deadlocks?|lock order\w*)'
          - "(?:stay|booking) is (?:just )?(?:one|a single) (?:insert|row)"
          - "(?:single|one) (?:row|document) ~~ nothing can deadlock"
          - "(?:tokens?|slots?|units?) ~~ skip locked"
      - id: scarcest
        says: Each booking locks in the order that suits it, such as scarcest night first.
        flaw: Counts and requests differ, so two bookings can pick opposite orders and deadlock.
        words:
          - '(?:lock|take|order|sort|start)\w* ~ (?:scarcest|busiest|fullest|tightest|cheapest|most (?:contended|popular|booked)|(?:fewest|least|lowest) (?:rooms|stock|availab\w+))'
          - '(?:lock|take)\w* ~ (?:random order|(?:whatever|whichever) order|order (?:that )?the (?:guest|client|user|request) \w+)'
          - "nights from (?:the )?(?:scarcest|fullest|busiest) to"
        unless: ['order by|date order|ascending|sorted|retr\w+']
      - id: one-update
        says: They can’t, since all five rows are in the same `UPDATE`.
        flaw: An update locks rows as it finds them, so two query plans can take opposite orders.
      - id: turn-away
        says: "Neither waits: a booking that meets a lock hears “sold out”."
        flaw: Two guests book at once, and one is turned away although rooms are left.
        advice: A booking that meets a lock waits, and all bookings lock their nights in date order.
  - id: expiring-hold
    idea: expiring-hold
    label: A hold that expires
    topic: how you hold the nights during payment
    text: A guest keeps the nights for ten minutes. Then they return once, and a late payment cannot confirm them.
    advice: After ten minutes, I atomically release the hold if it’s still unpaid, and late payments fail.
    detail: Confirming a hold and returning its nights must each check it’s still open.
    case: Nights return twice, or are resold and then paid late, so you oversell. A short hold fails the guest; an open transaction blocks others.
    level: senior
    weight: 2
    ask: A guest leaves the payment page open, and pays an hour later. What happens to those nights?
    reply: The reservation is stored as a hold that expires after ten minutes. A job marks it expired and returns the nights in one transaction. I confirm only if the hold is still valid, so a late guest starts again.
    card:
      q: How do you keep five hotel nights for a guest who is paying, without an open transaction?
      a: Commit a hold with an expiry. Confirm it only while it is valid; otherwise return the nights once.
      remember: Free an expired hold’s nights in one transaction, only if they are still held, and refuse late payments.
    groups:
      They are freed after ten minutes or more: [stored, blind-confirm, returns-twice, blind-release]
      They are freed sooner, or never: [short, open-transaction]
    ways:
      - id: stored
        says: After ten minutes, one transaction frees them only if still held, and late payments fail.
        words:
          - '(?:conf[ir]{2}m|finali[sz]|convert|promot|pay|complet)\w* ~~ (?:if|when|while|where|condition\w*|check\w*|provided|requires?|as long as|verif\w+|guard\w*|re ?check\w*) ~ (?:stil+|mine|ours|valid|unexpired|live|active|held|pending|hold)'
        also: ['expir\w+|until|ttl|deadline|timer|timeout|lapse\w*|(?:ten|10) min\w*']
        unless: ['confirm\w* ~~ (?:expires at|until) < now']
      - id: workflow
        says: A durable ten-minute timer races the payment, and only the first takes effect.
        isUnlisted: true
        words:
          - "payment signal ~ timer|timer ~ payment signal"
      - id: blind-confirm
        says: After ten minutes, one transaction frees them, and late payments still confirm the stay.
        flaw: The nights return and are sold again. Then a late payment confirms them for a second guest.
        words:
          - 'confirm\w* ~~ (?:(?:regardless of|no matter) (?:whether|the hold|expiry)|expired or not|even (?:if|when|after) ~ (?:expired|lapsed|ran out))'
          - '(?:confirm|mark|set)\w* ~ (?:unconditionally|by (?:its )?id (?:alone|only)|without (?:re )?check\w*)'
          - 'late payments? (?:\S+ ){0,2}(?:still|always) (?:accepted|confirms?|honou?red)'
      - id: returns-twice
        says: Each run of my expiry handler restocks, in a commit that touches only the stock.
        flaw: A second run finds the same hold before anything marks it as returned. It adds the nights again, and you oversell.
        advice: One transaction closes an expired hold and restocks its nights, only if it’s still held.
        words:
          - '(?:add|return|increment|give)\w* ~~ (?:leaves? (?:the )?(?:holds?|reservations?|them) (?:as|untouched|unchanged|in place)|without (?:marking|changing|updating|deleting))'
          - '(?:add|return|increment)\w* ~ back ~ (?:then|afterwards|later) ~ (?:mark|delet)\w* ~ (?:separate|second|another) (?:transaction|step|statement)'
          - '(?:add|return|give)\w* ~ back and commit ~ (?:second|separate|another) transaction ~ expired'
      - id: short
        says: Within five minutes, one transaction frees them, and late payments fail.
        flaw: The guest was promised ten minutes, and loses the nights while still paying.
        words:
          - '(?:hold|reservation)s? (?:\S+ ){0,2}(?:expires?|lasts?|expiry|ttl|for) (?:after |in |of |is |for )?(?:(?:[1-5]|one|two|three|four|five) min\w*|(?:30|60|90|thirty|sixty) (?:s|sec\w*))'
          - '(?:expiry|deadline|until|expires at) (?:\S+ ){0,3}now (?:\+|plus) (?:interval )?(?:(?:[1-5]|one|two|three|four|five) min\w*|(?:30|60|90|thirty|sixty) (?:s|sec\w*))'
        unless: ['renew\w*|extend\w*|heartbeat|refresh\w*']
      - id: open-transaction
        says: The transaction keeps the rows locked until the payment ends.
        flaw: Every guest who needs one of those nights waits for the payment, even when rooms are left.
        design: { lock: open-transaction }
      - id: blind-release
        says: After ten minutes, a timer cancels the hold unconditionally.
        flaw: The guest pays just before the timer’s write. Their nights go back on sale, and you sell them again.
  - id: request-key
    idea: idempotency-key
    label: A retry books only once
    topic: how you recognise a repeated booking
    text: A retry of a booking that has committed takes no second room.
    advice: The form resends the same idempotency key, which the booking stores under a unique constraint.
    detail: The id must exist before the first press, and commit with the booking.
    case: The second press looks like a new booking, so the guest gets two rooms.
    level: staff
    weight: 1
    ask: The booking commits, but the reply is lost and the guest presses “Book” again. What stops a second booking?
    reply: The form carries a reservation id as its idempotency key. I insert it under a unique constraint along with the stock change, so a retry gets the first reservation back.
    card:
      q: A hotel booking lowers a stock count. How do you stop a retry from lowering it again?
      a: Insert the request’s reservation id under a unique constraint, in the same transaction.
      remember: A retried booking repeats its idempotency key, which is unique and commits with the booking.
    ways:
      - id: form-id
        says: The form repeats its idempotency key, which is unique in the booking’s commit.
      - id: server-id
        says: Each request gets a new idempotency key, which is unique in the booking’s commit.
        flaw: The retry gets a new id, so it takes a second room.
        words:
          - '(?:server|backend|api) (?:generat|creat|mint)\w* ~ (?:id|key|uuid) ~ (?:each|every|per) (?:request|attempt|retry)'
          - '(?:new|fresh) (?:\S+ ){0,2}(?:key|uuid|id) (?:for|on|per|with) (?:each |every )?(?:retry|attempt|click|press)'
      - id: condition
        says: My atomic check for a free room refuses the repeat.
        flaw: While rooms are left, the condition passes again and the retry takes another.
      - id: saved-apart
        says: The form’s idempotency key is saved in its own step, say in Redis.
        flaw: A crash separates the id from the booking. The retry then takes a second room, or is dropped although nothing was booked.
        advice: I save the idempotency key under a unique constraint, in the booking’s own transaction.
mistakes:
  - id: check-then-write
    idea: check-then-write
    label: Checks availability, then books in a separate step
    correction: Two guests can both see the last room before either writes, however fresh the check is. Put the condition in the update.
    central: true
    fixedBy: [guarded-write]
    ask: Two guests both pass your availability check before either booking is saved. Who gets the last room?
    reply: Both would. The check must be part of the write, so I subtract one only where a room is left.
  - id: plain-transaction
    idea: plain-transaction
    label: Says an ordinary transaction or a snapshot stops the race
    correction: Without serializable isolation, two transactions can both count the bookings, insert and commit. Make them update the same stock rows, with a condition.
    central: true
    fixedBy: [guarded-write]
    ask: Two transactions each see one room left, and each inserts its own reservation. Why would either one fail?
    reply: Neither would, because they write different rows. Both must update that night’s stock row, and only if the count is above zero.
  - id: partial-stay
    idea: separate-commits
    label: Commits some nights without securing the others
    correction: A full night or a crash leaves part of a stay booked. Use one transaction, and roll back unless every night’s row changed.
    central: true
    fixedBy: [all-or-none]
    ask: Monday and Tuesday are saved, Wednesday is full, and your server crashes. What does the guest have?
    reply: Part of a stay, which is wrong. I’d take all nights in one transaction and roll back unless the row count equals the number of nights.
  - id: lock-alone
    idea: lock-alone
    label: Relies only on a lock outside the database
    correction: A distributed lock can expire while its holder pauses, and a mutex covers only one server. Let the stock update refuse the second guest.
    central: true
    fixedBy: [guarded-write]
    ask: Your server sees one room left and freezes. Another server sells that room. What stops the first when it wakes up?
    reply: The lock cannot. The update must lower the stock only if a room is left, so the database refuses the late write.
    onlyWith: lock
  - id: lock-during-checkout
    idea: long-transaction
    label: Holds locks while the guest pays
    correction: Every other guest who needs one of those nights waits, even when rooms are left. Commit a hold with an expiry before payment starts.
    central: true
    fixedBy: [expiring-hold]
    ask: One guest takes nine minutes to pay. Thirty rooms are free on those nights. What happens to other guests?
    reply: They would all wait. I’d commit a pending reservation that expires in ten minutes, and confirm it after payment only if it is still valid.
    onlyWith: lock
  - id: misses-overlap
    idea: misses-overlap
    label: Uses a key or count that ignores how stays overlap
    correction: Stays with different dates can share a night. A unique key or a single total misses that overlap. Keep a stock row for each night.
    central: true
    fixedBy: [night-rows]
    ask: One stay is Monday to Saturday, another is only Wednesday night. Where does your design notice the conflict?
    reply: It doesn’t yet. I need one stock row per room type and night, so that both stays change Wednesday’s row.
  - id: locks-existing
    idea: locks-missing-row
    label: Expects locks on existing bookings to stop a new one
    correction: In PostgreSQL, a row lock covers only rows that exist, so both guests can insert. Update a stock row per night, or use an exclusion constraint.
    central: true
    fixedBy: [night-rows, guarded-write]
    ask: The only suite has no bookings that week, and two guests ask together. Which row does your query lock?
    reply: None, so both would insert. I’d create a stock row per room type and night in advance, and lower it only if a room is left.
  - id: any-order
    idea: any-order
    label: Says the order of locking the nights does not matter
    correction: Two bookings can each hold a night that the other needs. Both stall until one is aborted. Lock the nights in date order.
    central: false
    fixedBy: [date-order]
    ask: Two bookings lock the same two nights, starting from opposite ends. What happens?
    reply: They deadlock, and PostgreSQL aborts one. To avoid that, I always lock the nights in date order.
  - id: repair-later
    idea: repair-later
    label: Confirms bookings first and fixes overselling later
    correction: By then, two guests have a confirmation for the last room. Take the stock before you confirm. Put any planned overbooking limit in the condition.
    central: true
    fixedBy: [guarded-write]
    ask: Twenty guests book the last room before your system catches up. How could you have refused nineteen immediately?
    reply: By taking the stock in the booking request. The update subtracts one only where a room is left, so nineteen requests fail before I confirm anything.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses the database’s check or transaction as unnecessary
    correction: The condition stops overselling, and the transaction stops partial stays. Only the database sees every write, so enforce both there.
    central: true
    fixedBy: [guarded-write, all-or-none]
    ask: A five-night booking reaches the database just after Wednesday sells out. What refuses it?
    reply: Nothing would, so I need the check. I lower each night only if a room is left, all in one transaction, and roll back if any night is full.
