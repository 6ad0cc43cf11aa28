// Sentences for the cheat sheet and for practice. Square brackets mark a blank and hold its label.

/** The general form of an answer with a lock. */
export const answerWithLock: string =
  'For [use case], I’d use [Redis / ZooKeeper / etcd] because [correctness or performance]. The lock would have a ' +
  'TTL of [N seconds] with heartbeat renewal every [N/3]. For safety against GC pauses and clock drift, I’d use ' +
  'fencing tokens. The protected resource rejects operations with stale tokens. A new holder stores its token ' +
  'before it reads.';

export const answerWithoutLock: string =
  'For [use case], I’d use no lock because [reason]. The store enforces the rule with ' +
  '[a conditional update / a unique key / an idempotency key].';

/** One for each of the three mistakes that the last chapter quotes, in its order. */
export const sayInstead: readonly string[] = [
  '“I use `SET NX PX` with a unique value, and release with compare-and-delete. A failover or a pause can still let ' +
    'two clients act. If that would corrupt data, I add a conditional update in the database.”',
  '“I use a short TTL and renew when a third of it has passed. If I can’t renew, I stop before the lease expires. ' +
    'Renewal doesn’t cover a pause, so the store also checks a fencing token.”',
  '“First I check whether I need a lock. I’d use a conditional update for a seat, an idempotency key for a payment, ' +
    'and a queue for a heavily contended key. I add a lock if none of those fits, or to avoid duplicate work.”',
];

/** Sentence starters above an answer's field. They name only what chapter 1 teaches. */
export const answerStarters: readonly string[] = [
  'For [use case], the rule is [what must stay true].',
  'The store enforces it with [a conditional update / a unique constraint / another way], so I don’t need a distributed lock.',
  'When a step fails or repeats, [what happens].',
];
