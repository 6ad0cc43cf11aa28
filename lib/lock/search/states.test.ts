// Compares the set of states with a Map of texts.
// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { newRow } from './rows.ts';
import {
  add,
  append,
  depthOf,
  newBatch,
  newStates,
  preload,
  readState,
  type SearchStates,
  setWay,
  wayTo,
} from './states.ts';

function addAll(states: SearchStates, rows: readonly (readonly number[])[]): number[] {
  const batch = newBatch(states.width);
  for (const cells of rows) append(batch, 0).cells.set(cells);
  preload(states, batch);
  return batch.rows.slice(0, batch.size).map((waiting) => add(states, waiting));
}

test('a state is new only once, within a batch too, and is returned as it was stored', async () => {
  const cell = fc.oneof(fc.nat(2), fc.integer());
  await fc.assert(
    fc.property(fc.array(fc.array(fc.tuple(cell, cell), { maxLength: 40 })), (batches) => {
      const states = newStates(2);
      const numbers = new Map<string, number>();
      const added = batches.flatMap((rows) => addAll(states, rows));
      const back = newRow();
      batches.flat().forEach((cells, index) => {
        const known = numbers.get(cells.join());
        if (known === undefined) numbers.set(cells.join(), numbers.size + 1);
        expect(added[index]).toBe(known === undefined ? numbers.size : -known);
        readState(states, Math.abs(added[index] as number), back);
        expect([...back.cells.subarray(0, back.length)]).toEqual(cells);
      });
    }),
  );
});

test('states keep their numbers and their ways while the table grows over many chunks', () => {
  const states = newStates(3);
  const rows = Array.from({ length: 200_000 }, (_, index) => [index % 7, index, -index]);
  for (let from = 0; from < rows.length; from += 1000) {
    for (const state of addAll(states, rows.slice(from, from + 1000))) setWay(states, state, state >> 4, state % 9);
  }
  expect(addAll(states, rows).filter((state, index) => state !== -(index + 1))).toEqual([]);
  expect(wayTo(states, 0x12345)).toEqual([0x1, 0x12, 0x123, 0x1234, 0x12345]);
  expect(depthOf(states, 0x12345)).toBe(0x12345 % 9);
});
