// How the last morning names what a learner has read, recalled and answered. Each list has the most asked first.

/** Each follows “You have read”, and holds for a reader of only that chapter's core. */
export const readInCore: Readonly<Record<string, string>> = {
  redis: 'how a Redis lock works',
  fencing: 'how a fencing token stops a paused holder',
  'redlock-debate': 'both sides of the Redlock debate',
  'seat-14a': 'how one write settles a race',
  'trade-offs': 'which lock fits which job',
  'common-mistakes': 'which answers get a candidate rejected',
  idempotency: 'how to make a retry harmless',
  sql: 'when to lock a row',
  'leader-election': 'how to elect a leader',
  'use-cases': 'how to run a scheduled job once',
  scale: 'how to survive a flash sale',
  sagas: 'how a saga undoes its steps',
};

/** Each follows “You have recalled”, for a learner who knew that card on a later day. */
export const recalledByCard: Readonly<Record<string, string>> = {
  'recall-fencing-token': 'what a fencing token is',
  'recall-redlock': 'what Redlock is',
  'recall-ttl-dilemma': 'why you renew a short TTL',
  'recall-safest': 'which lock is safest',
  'recall-simplest': 'which lock is simplest',
};

/** A question's title follows “how to”. These titles cannot. */
export const taskOfQuestion: Readonly<Record<string, string>> = {
  'which-lock': 'choose a lock',
  'double-charge': 'respond to double charges',
};

/** The summaries to look at when a learner has nothing to put right. */
export const lastLookChapters: readonly string[] = ['redlock-debate', 'trade-offs', 'common-mistakes'];
