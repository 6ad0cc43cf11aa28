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
