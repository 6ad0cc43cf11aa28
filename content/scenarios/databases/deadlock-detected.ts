// Two transfers lock the same two rows in opposite order. PostgreSQL sees both waits, so it can find the cycle and
// abort one transaction.
import { code, type ProgramOutline, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';
import { transferWords } from '../programs/words.ts';

export const transfer: ProgramOutline = {
  name: 'transfer between two accounts',
  key: 'alice',
  otherKey: 'bob',
  steps: [
    { op: 'acquire', text: code`const both = await lock.${'acquire'};` },
    { op: 'work', text: 'await checkLimits();' },
    { op: 'write', text: 'await db.moveMoney();' },
    { op: 'release', text: 'await lock.release(both);' },
  ],
};

export const deadlockDetected: Scenario = standard(
  { ...plain, lock: 'sql', twoLocks: 'opposite-order', within: 40, options: { deadlockTimeout: 10 } },
  {
    outline: transfer,
    id: 'deadlock-detected',
    title: 'A deadlock that the database detects',
    lesson: 'sql',
    point: 'Each transfer has one row and waits for the other, until PostgreSQL aborts A and lets B go on.',
    words: { ...transferWords, fine: 'B has both rows' },
    says: { acquire: code`const tx = await rows.${'acquire'};`, release: 'await tx.commit();' },
    outcomes: { done: 'money moved' },
    expect: { 'nobody-stuck': 'holds', 'somebody-finishes': 'holds' },
    states: 40,
    script: [
      'A: acquire',
      'B: acquire',
      "deliver A→postgres: BEGIN; SELECT n FROM t WHERE id = 'alice' FOR UPDATE",
      "deliver B→postgres: BEGIN; SELECT n FROM t WHERE id = 'bob' FOR UPDATE",
      'deliver postgres→A: n = 0',
      'deliver postgres→B: n = 0',
      "deliver A→postgres: SELECT n FROM t WHERE id = 'bob' FOR UPDATE",
      "deliver B→postgres: SELECT n FROM t WHERE id = 'alice' FOR UPDATE",
      'timer postgres: deadlock check of A1',
      'deliver postgres→A: ERROR 40P01 deadlock detected',
      'deliver postgres→B: n = 0',
      'B: work',
      'deliver A→postgres: cancel, close',
      'B: write',
      'deliver B→postgres: UPDATE t SET n = 1',
      'deliver postgres→B: UPDATE 1',
      'B: release',
      'deliver B→postgres: COMMIT',
      'deliver postgres→B: COMMIT',
    ],
  },
);
