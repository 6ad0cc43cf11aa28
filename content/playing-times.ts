// Seconds for a chapter's live demo: its longest run, and the replay of that run after a switch is turned.
// They are written down so that reading the course needs no engine. chapters.test.ts checks them against it.
export const playingSeconds: Readonly<Record<string, number>> = {
  'seat-14a': 47,
  sql: 40,
  idempotency: 30,
  redis: 42,
  fencing: 59,
  'redlock-debate': 50,
  'leader-election': 47,
  'use-cases': 51,
  sagas: 25,
  scale: 26,
  'trade-offs': 40,
  'common-mistakes': 30,
};
