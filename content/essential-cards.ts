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
