// Each permit is a lease. Redis never counts more than two, but a paused holder still uses the connection of its
// expired permit.
import { code, type ProgramOutline, type Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';

const call: ProgramOutline = {
  name: 'use one of two connections',
  key: 'legacy',
  steps: [
    { op: 'acquire', text: code`const permit = await semaphore.${'acquire'};` },
    { op: 'work', text: 'const report = await legacy.query();' },
    { op: 'write', text: 'await store.append(report);' },
    { op: 'release', text: 'await semaphore.release(permit);' },
  ],
};

export const semaphoreOneTooMany: Scenario = standard(
  {
    ...plain,
    lock: 'semaphore',
    clients: 3,
    hold: 20,
    stagger: 16,
    options: { holders: 2 },
    faults: [{ kind: 'pause', atMost: 1, target: 'A', lasts: 35 }],
  },
  {
    outline: call,
    id: 'semaphore-one-too-many',
    title: 'A semaphore with one holder too many',
    lesson: 'lock-service',
    point: 'A freezes until its permit has expired, so three clients believe that they have one of two permits.',
    words: { lock: 'permit', harm: { 'one-believer': '3 at once, limit 2' } },
    expect: { 'one-believer': 'violated', 'one-holder': 'holds' },
    states: 780,
    script: [
      'A: acquire',
      'B: work',
      'C: work',
      'deliver A→redis: acquire permit A1 of legacy',
      'deliver redis→A: OK',
      'A: work',
      'pause A for 35 ms @ 10',
      'B: acquire',
      'deliver B→redis: acquire permit B1 of legacy',
      'deliver redis→B: OK',
      'B: work',
      'C: acquire',
      'deliver C→redis: acquire permit C1 of legacy',
      'deliver redis→C: OK',
    ],
  },
);
