// Predictions that lessons once asked for, by demo. Learners' answers to them still count, under the demo's lesson.

export const retiredPredictions: Readonly<Record<string, readonly string[]>> = {
  'blind-delete': ['foreign-delete'],
  'charge-under-a-lock': ['effects'],
  'charge-with-key': ['retry'],
  'database-transaction': ['believers'],
  'leader-epoch': ['believers'],
  'mutex-thread': ['after-crash'],
  'no-expiry': ['after-crash'],
  'pause-fence-seal': ['late-write'],
  'pause-fence-writes': ['late-write'],
  'pause-no-fence': ['believers', 'final-value', 'late-write'],
  'redlock-clock-jump': ['final-value'],
  'redlock-restart': ['believers'],
  'safe-delete': ['foreign-delete'],
  'seat-14a-fenced': ['winner'],
  'seat-14a-locked': ['tickets'],
  'seat-14a-two': ['winner'],
  'spanner-aborts': ['believers'],
  'two-leaders': ['believers'],
};
