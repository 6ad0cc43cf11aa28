// What the card of a missed prediction says before its question. In a lesson, the text before the demo tells this.

/** By the id of a demo that shares no card (shared-cards.ts). */
export const situations: Readonly<Record<string, string>> = {
  'chubby-grace': 'A holds a Chubby lock and B wants it. A new master takes over within the grace period.',
  'etcd-expired-waiter':
    'B pauses in etcd’s lock queue until its lease expires. It wakes up, renews and gets “TTL 0” before it can write.',
  'queue-one-consumer': 'A and B each send “add 1” to a queue. Its one consumer fails, and another takes over.',
  'spanner-aborts': 'A locks a row and pauses until Spanner aborts its transaction. B is waiting. Neither retries.',
};
