// The best questions that a chapter's evening does not ask itself. Later evenings ask them, and rounds begin with them.

/**
 * Each is clear at the first reading, and a section that an evening deals answers it. An evening has room only for the
 * shorter ones, so every early chapter needs a few of those.
 */
export const preferredQuestions: readonly string[] = [
  'seat-14a-quiz-stale-list',
  'seat-14a-quiz-confirm-first',
  'seat-14a-quiz-server-clock',
  'seat-14a-quiz-claim-code',
  'seat-14a-quiz-hold-code',
  'seat-14a-quiz-zero-rows',
  'seat-14a-quiz-lock-and-condition',

  'redis-quiz-first-heartbeat',
  'redis-quiz-lost-wake-up',
  'redis-quiz-finally-code',
  'common-mistakes-quiz-failed-job',
  'redis-quiz-host-name',

  'fencing-quiz-skip-and-commit',
  'fencing-quiz-sealed-then-saved',
  'fencing-quiz-import-batches',
  'fencing-quiz-never-finishes',
  'jepsen-etcd-quiz-safest',

  'redlock-debate-quiz-late-ttl',
  'redlock-debate-quiz-review-acquire',
  'redlock-debate-quiz-mark-late',
  'redlock-debate-quiz-cutting-machine',
  'redlock-debate-quiz-proof',

  'trade-offs-quiz-long-freeze',
  'trade-offs-quiz-fraud-check',

  'use-cases-quiz-steady-client',
  'use-cases-quiz-fixed-names',
  'use-cases-quiz-three-writers',

  'common-mistakes-quiz-short-for-long',
  'common-mistakes-quiz-nested-helpers',
  'common-mistakes-quiz-forty-seconds',

  'idempotency-quiz-assume-paid',
  'idempotency-quiz-no-key-needed',
  'idempotency-quiz-loop-code',

  'sql-quiz-read-then-lock',
  'sql-quiz-likes-code',
  'sql-quiz-locking-read',

  'leader-election-quiz-lasting-znodes',
  'leader-election-quiz-cap-healthy',
  'leader-election-quiz-slow-reply',

  'scale-quiz-few-inside',
  'scale-quiz-no-holds',
  'scale-quiz-clean-up',

  'sagas-quiz-three-timeouts',
  'sagas-quiz-worker-in-key',
  'sagas-quiz-inbox-apart',
];
