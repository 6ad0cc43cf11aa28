// “Locks solve it” is one of the three mistakes, and a charge shows why. Both workers have the same order to charge.
// The lock keeps them from charging at the same time, so they charge one after the other.
import { code, type ProgramOutline, type Scenario } from '#lib/lock/index.ts';
import { quiet } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { chargeWords } from '../programs/words.ts';

const charge: ProgramOutline = {
  name: 'charge order 42 under a lock',
  key: 'order:42',
  steps: [
    { op: 'acquire', text: code`const ${'held'} = await lock.acquire('order:42', ${'options'});` },
    { op: 'write', text: 'await payments.charge(order); // the provider checks no token' },
    { op: 'release', text: code`await lock.release(${'held'});` },
  ],
};

export const chargeUnderALock: Scenario = standard(
  { ...quiet, lock: 'zookeeper', renew: 'none', hold: 0, network: [1, 1] },
  {
    outline: charge,
    id: 'charge-under-a-lock',
    title: 'A card charged twice, under a lock',
    lesson: 'idempotency',
    point: 'The lock works, but nothing records A’s charge, as after a crash, so B charges the same order again.',
    words: chargeWords,
    groups: { 'worker 1': ['A'], 'worker 2': ['B'] },
    outcomes: { done: 'charged the card' },
    expect: { 'no-double-effect': 'violated', 'one-believer': 'holds' },
    states: 81,
    script: [
      'A: acquire',
      'B: acquire',
      'deliver A→zookeeper: connect A1 30',
      'deliver B→zookeeper: connect B1 30',
      'deliver zookeeper→A: session A1',
      'deliver zookeeper→B: session B1',
      'deliver A→zookeeper: create /order:42/A1- -e -s',
      'deliver B→zookeeper: create /order:42/B1- -e -s',
      'deliver zookeeper→A: /order:42/A1-0000000000 czxid 1',
      'deliver zookeeper→B: /order:42/B1-0000000001 czxid 2',
      'deliver A→zookeeper: getChildren /order:42',
      'deliver B→zookeeper: getChildren /order:42',
      'deliver zookeeper→A: 2 children',
      'deliver zookeeper→B: 2 children',
      'A: write',
      'deliver A→store: write 1 (token 1)',
      'deliver B→zookeeper: exists /order:42/A1-0000000000, watch',
      'deliver store→A: written 1',
      'deliver zookeeper→B: czxid 1',
      'A: release',
      'deliver A→zookeeper: delete /order:42/A1-0000000000',
      'deliver zookeeper→A: deleted',
      'deliver zookeeper→B: NodeDeleted /order:42/A1-0000000000',
      'deliver B→zookeeper: getChildren /order:42',
      'deliver A→zookeeper: closeSession A1',
      'deliver zookeeper→B: 1 child',
      'B: write',
      'deliver B→store: write 1 (token 2)',
    ],
  },
);
