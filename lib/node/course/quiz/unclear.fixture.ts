// Questions that a review found unclear or of little worth (model-labelled). Only further rounds may ask them.

const secondAnswer = ['sql-quiz-id-with-debit'];

const riddles = [
  'common-mistakes-quiz-support-script',
  'common-mistakes-quiz-orderly-exit',
  'use-cases-quiz-own-upload',
  'scale-quiz-count-script',
  'scale-quiz-count-too-low',
  'scale-quiz-slower-deploy',
  'sql-quiz-mysql-default',
  'redlock-debate-quiz-which-property',
  'fencing-quiz-stock-unsealed',
];

const trivia = ['trade-offs-quiz-after-kafka', 'trade-offs-quiz-two-hours', 'common-mistakes-quiz-read-back'];

/** Two are about a print shop, and four end in one Redis for a cheap duplicate. */
const nearTwins = [
  'redlock-debate-quiz-tool-printer',
  'trade-offs-quiz-print-run',
  'redis-quiz-paid-lookups',
  'redlock-debate-quiz-tool-previews',
  'trade-offs-quiz-exchange-rates',
  'use-cases-quiz-paid-twice-for-work',
];

const hardExplanations = [
  'redlock-debate-quiz-clock-ahead',
  'sql-quiz-offline-edit',
  'common-mistakes-quiz-steady-polling',
  'common-mistakes-quiz-waiters-extend',
  'trade-offs-quiz-repeated-token',
];

export const unclearQuestions: readonly string[] = [
  ...secondAnswer,
  ...riddles,
  ...trivia,
  ...nearTwins,
  ...hardExplanations,
];
