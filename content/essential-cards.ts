// The cards that matter most in an interview.

/** Every plan asks these, in their chapter or without it. */
export const quickRecallCards: readonly string[] = [
  'recall-simplest',
  'recall-safest',
  'recall-redlock',
  'recall-fencing-token',
  'recall-ttl-too-short',
  'recall-ttl-too-long',
  'recall-ttl-dilemma',
];

/** They come first in the last three days, and on the morning. The cores of the first seven chapters teach them. */
export const essentialCards: readonly string[] = [
  ...quickRecallCards,
  'seat-14a-race',
  'seat-14a-conditional-update',
  'seat-14a-constraint',
  'seat-14a-mutex',
  'answer-template-empty-blanks',
  'options-setnx',
  'options-release',
  'thirty-seconds-purposes',
  'pauses-gap',
  'fencing-who-checks',
  'fencing-seal',
  'failover-next-grant',
  'redlock-antirez-tokens',
  'redlock-kleppmann-time',
  'redlock-both-agree',
  'properties-four',
  'trade-offs-busy-lock',
  'decide-cheap-lease',
  'use-cases-cron',
  'use-cases-cron-key',
  'need-a-lock-in-front',
  'common-mistakes-admit',
  'three-mistakes-safe-ttl',
  'decide-dedup',
];
