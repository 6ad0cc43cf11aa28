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

/** Sentence starters above an answer's field. They name only what chapter 1 teaches. */
export const answerStarters: readonly string[] = [
  'For [use case], the rule is [what must stay true].',
  'The store enforces it with [a conditional update / a unique constraint / another way], so I don’t need a distributed lock.',
  'When a step fails or repeats, [what happens].',
];
