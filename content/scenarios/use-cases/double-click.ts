// One purchase in two requests that run at the same time. Both carry the same key, and the key and the effect are one
// transaction.
import type { ProgramOutline, Scenario } from '#lib/lock/index.ts';
import { plain, standard } from '../programs/standard.ts';

const book: ProgramOutline = {
  name: 'make reservation 42',
  steps: [{ op: 'write', text: "await rooms.book(room, { idempotencyKey: 'reservation-42' });" }],
};

export const doubleClick: Scenario = standard(
  { ...plain, lock: 'idempotency-key', hold: 0, network: [1, 2], options: { key: 'shared' } },
  {
    outline: book,
    id: 'double-click',
    title: 'A double click with one idempotency key',
    lesson: 'idempotency',
    point: 'Two requests with the same key arrive together, and the second gets the result of the first.',
    words: { client: 'click', store: 'bookings', writes: 'reserves', refused: 'reserved only once' },
    groups: { 'click 1': ['A'], 'click 2': ['B'] },
    outcomes: { done: 'reservation confirmed' },
    expect: { 'no-double-effect': 'holds', 'somebody-finishes': 'holds' },
    states: 47,
    script: [
      'A: write',
      'B: write',
      'deliver A→postgres: UPDATE t SET n = n + 1; INSERT INTO keys VALUES (purchase-1)',
      'deliver B→postgres: UPDATE t SET n = n + 1; INSERT INTO keys VALUES (purchase-1)',
      'deliver postgres→A: INSERT 0 1',
      'deliver postgres→B: ERROR 23505',
      'deliver B→postgres: SELECT FROM keys WHERE key = purchase-1',
      'deliver postgres→B: found 1',
    ],
  },
);
