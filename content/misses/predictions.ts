// What a missed prediction says before its question when it returns. In a lesson, the text before the demo tells this.

/** By the id of the demo. An entry stays when its prediction is retired, since learners keep its card. */
export const situations: Readonly<Record<string, string>> = {
  'broken-by-hand':
    'Client A has read the number, and is slow. An operator deletes its lock, and client B gets in. The store checks nothing.',
  'chubby-grace':
    'Client A holds a Chubby lock and client B wants it. A new master takes over within the grace period.',
  'consul-lock-delay':
    'Client A pauses as it sends its write, long past its Consul session and the lock-delay. Client B is waiting. The store checks nothing.',
  'crash-holder': 'Client A holds a Redis lock with a TTL. Client B keeps asking for it.',
  'cron-two-clocks':
    'At 02:00, host A takes the lock, runs a job for one second and releases it. Host B has the same job, and its clock is 40 s behind.',
  'database-transaction':
    'Client A locks a row, and pauses until long after the database has aborted its transaction. Client B is waiting.',
  'double-click':
    'A guest double-clicks “Book”. Both requests carry the same key, and try to insert it under a unique constraint.',
  'dynamodb-own-clock': 'Clients A and B use DynamoDB’s lock client. While B waits, DynamoDB’s clock jumps forward.',
  'etcd-expired-waiter':
    'Clients B and C wait for an etcd lock. B pauses until its lease expires. It wakes up, renews and gets “TTL 0” before it can write.',
  'evicted-lock':
    'Client A has read the number when Redis evicts its lock. Client B is waiting. Before it writes, A checks its lease by its own clock.',
  'fast-server-clock':
    'The lock server’s clock runs 50% fast. Client A needs nearly all of its lease, and client B is waiting.',
  'hazelcast-fence':
    'Client A pauses as it sends its write, until long after its Hazelcast session has expired. Client B is waiting. The store checks fences.',
  'mutex-thread': 'Threads A and B share a plain mutex, as in a C program. The process keeps running.',
  'no-expiry': 'Client A has taken a Redis lock with a bare `SETNX`. Client B keeps asking for it.',
  'queue-one-consumer':
    'Clients A and B each send “add 1” to a queue. Its one consumer applies the first and fails, and another takes over.',
  'rate-limit-race': 'Two servers each count a request at the same moment, with `GET` and `SET`.',
  'refused-by-own-grant':
    'Clients A and B retry until they get a lock. Redis grants it to A, with a TTL, but the reply is lost.',
  'seat-14a-locked': 'Each request asks Redis for a lock before it reads the seat. Nothing crashes or pauses.',
  'seat-14a-unique':
    'Tickets have a unique key on flight and seat, and there is no lock. Clients A and B both see a free seat, and then A pauses.',
  'slow-packet':
    'Client A has read the number, but its write is delayed until long after its lease. Client B is waiting. The store checks nothing.',
  'slow-worker':
    'Client A needs longer for a message than SQS’s visibility timeout, and never extends it. Client B keeps asking for messages.',
  'spanner-aborts':
    'Client A locks a row and pauses until Spanner aborts its transaction. Client B is waiting. Neither retries.',
  'token-again':
    'Fencing tokens come from a Redis counter. The primary grants client A the lock, and fails before it replicates. A replica takes over, and client B asks it while A works.',
  'wallet-locked': 'Ann has €100. Payments A and B each take €80, and read her balance with `FOR UPDATE`.',
  'zookeeper-cut-off':
    'Client A loses contact with ZooKeeper for longer than its session timeout, and keeps working. Client B is waiting.',
};

/** The reason for the right answer, where the demo's own point would not explain it. */
export const reasons: Readonly<Record<string, string>> = {
  'database-transaction': 'B gets the row, while frozen A has not heard of the abort. A’s late commit fails.',
  'etcd-expired-waiter': '“TTL 0” tells B that its lease is gone, so B sends no write.',
  'refused-by-own-grant': 'A’s own key blocks both until it expires. Then each takes its turn, so only time is lost.',
  'token-again':
    'The new primary never received A’s grant, so B gets the same token, and the store accepts both writes.',
};
