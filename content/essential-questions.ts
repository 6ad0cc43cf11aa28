// The quiz questions that a newcomer gets first.

/**
 * Two rounds for a learner who has read nothing, in order. Each opens on an easy single choice, and has code and a
 * candidate's claim. None is in the placement test, where only a first answer counts.
 */
export const essentialQuestions: readonly string[] = [
  'redis-quiz-after-crash',
  'three-mistakes-quiz-setnx',
  'bathroom-key-quiz-1',
  'fencing-case-database',
  'fencing-case-etcd',
  'redlock-debate-quiz-proof',
  'common-mistakes-quiz-failed-job',
  'common-mistakes-quiz-short-for-long',
  'zookeeper-quiz-crash',
  'seat-14a-quiz-stale-list',
  'redlock-quiz-warm',
  'recall-table-quiz-dilemma',
  'redis-quiz-first-heartbeat',
  'redlock-quiz-dispute',
  'fencing-quiz-count',
  'jepsen-etcd-quiz-safest',
  'trade-offs-quiz-gain',
  'trade-offs-quiz-checked-token',
  'trade-offs-quiz-long-freeze',
  'idempotency-quiz-assume-paid',
];
