// The transfers of deadlock-detected, before the database has looked for the cycle. The model leaves that search out,
// so both wait until they give up.
import { code, FOREVER, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';
import { transfer } from './deadlock-detected.ts';

export const walletDeadlock: Scenario = standard(
  {
    ...plain,
    lock: 'sql',
    twoLocks: 'opposite-order',
    patience: 60,
    within: 40,
    options: { deadlockTimeout: FOREVER },
  },
  {
    outline: { ...transfer, key: 'Ann', otherKey: 'Ben' },
    id: 'wallet-deadlock',
    title: 'Two transfers that wait for each other',
    lesson: 'sql',
    point: 'Each transfer holds its sender’s row and waits for the other row, and here nothing detects the deadlock.',
    words: { client: 'transfer', expires: 'rolled back', harm: { 'nobody-stuck': 'both are stuck' } },
    says: { acquire: code`const tx = await rows.${'acquire'}; // FOR UPDATE`, release: 'await tx.commit();' },
    outcomes: { done: 'money moved' },
    expect: { 'nobody-stuck': 'violated' },
    states: 25,
    script: [
      'A: acquire',
      'B: acquire',
      "deliver A→postgres: BEGIN; SELECT n FROM t WHERE id = 'Ann' FOR UPDATE",
      "deliver B→postgres: BEGIN; SELECT n FROM t WHERE id = 'Ben' FOR UPDATE",
      'deliver postgres→A: n = 0',
      'deliver postgres→B: n = 0',
      "deliver A→postgres: SELECT n FROM t WHERE id = 'Ben' FOR UPDATE",
      "deliver B→postgres: SELECT n FROM t WHERE id = 'Ann' FOR UPDATE",
      'timer B: second lock: patience is over',
    ],
  },
);
