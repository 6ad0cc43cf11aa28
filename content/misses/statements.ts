// What to remember after a miss that has no card or quiz question. Each statement makes sense alone.

/** By the id of the demo, like `situations` in predictions.ts. */
export const predictionStatements: Readonly<Record<string, string>> = {
  'broken-by-hand': 'Deleting a lock by hand does not stop its holder, so two clients work and an update can be lost.',
  'chubby-grace': 'A Chubby client keeps its lock if a new master takes over within the grace period.',
  'consul-lock-delay': 'A pause can outlast a Consul session and its lock-delay, and then the late write still lands.',
  'crash-holder': 'If the holder of a Redis lock crashes, the next client gets the lock when the TTL runs out.',
  'cron-two-clocks':
    'A lock does not make a cron job run once: a host with a slow clock finds it released, and runs again.',
  'database-transaction':
    'A paused client may believe that it still has a row lock, but its transaction was aborted and cannot commit.',
  'double-click': 'Under a unique constraint, two simultaneous requests with one idempotency key take effect once.',
  'dynamodb-own-clock':
    'DynamoDB’s lock client waits a full lease on its own timer, so a server’s clock jump does no harm.',
  'etcd-expired-waiter':
    'An etcd client whose renewal returns “TTL 0” knows that its lease is gone, and must not write.',
  'evicted-lock':
    'Redis can evict a lock to free memory, so a second client gets in before the holder’s lease has ended.',
  'fast-server-clock': 'A lock server with a fast clock expires a lease early, while its holder still relies on it.',
  'hazelcast-fence':
    'Hazelcast’s FencedLock returns a token, by which a store can refuse a paused holder’s late write.',
  'mutex-thread': 'A plain mutex never expires, so if its holder dies without unlocking, other threads wait forever.',
  'no-expiry': 'A bare `SETNX` sets no TTL, so a crashed holder blocks all others until an operator deletes the lock.',
  'queue-one-consumer':
    'A queue with one consumer applies updates in turn. If it fails between two messages, the next one carries on.',
  'rate-limit-race': 'Counting with `GET` and `SET` loses requests, because two servers can read the same count.',
  'refused-by-own-grant': 'If the reply to `SET NX` is lost, the client’s own key blocks every retry until it expires.',
  'seat-14a-locked':
    'While nothing crashes or pauses, a Redis lock around the read and the write sells a seat only once.',
  'seat-14a-unique': 'A unique key on flight and seat refuses a second ticket, however long its buyer has paused.',
  'slow-packet': 'The network can delay a write until its lock has expired, and it then overwrites the next holder’s.',
  'slow-worker': 'If a consumer outlasts SQS’s visibility timeout, another gets the message, and the job runs twice.',
  'spanner-aborts': 'Spanner takes a paused client’s lock by aborting its transaction, so its late commit fails.',
  'token-again': 'After a Redis failover, two holders can get the same fencing token, and the store accepts both.',
  'wallet-locked':
    'A second `SELECT … FOR UPDATE` waits for the first transaction to commit, and reads the new balance.',
  'zookeeper-cut-off':
    'A client that is cut off from ZooKeeper does not hear that its lock has passed on, so two can work at once.',
};

/** By the id of the exercise whose code is reviewed. */
export const exerciseStatements: Readonly<Record<string, string>> = {
  'ticket-sale': '`GET` and then `SET` is no lock: two clients can both find no key, and without `NX` both succeed.',
  'invoice-run': 'A client that crashes between `SETNX` and `PEXPIRE` leaves a lock that never expires.',
  'cache-rebuild': 'A plain `DEL` checks no owner, so a holder whose lease has ended deletes the next holder’s lock.',
  'payout-batch':
    'A lease can end between `GET` and `DEL`, so a release in two steps can delete another client’s lock.',
  'stock-count': 'A release with `WATCH` before `GET` is safe: if the lock changes hands, `EXEC` deletes nothing.',
  'email-digest': 'If a refused client also runs the `DEL` in `finally`, it deletes the holder’s lock.',
  'nightly-backup':
    'If waiters judge a lock’s deadline by their own clocks, one whose clock is ahead takes a live lock.',
  'search-index': '`SETNX` and `PEXPIRE` in one Lua script are safe, because Redis runs the script as one step.',
  'video-encoder': 'A holder that pauses between `SET` and `INCR` gets a higher fencing token than its successor.',
  'wallet-payment':
    'Without a row lock, two payments can read the same balance, and the later write erases the earlier.',
  'flash-sale': 'Without `BEGIN`, `SELECT … FOR UPDATE` releases its lock at once, so two buyers read the same stock.',
  'concert-seat':
    'A conditional update that changes no row raises no error, so check the row count before you confirm.',
  'meeting-room': 'PostgreSQL locks only rows that exist, so `FOR UPDATE` does not stop two inserts for a free hour.',
  'export-queue': 'Two workers may read the same job, as long as the `UPDATE` that claims it checks the owner again.',
  'wallet-transfer': 'Opposite transfers that each lock their payer first deadlock, and PostgreSQL aborts one of them.',
  'on-call':
    'In write skew, two transactions check one rule in their snapshots, change different rows, and both commit.',
  'loyalty-points':
    'If you release a lock before `COMMIT`, the next holder can read the old value and overwrite yours.',
};

/** By the id of the puzzle, for those that shared-cards.ts does not lead to a card. */
export const puzzleStatements: Readonly<Record<string, string>> = {
  'released-twice': 'A retried `DEL` can delete the next holder’s lock, because the first one may have worked.',
  'two-ms-left': 'A write that starts just before a lease ends can arrive after the next holder’s write.',
  'fix-bare-delete':
    'To survive a pause, release only your own value, and let the store check a token on reads and writes.',
  'fix-hung-worker': 'Cap a lease’s renewals so that a hung worker loses it, and let the store check a fencing token.',
  'fix-fencing-gap': 'A conditional update prevents a lost update without a lock: it fails if the value has changed.',
};
