points:
  - id: atomic-acquire
    label: One SET with NX and an expiry
    text: Acquires with one command that creates the key only if it is absent and sets its expiry (`SET … NX PX`).
    advice: Create the key and its expiry in one command, only if absent.
    lesson: redis
    level: mid
    weight: 3
    ask: Two workers want the lock at once, and either could crash at any moment. What exactly do they send?
    reply: One SET with NX and PX. It creates the key only if it is absent and sets the expiry in the same command. One worker wins, and a crash cannot leave the lock stuck.
    card:
      q: Why do `NX` and `PX` belong in the same `SET` when you acquire a Redis lock?
      a: A crash between two separate commands would leave a lock that never expires.
  - id: unique-value
    label: A unique value for each attempt
    text: Stores a random value for each attempt, so that a worker can recognise its own lock.
    advice: Put a new random value in the key for each attempt.
    lesson: redis
    level: mid
    weight: 2
    ask: What do you store in the key, and why?
    reply: A random value, such as a UUID, that is new for each attempt. It lets a worker tell its own lock from the next holder’s.
    card:
      q: Why is the host name a poor value for a Redis lock?
      a: Two attempts on one host could release each other’s locks. Use a random value for each attempt.
  - id: safe-release
    label: Compare and delete in one step
    text: Releases with an atomic compare-and-delete, so that a late worker cannot delete the next holder’s lock.
    advice: Delete the key only if it holds your value, in one step.
    lesson: redis
    level: mid
    weight: 3
    ask: A finishes late, and the lock already belongs to B. What does A’s release do?
    reply: Nothing. Release is a Lua script that compares the value and deletes the key only if it is still mine, in one atomic step.
    card:
      q: How do you release a Redis lock that may already have passed to another worker?
      a: Compare the value and delete in one step, with a Lua script or `DELEX … IFEQ`.
  - id: renewal
    label: A short TTL with renewal
    text: Keeps the TTL short, extends it while the lock is still its own, and stops the work if that fails.
    advice: Extend a short TTL while you work, and stop if that fails.
    lesson: redis
    level: senior
    weight: 2
    ask: One report takes ten minutes. Another worker crashes after two seconds. How does your lock handle both?
    reply: I use a thirty-second TTL, and a watchdog extends it every ten seconds if the value is still mine. If the extension fails, the worker stops. After a crash, the key expires quickly.
    card:
      q: Work under a Redis lock takes one to ten minutes. How do you set the TTL?
      a: Keep it short and extend it with an ownership check. Stop if the extension fails.
  - id: best-effort
    label: A rare duplicate is acceptable
    text: Says that a pause or a lost key can still let two workers run, and accepts this because a duplicate only wastes work.
    advice: Say how two workers can still run, and why that is acceptable.
    lesson: redis
    level: staff
    weight: 2
    ask: What can you promise the team about this lock, and is that enough here?
    reply: It is best effort. A long pause or a Redis restart can still let two workers run. That only wastes one render, so I accept it. I would not protect money with this lock.
    card:
      q: A pause or restart can give a Redis lock two holders. When is it still a good choice?
      a: When a duplicate only wastes work and cannot damage data.
  - id: backoff
    label: Other workers back off
    text: Has the other workers retry after a random delay, up to a deadline, or move on to other work.
    advice: Say what a worker does when the lock is taken.
    lesson: redis
    level: senior
    weight: 1
    ask: Nineteen workers find the lock taken. What do they do next?
    reply: They retry after a random delay and give up at a deadline, or move on to another job. Before rendering, they check whether the report already exists.
    card:
      q: Your `SET … NX` returns nil because the Redis lock is taken. How should you retry?
      a: After a random delay, and only up to a deadline.
mistakes:
  - id: two-step-expiry
    label: Sets the expiry in a second command
    correction: A crash between the two commands leaves a lock that never expires. Use one `SET` with `NX` and `PX`.
    lesson: redis
    central: true
    fixedBy: [atomic-acquire]
    ask: The worker is killed right after it creates the key. When is the lock free again?
    reply: Never, with two commands. I’d use a single SET with NX and PX, so the key and its expiry are created together.
  - id: set-without-nx
    label: Takes the lock with a plain SET, or checks first
    correction: Two workers can both see no key, and a plain `SET` succeeds for both. With `NX`, Redis checks and writes in one step.
    lesson: redis
    central: true
    fixedBy: [atomic-acquire]
    ask: Two workers reach your SET in the same millisecond. Which one is refused?
    reply: Neither, unless I add NX. One SET with NX and a TTL creates the key only if it is absent, so the second gets nil.
  - id: no-expiry
    label: Gives the lock no expiry
    correction: A killed worker runs no cleanup code, so the report stays locked. Set a TTL in the command that acquires the lock.
    lesson: redis
    central: true
    fixedBy: [atomic-acquire]
    ask: The holder’s machine loses power. Who removes the key?
    reply: Redis should. I’d acquire with SET NX PX, so the key has an expiry from the moment it exists.
  - id: plain-delete
    label: Releases without checking the owner
    correction: If your lock has expired, a plain `DEL` removes the next holder’s lock. Compare your value and delete in one step.
    lesson: redis
    central: true
    fixedBy: [safe-release]
    ask: A’s key expires and B acquires the lock. Then A finishes. Whose key does it delete?
    reply: It would delete B’s. I need a script that atomically deletes the key only if it still holds my random value.
  - id: get-then-delete
    label: Checks the owner and deletes in separate calls
    correction: The lock can expire and change hands between `GET` and `DEL`. Use a Lua script or `DELEX … IFEQ`.
    lesson: redis
    central: true
    fixedBy: [safe-release]
    ask: Your GET returns your value. The key then expires and B acquires it. What does your next command do?
    reply: It deletes B’s lock. The compare and the delete must be one atomic step, so I’d put them in a Lua script.
  - id: shared-value
    label: Uses a value that two attempts can share
    correction: A constant, report id, host name or thread id can match another attempt’s lock. Generate a random value each time.
    lesson: redis
    central: false
    fixedBy: [unique-value]
    ask: Two attempts store the same value, one after the other. How does the first know the lock is no longer its own?
    reply: It cannot. Each attempt needs its own random value, such as a fresh UUID.
  - id: guessed-ttl
    label: Relies on a very long TTL, or one shorter than the job
    correction: A long TTL blocks the report after a crash, and a short one expires during slow renders. Use a short TTL and renew it.
    lesson: three-mistakes
    central: false
    fixedBy: [renewal]
    ask: With your TTL, what happens to the slowest render, and how long does a crash block the report?
    reply: One fixed number cannot suit both. I’d use thirty seconds, extend it every ten while I still own the key, and stop if that fails.
  - id: blind-renewal
    label: Extends or retakes the lock without checking the owner
    correction: The key may belong to another worker by now. Extend it only if it holds your value, in one step, and stop otherwise.
    lesson: redis
    central: false
    fixedBy: [renewal]
    ask: A wakes from a pause, and B now holds the lock. What does A’s next heartbeat do?
    reply: It should fail. The renewal script extends the TTL only if the value is still A’s, and A stops working when it fails.
  - id: never-two
    label: Claims that two workers can never run at once
    correction: A pause stops the watchdog too, and a restart, eviction or failover can lose the key. Say that duplicates are rare and harmless here.
    lesson: redis
    central: true
    fixedBy: [best-effort]
    ask: The holder’s whole process freezes for longer than the TTL, then resumes. How many workers are rendering?
    reply: Possibly two. The lock is best effort, and that is acceptable because a duplicate only wastes some compute.
  - id: overbuilt
    label: Insists on Redlock, consensus or fencing for harmless work
    correction: A rare duplicate costs one render. That does not justify more servers or token checks, so one Redis is enough.
    lesson: decide
    central: false
    fixedBy: [best-effort]
    ask: What would a lost lock cost us here, compared with running what you propose?
    reply: Only one wasted render. A rare duplicate after a restart is harmless, so a single Redis is good enough.
  - id: client-clock
    label: Lets workers judge expiry from a stored timestamp
    correction: Workers’ clocks differ, so one can take over a live lock. Let Redis expire the key with `PX`.
    lesson: clocks
    central: false
    fixedBy: [atomic-acquire]
    ask: One worker’s clock is fifteen minutes ahead. What does it do with a lock that was just taken?
    reply: It would steal it. I’d let Redis handle the expiry, with one SET that has both NX and PX.
  - id: busy-wait
    label: Retries in a tight loop or without a deadline
    correction: Waiting workers then load Redis and do no useful work. Retry after a random delay, and give up at a deadline.
    lesson: redis
    central: false
    fixedBy: [backoff]
    ask: Nineteen workers run your retry loop for ten minutes. What happens to Redis and to the other reports?
    reply: Both suffer. Workers should back off with a random delay, give up at a deadline and move on to other jobs.
