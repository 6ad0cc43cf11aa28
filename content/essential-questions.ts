// The quiz questions that a newcomer gets first.

/**
 * Two rounds for a learner who has read nothing, in order. Each opens on an easy single choice. None is in the
 * placement test, where only a first answer counts.
 */
export const essentialQuestions: readonly string[] = [
  'redis-quiz-after-crash',
  'three-mistakes-quiz-setnx',
  'bathroom-key-quiz-1',
  'fencing-case-database',
  'fencing-case-etcd',
  'redlock-debate-quiz-proof',
  'three-mistakes-quiz-ttl',
  'zookeeper-quiz-crash',
  'seat-14a-case-servers',
  'seat-14a-case-row',
  'redlock-quiz-warm',
  'recall-table-quiz-dilemma',
  'redlock-quiz-dispute',
  'fencing-quiz-count',
  'jepsen-etcd-quiz-safest',
  'trade-offs-quiz-gain',
  'redlock-debate-quiz-jump',
  'leader-election-quiz-redis',
  'decide-case-thumbnails',
  'decide-case-balances',
];
