// The lessons that every learner reads, ordered by what interviewers ask most. All others are for reference. The answer
// template comes after the lessons that explain its terms.
export const path: readonly string[] = [
  'seat-14a',
  'thirty-seconds',
  'use-cases',
  'alternatives',
  'options',
  'sql',
  'redis',
  'leases',
  'fencing',
  'answer-template',
  'redlock',
  'follow-ups',
];

/** The practice questions that a plan reserves time for. It asks the others when time is left. */
export const pathQuestions: readonly string[] = [
  'booking',
  'payments',
  'leader',
  'cron',
  'rate-limit',
  'file',
  'lock-service',
];

/**
 * The placement test. A right answer that is no guess marks the ideas as known, until the learner fails one of the
 * cards.
 */
export const placement: readonly {
  readonly quiz: string;
  readonly ideas: readonly string[];
  readonly cards: readonly string[];
}[] = [
  {
    quiz: 'seat-14a-quiz-3',
    ideas: ['lost-update', 'conditional-write'],
    cards: ['seat-14a-race', 'seat-14a-conditional-update'],
  },
  { quiz: 'use-cases-quiz-3', ideas: ['unique-key', 'lock-gap', 'repeatable-work'], cards: ['use-cases-cron-key'] },
  {
    quiz: 'redis-quiz-acquire',
    ideas: ['atomic-acquire', 'unique-value', 'backoff'],
    cards: ['redis-crash-part', 'options-redis-acquire'],
  },
  { quiz: 'redis-quiz-release', ideas: ['owner-check'], cards: ['options-release'] },
  { quiz: 'leases-quiz-3', ideas: ['lease'], cards: ['leases-crash', 'leases-heartbeat-pause'] },
  { quiz: 'leases-quiz-4', ideas: ['renewal'], cards: ['leases-long-work'] },
  { quiz: 'fencing-quiz-enforcer', ideas: ['fencing-check'], cards: ['fencing-who-checks', 'recall-fencing-token'] },
  { quiz: 'leader-election-quiz-epoch', ideas: ['split-brain'], cards: ['leader-election-first-step'] },
];
