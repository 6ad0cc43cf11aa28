trap:
  point: atomic-count
  ask: What if a server dies halfway through counting a customer’s first request, and that customer keeps sending?
  reply: The increment and the expiry are one Lua script, which Redis finishes even if my server dies. Either both happened or neither did, so the counter still resets and the customer isn’t blocked by mistake.
deciding: [atomic-count, redis-down]
whyNot:
  ask: Why not count in PostgreSQL, which never loses a count?
  reply: Every API call would wait for a durable write, and a busy customer’s calls would queue on one row. A lost count only lets some extra requests through, which is harmless here.
points:
  - id: no-lock
    idea: no-lock-needed
    label: One limit, and no lock
    topic: how fifty servers apply one limit
    text: All servers apply one limit, and no request waits for a lock that a crashed server could keep.
    advice: I keep a single count per customer across all fifty servers, and I take no lock.
    detail: A customer’s requests must add up in one place, whichever server they reach.
    case: Fifty separate counts allow five thousand requests. Or a server dies with the lock, and blocks that customer.
    level: mid
    weight: 2
    ask: A customer sends a burst to your fifty servers. Where do you count it, and do you lock?
    reply: All servers share one count per customer, and I wouldn’t use a lock. A lock makes requests wait for each other and adds two round trips, and a crashed holder blocks that customer.
    card:
      q: What does a lock around a rate limiter’s counter cost?
      a: Requests queue, each needs two more round trips, and a crashed holder blocks the customer.
      remember: "A rate limiter needs no lock: all servers share one count for each customer."
    groups:
      In a store that all servers share: [atomic, short-lock, by-address]
      On the servers themselves: [owner, own-count, split-limit]
    ways:
      - id: atomic
        says: The servers share one count per customer, and take no lock.
        words:
          - '(?:no|not (?:use|need|take|want) an?|without an?|skip the|not) (?:distributed )?(?:lock|locks|locking) ~~ (?:atomic\w*|wait\w*|queue\w*|latency|round trips?|slow\w*|contention|serial\w+)'
      - id: owner
        says: I route each customer to one server, and it keeps their count.
        words:
          - '(?:load balancer|gateway|rout\w+) ~ (?:consistent hash\w*|sticky|hash\w*) (?:on|by) (?:the )?customer ~~ (?:same|one) (?:app |api )?(?:server|instance|process)'
      - id: short-lock
        says: The servers share one count per customer, under a short lock.
        flaw: A customer’s requests wait for each other, and a crashed holder blocks them until its lock ends.
        design: { lock: redis }
      - id: own-count
        says: Each server keeps its own count, and allows the full hundred.
        flaw: Fifty servers that each allow a hundred requests allow five thousand.
        words:
          - '(?:key|counter) (?:is |per |for each |of |= |on |by )+(?:the )?(?:customer|user)(?: ?id)? (?:and |\+ |plus |per )(?:the )?(?:server|hostname|host|instance|pod)(?: ?id)?'
          - '(?:key|counter) (?:is |per |for each |of |= |on |by )+(?:the )?(?:server|hostname|host|instance|pod)(?: ?id)? (?:and |\+ |plus |per )(?:the )?(?:customer|user)'
          - 'key (?:\S+ ){0,3}(?:customer|user)(?: ?id)? (?:\+ minute \+ |and )?(?:hostname|server (?:name|id)|pod name|instance id)'
        unless: ['sum\w*|total|add\w* (?:them )?up|gossip\w*|merg\w+']
      - id: split-limit
        says: Each server allows up to a fiftieth of the limit.
        flaw: A customer whose requests reach one server is blocked after two, far below their limit.
      - id: by-address
        says: The servers share one count per IP address, and take no lock.
        flaw: Customers behind one address block each other, while a customer with many addresses gets the limit many times.
  - id: atomic-count
    idea: atomic-counter
    label: Counts that add up and reset
    topic: how you count a request
    text: Requests that arrive at once are all counted, and no crash leaves a count that never resets.
    advice: I count each request atomically, and the allowance comes back on time, even after a crash.
    detail: Every request must count, and neither crashes nor retries may prevent the reset.
    case: Two servers overwrite each other’s count. Or a count never resets, and blocks a customer who is within the limit.
    level: mid
    weight: 3
    ask: Two servers get a customer’s first requests at once, and either may crash. How exactly do you count them?
    reply: One Lua script that increments the counter and sets the expiry if the key is new. Redis runs it as one step, so no increment is lost and every counter resets.
    card:
      q: Which two things must a rate limiter do in one atomic Redis step?
      a: Increment the counter, and set its expiry if the key is new.
      remember: Count a request with one Lua script that increments, and sets the expiry only on a new key.
    groups:
      A counter: [one-step, minute-key, pipeline, restarts, get-set]
      A token bucket, or a sorted set: [get-set, bucket-script, request-log, same-member]
    ways:
      - id: one-step
        says: One Lua script increments, and sets the expiry only on a new key.
        design: { check: atomic }
        words:
          - '(?:[ph]?expir\w*|ttl|timer|lifetime|ex 60) ~~ (?:lua|script|multi|eval|atomically|(?:one|single|same|in a) (?:atomic )?(?:step|command|operation|transaction|call|shot))'
        unless:
          - 'pipelin\w+ ~ atomic\w*|atomic\w* ~ pipelin\w+'
          - "(?:after|once) the script|script returns|exec p?expire|setex|hgetall|earlier read|in the app|durable object"
      - id: minute-key
        says: I send `INCR` on a key named after the customer and the current minute.
        design: { check: atomic }
        words:
          - 'key (?:\S+ ){0,5}(?:customer|user|client)\w* (?:id )?(?:and |\+ |plus |per )?(?:the )?(?:current )?(?:minute|window)'
        also: ['incr\w*']
      - id: owner
        says: The one server that owns the customer counts atomically in its memory.
        isUnlisted: true
        design: { lock: owner }
        words:
          - '(?:load balancer|gateway|rout\w+) ~ (?:consistent hash\w*|sticky|hash\w*) (?:on|by) (?:the )?customer ~~ (?:same|one) (?:app |api )?(?:server|instance|process)'
          - "consumer partitioned by customer ~~ counts?"
      - id: pipeline
        says: I send `INCR`, then `EXPIRE`, on a key named after the customer alone.
        flaw: Even a pipeline is not atomic. A crash can leave a counter without an expiry, and resending `EXPIRE` with every request keeps it from resetting too.
        advice: One atomic script increments the counter, and sets the expiry only when the key is new.
        words: ['(?:incr\w*|expire) ~ pipelin\w+', 'pipelin\w+ ~ incr\w* ~ expire']
        unless:
          ['multi|lua|script|transaction\w*|(?:current|per|and|\+) (?:minute|window)|(?:minute|window) ~ in the key']
      - id: restarts
        says: One Lua script increments a key named after the customer alone, and always resets its expiry.
        flaw: A steady customer’s counter never resets, so you block them below their limit.
        advice: My script sets the expiry only when it creates the key, so the counter resets.
        words:
          - '(?<!(?:check|read|return|get)s? (?:the |its )?)(?:p?expire|expiry|ttl) (?:\S+ ){0,4}(?:on |with |for |after )?(?:every|each) (?:single )?(?:call|request|hit|time|increment|incr)'
          - '(?:refresh|reset|renew|restart|extend)\w* (?:the |its )?(?:\S+ ){0,2}(?:ttl|expiry)'
          - "(?:expiry|ttl) back to (?:60|sixty)"
        unless:
          - 'never (?:got a )?resets?|but it is not|early build|check\w* the ttl|remaining ttl|sorted set|zadd|zset|gcra|refill\w*|nx|is new|new key|(?:current|and|\+) (?:minute|window)|(?:minute|window) ~ in the key|(?:script|lua) ~ bucket|bucket ~ (?:script|lua)'
      - id: get-set
        says: Each server reads the count, checks it, and writes the new value.
        flaw: Two servers read the same count or bucket and overwrite each other, so requests go uncounted.
        design: { check: none }
      - id: bucket-script
        says: One atomic script updates the customer’s token bucket, and takes a token.
      - id: request-log
        says: One script adds to a sorted set, with a request id as member.
      - id: same-member
        says: One script adds to a sorted set, with the timestamp as member.
        flaw: Requests with the same timestamp become one member, so a burst counts as a single request.
        advice: Each member of my sorted set is a unique request id, so every request counts.
  - id: window-edge
    idea: window-edge
    label: A plan for bursts
    topic: how you handle a burst between two windows
    text: The design limits the burst around a reset, or accepts it knowingly.
    advice: A fixed window lets a double burst through at its edge, and I accept that here.
    detail: Fixed windows allow a double burst, and buckets must refill 100 a minute.
    case: Where two fixed windows meet, two hundred requests can pass in two seconds. Wrong numbers can also allow far more or fewer.
    level: senior
    weight: 2
    ask: A customer sends a hundred requests at 12:00:59 and a hundred more at 12:01:01. What happens?
    reply: A fixed window lets all two hundred through, because the counter resets between them. If that burst matters, I use a sliding window or a token bucket that refills steadily.
    card:
      q: A fixed window allows 100 requests a minute. How can a client send 200 in two seconds?
      a: It sends 100 just before the counter resets and 100 just after.
      remember: A fixed window lets twice the rate limit through around its reset. Limit that burst, or accept it knowingly.
    groups:
      A fixed or a sliding window: [accepted, sliding, aligned]
      A token bucket: [bucket, fast-refill, rounds-down]
    ways:
      - id: accepted
        says: My fixed window allows all two hundred, which does no harm here.
        words:
          - "(?:200|two hundred|double|twice|2 x) ~~ (?:boundary|edge|border|resets?|rollover|transition|back to back|two windows)"
        unless: ['(?:no|not|never) (?:\S+ ){0,2}(?:double|burst)|gcra|sorted set']
      - id: bucket
        says: My token bucket limits them, refilling 100 a minute and keeping fractions.
        advice: My token bucket refills steadily at 100 a minute, so no reset doubles a burst.
        words:
          - '(?:token|leaky) bucket|bucket ~ refill\w*'
        unless:
          - "refills? to full"
          - '(?:one|1) token ~ (?:every|per|a|each) (?:minute|second|sec)|(?:capacity|size) (?:of |is )?(?:[5-9]00|\d{4,})'
      - id: sliding
        says: My sliding sixty-second window refuses most of the second hundred.
        advice: A sliding window counts the last sixty seconds, so no reset doubles a burst.
        words:
          - "(?:sliding|rolling) (?:60 s )?(?:window|log|minute|counter)"
        unless: ["(?:like|into|gives you) a (?:sliding|rolling) window"]
      - id: aligned
        says: My fixed window is atomic and clock-aligned, and never allows all two hundred.
        flaw: A customer can still send a hundred just before the window resets and a hundred just after.
        words:
          - '(?:burst|spike) ~ (?:goes away|disappears|solved|fixed|avoided|prevented) ~ (?:align|sync)\w*'
          - '(?:align|synchroni[sz])\w* ~~ (?:prevents?|removes?|avoids?|stops?|fixes|so (?:there is )?no) (?:\S+ ){0,2}(?:burst|spike)s?'
          - "aligned ~ no (?:sixty|60) (?:second|s) (?:span|window|period) can"
      - id: fast-refill
        says: My token bucket limits them, refilling steadily at 100 a second.
        flaw: That allows a hundred requests a second, which is sixty times the limit.
        advice: My token bucket refills steadily at 100 a minute, so no reset doubles a burst.
        words:
          [
            'refill\w* ~ (?:100|hundred) (?:tokens )?(?:a|per|every|each) (?:second|sec|s)',
            "(?:100|hundred) tokens (?:a|per|every|each) (?:second|sec)",
          ]
      - id: long-window
        says: The allowance takes an hour to come back, which evens out bursts.
        isUnlisted: true
        flaw: A hundred requests then have to last an hour or more, so you block customers far below their limit.
        advice: The allowance comes back steadily, at 100 a minute, so no reset doubles a burst.
        words: ['(?:expire|expiry|ttl|ex) (?:\S+ ){0,3}(?:3600|86400|(?:an|one|1|24) hours?|(?:a|one|1) day)']
        unless:
          [
            'sorted set|zadd|zset|gcra|refill\w*|bucket|(?:current|and|\+|per) (?:minute|window)|(?:minute|window) ~ in the key',
          ]
      - id: rounds-down
        says: My token bucket limits them, refilling on each request and dropping fractions.
        flaw: Each request throws away the rest of its refill. A steady customer earns too few tokens, and is blocked below the limit.
        advice: My token bucket keeps fractions of a token, so it really refills 100 a minute.
  - id: redis-down
    idea: outage-choice
    label: An outage blocks no customer
    topic: how you handle an outage of the counters
    text: When the store that counts is down, customers within their limit are still served.
    advice: If the counters don’t answer within milliseconds, I fail open and let the request through.
    detail: Time out within milliseconds, and let any fallback allow a customer’s whole limit.
    case: Redis goes down, and customers within their limit are refused or left waiting. The limiter takes the API down.
    level: senior
    weight: 2
    ask: The store that holds your counts stops answering for five minutes. What happens to requests?
    reply: If Redis doesn’t answer within a few milliseconds, I allow the request and raise an alert, because extra requests do no harm. For login attempts, I’d refuse instead.
    card:
      q: The Redis behind your API’s rate limiter is down. Do you allow requests or refuse them?
      a: Allow them and raise an alert. Refuse only where extra requests are dangerous, such as logins.
      remember: If a rate limiter’s store is down, allow requests and alert. Refuse only dangerous ones, such as logins.
    ways:
      - id: allow
        says: I time out after a few milliseconds, fail open and raise an alert.
        words:
          - 'fail\w* open'
        unless: ['open (?:by |and )?return\w* (?:a )?(?:429|503)']
      - id: local
        says: Each server counts locally, up to the customer’s whole limit.
        advice: If the counters are down, each server counts locally, up to the customer’s whole limit.
        words:
          - "(?:down|unreachable|unavailable|dies|outage|away|not available) ~~ (?:generous|keep serving|full (?:bucket|limit))"
      - id: refuse
        says: I return a 429 until it recovers, which keeps the API protected.
        flaw: The limiter’s outage becomes the API’s, and customers are blocked by mistake.
        words:
          [
            'fail\w* open (?:by |and )return\w* (?:a )?(?:429|503)',
            'fail\w* open (?:that is|meaning|which means) (?:we |i )?return\w* (?:a )?(?:429|503)',
          ]
      - id: wait
        says: I retry for a few seconds, fail open and raise an alert.
        flaw: Every request hangs that long, so your servers fill up and the API is down anyway.
        words:
          - "(?:[2-9]|[1-6]0|15|two|three|five|ten|thirty|sixty) (?:s|sec|seconds?) timeout|timeout (?:of |is |to )?(?:[2-9]|[1-6]0|15|two|three|five|ten|thirty|sixty) (?:s|sec|seconds?)"
          - '(?:retr|wait|block|queue)\w* ~ until (?:redis|it) (?:is back|comes back|recovers|reconnects|answers)'
        unless: ["circuit|breaker|ms|milliseconds?"]
      - id: share
        says: Each server counts locally, up to its fiftieth of the limit.
        flaw: A customer whose requests reach one server is blocked after two.
        advice: If the counters are down, each server counts locally, up to the customer’s whole limit.
        words:
          [
            '(?:down|unreachable|unavailable|outage|fall\w* ?back) ~~ (?:fiftieth|(?:two|2) (?:requests )?(?:a|per) min\w*|(?:100|limit) (?:divided by )?(?:50|fifty))',
            "(?:down|unreachable|unavailable|outage) ~ its share ~ (?:two|2) requests",
          ]
  - id: scale-out
    idea: scale-out
    label: A way to scale
    topic: how you scale past one Redis
    text: The limiter keeps up when one store can no longer count every request.
    advice: I shard the counters by customer, so no single node sees every request.
    detail: Each node must take part of the traffic, without splitting a customer’s total.
    case: One node still counts every request, and falls behind. Or several nodes each give one customer the whole limit.
    level: staff
    weight: 1
    ask: Traffic grows a hundredfold, and one Redis can’t keep up. What do you change?
    reply: I shard the counters by customer across several Redis nodes. Each customer’s count stays on one node, so the script is still atomic and the limit still holds.
    card:
      q: One Redis can no longer count all of your API’s requests. What are two ways to scale the limiter?
      a: Shard the counters by customer, or let each server spend a small budget locally.
      remember: When one Redis cannot count all requests, shard the rate limiter’s counters by customer.
    ways:
      - id: shards
        says: I shard the counters across Redis nodes by customer.
      - id: replicas
        says: I add read replicas, and spread the increments over them.
        flaw: Replicas take no writes, so the primary still counts every request.
      - id: redlock
        says: I count on every node, and go by the majority, as Redlock does.
        flaw: Every node then handles every request, so the load on each stays the same.
      - id: by-server
        says: I shard the counters across Redis nodes by API server.
        flaw: A customer’s requests are counted on several nodes, and each allows the whole limit.
        words:
          - "(?:each|every) (?:api|app) server (?:is )?(?:pinned|assigned|mapped) to one"
          - 'shard\w* by (?:api |app )(?:server|host\w*)'
        unless:
          - 'sum\w*|merg\w+|shard\w* (?:\S+ ){0,2}(?:by|on) customer'
      - id: budgets
        says: Each server takes a small batch of tokens, which I reclaim when another runs out.
        advice: Each server takes tokens in small batches, so most requests never reach Redis.
mistakes:
  - id: lock-counter
    idea: needless-lock
    label: Takes a lock to count a request
    correction: Redis already increments atomically. A lock makes requests wait for each other, and a crashed holder blocks the customer.
    central: true
    fixedBy: [no-lock, atomic-count]
    ask: A server crashes while holding your biggest customer’s lock. What happens to their requests?
    reply: They all wait until the lock expires, so I’d drop the lock. One script increments the counter and sets its expiry if the key is new.
  - id: read-then-write
    idea: check-then-write
    label: Reads the count, then writes it back
    correction: Two servers can read the same count and overwrite each other. Let Redis increment it, and decide from the number it returns.
    central: true
    fixedBy: [atomic-count]
    ask: Fifty servers all read a count of 10 at the same moment. What is the count afterwards?
    reply: Eleven, so I’d lose forty-nine requests. Instead, Redis should increment the counter and set a new key’s expiry in one script, and I compare the number it returns.
  - id: separate-expire
    idea: two-step-expiry
    label: Sets the expiry in a second command
    correction: A crash after the first increment leaves a counter that never resets, which blocks the customer. Do both in one script.
    central: true
    fixedBy: [atomic-count]
    ask: Your server dies right after the increment that creates the key. When does that counter reset?
    reply: Never, and the customer ends up blocked. I’d put the increment and a new key’s expiry in one Lua script, so a key can’t exist without a TTL.
  - id: no-expiry
    idea: no-expiry
    label: Keeps counters without an expiry
    correction: Without an expiry, one missed reset blocks customers, or old keys fill Redis. Give each counter a TTL in the step that creates it.
    central: true
    fixedBy: [atomic-count]
    ask: A customer reaches a hundred, and no clean-up job runs tonight. What removes their counter?
    reply: Nothing would, so it has to expire by itself. The script that increments the counter also gives a new key a TTL of sixty seconds, in the same step.
  - id: expiry-restarts
    idea: expiry-restarts
    label: Restarts the counter’s expiry on every request
    correction: A steady customer’s counter then never resets, so you block them below their limit. Set the expiry only when the key is new.
    central: true
    fixedBy: [atomic-count]
    ask: A customer sends one request every ten seconds, all day. What is their count after twenty minutes?
    reply: It’s 120, so I’d block them by mistake. One script should increment the counter and set the expiry only when it creates the key.
  - id: local-count
    idea: local-mutex
    label: Lets each server count alone, with no shared total
    correction: Fifty servers that each allow a hundred requests allow five thousand. Splitting the limit evenly blocks customers whose traffic is uneven. Share the count in Redis.
    central: true
    fixedBy: [atomic-count, scale-out]
    ask: One customer’s requests all reach one server. Another’s spread across all fifty. What limit does each get?
    reply: One gets fifty times as much as the other. They need a shared counter in Redis, with one script that increments it and sets the expiry if the key is new.
  - id: fail-closed
    idea: fail-closed
    label: Blocks customers when Redis is down
    correction: A limiter outage then becomes an API outage. Extra requests do no harm here, so allow them and raise an alert.
    central: true
    fixedBy: [redis-down]
    ask: Redis restarts, and a customer sends their first request of the day. Should it fail?
    reply: No, we must not block a customer by mistake. While Redis is down, I let requests through and alert the on-call engineer.
  - id: never-down
    idea: single-server
    label: Assumes that Redis is always available
    correction: Redis restarts, networks fail and a failover takes time. Set a short timeout, and decide what happens to the request.
    central: false
    fixedBy: [redis-down]
    ask: A network fault cuts your servers off from Redis. What does the next request do?
    reply: The call to Redis times out after a few milliseconds. I then allow the request without counting it and raise an alert.
  - id: window-exact
    idea: window-exact
    label: Denies that a fixed window allows bursts
    correction: A customer can send a hundred requests just before the reset and a hundred just after. Accept that burst, or use a sliding window.
    central: false
    fixedBy: [window-edge]
    ask: Your logs show two hundred accepted requests from one customer in three seconds. How did that happen?
    reply: They sent a hundred at the end of one window and a hundred at the start of the next. A sliding window or a token bucket limits that burst.
  - id: heavy-store
    idea: overbuilt
    label: Counts every request in a database or consensus store
    correction: Every request then waits for a durable write, although this limit can be approximate. Count in the Redis that you already run.
    central: true
    fixedBy: [atomic-count]
    ask: Every API call now waits for a disk write. What would a lost count really cost you?
    reply: Only a few extra requests, which do no harm. I’d count in Redis instead, with one script that increments the key and sets its expiry if it is new.
