import { expect, test } from 'vitest';
import { loadSqlRecord } from '#content/exercises/sql/load-record.ts';
import { countOrders, playOrder, shortestBreakingOrder } from './orders.ts';

// Each session reads and then writes. The first repair adds BEGIN and COMMIT, and the third is one statement.
const record = await loadSqlRecord('wallet-payment');

test('both sessions can start, and there is no verdict until both have ended', () => {
  expect(playOrder(record, 0, [])).toMatchObject({ steps: [], next: [{ session: 'A' }, { session: 'B' }] });
  expect(playOrder(record, 0, ['A', 'A'])).toMatchObject({ next: [{ session: 'B' }], verdict: null });
  expect(playOrder(record, 0, ['A', 'A', 'B'])).toMatchObject({ next: [], verdict: { holds: true } });
});

test('a session that waits cannot move until the other one wakes it', () => {
  const waiting = ['A', 'A', 'A', 'B', 'B', 'B'] as const;
  expect(playOrder(record, 1, waiting).next).toMatchObject([{ session: 'A', sql: 'COMMIT' }]);
  expect(playOrder(record, 1, [...waiting, 'B', 'A'])).toEqual(playOrder(record, 1, waiting));
  expect(playOrder(record, 1, [...waiting, 'A']).steps.at(-1)?.woken).toMatchObject({ session: 'B', kind: 'done' });
});

test('of the six orders of two reads and two writes, only the two without an overlap hold', () => {
  expect(countOrders(record, 0)).toEqual({ all: 6, breaking: 4 });
  expect(countOrders(record, 3)).toEqual({ all: 2, breaking: 0 });
});

test('the shortest breaking order changes session least often', () => {
  expect(shortestBreakingOrder(record, 0)).toEqual(['A', 'B', 'B', 'A']);
  expect(shortestBreakingOrder(record, 3)).toBeNull();
});
