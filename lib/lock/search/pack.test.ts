// Converts worlds to rows and back, in random runs with every fault of the stormy example.
// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stormy } from '../examples.fixture.ts';
import { compile, start } from '../experiment/system.ts';
import { at, FOREVER, shift } from '../model/time.ts';
import { run } from '../run/run.ts';
import { seeded } from '../run/schedulers.ts';
import type { Scenario, World } from '../types/index.ts';
import { fingerprint } from './fingerprint.ts';
import { NODES } from './layout.ts';
import { awaitedAfter, type Locals, localAfter, newLocals } from './locals.ts';
import { pack, unpack } from './pack.ts';
import { partAfter } from './parts.ts';
import { newRow, type StateVector } from './rows.ts';

const seeds = fc.integer({ min: 0, max: 2 ** 31 });
const torn: Scenario = {
  ...stormy,
  faults: [
    ...stormy.faults,
    { kind: 'partition', targets: ['A', 'store'], atMost: 2, lasts: [9] },
    { kind: 'clockJump', targets: ['B', 'redis'], atMost: 1, by: [-7, 4] },
  ],
};

function rowOf(locals: Locals, world: World): readonly number[] {
  const row = newRow();
  pack(locals, world, row);
  return [...row.cells.subarray(0, row.length)];
}

function toRow(cells: readonly number[]): StateVector {
  return { cells: Int32Array.from(cells), length: cells.length };
}

async function onRuns(check: (locals: Locals, world: World) => void): Promise<void> {
  const system = compile(torn);
  await fc.assert(
    fc.property(seeds, (seed) => {
      const locals = newLocals(Object.keys(system.actors));
      for (const { world } of run(system, seeded(seed, 0.15), 80).steps) check(locals, world);
    }),
    { numRuns: 25 },
  );
}

describe('a row', () => {
  test('is equal for two worlds exactly when their fingerprints are', () => {
    const byRow = new Map<string, string>();
    const byPrint = new Map<string, string>();
    const system = compile(torn);
    const locals = newLocals(Object.keys(system.actors));
    for (let seed = 0; seed < 40; seed += 1) {
      for (const { world } of run(system, seeded(seed, 0.1), 60).steps) {
        const row = rowOf(locals, world).join();
        const print = fingerprint(world);
        expect(byRow.get(row) ?? print).toBe(print);
        expect(byPrint.get(print) ?? row).toBe(row);
        byRow.set(row, print);
        byPrint.set(print, row);
      }
    }
    expect(byRow.size).toBeGreaterThan(500);
  });

  test('unpacks to a world that gives the same row', async () => {
    await onRuns((locals, world) => {
      const row = rowOf(locals, world);
      const back = unpack(locals, toRow(row));
      expect(rowOf(locals, back)).toEqual(row);
      expect(fingerprint(back)).toBe(fingerprint(world));
    });
  });

  test('does not depend on the current time', async () => {
    await onRuns((locals, world) => expect(rowOf(locals, shift(world, 12_345))).toEqual(rowOf(locals, world)));
  });

  test('does not depend on the order in which pending things were created', async () => {
    await onRuns((locals, world) => {
      const pending = world.pending.map((one, index) => ({ ...one, id: 900 - index })).reverse();
      expect(rowOf(locals, { ...world, pending })).toEqual(rowOf(locals, world));
    });
  });

  test('refuses a length of time that is too long for a cell, but can hold FOREVER', () => {
    const system = compile(torn);
    const world = start(system);
    const locals = newLocals(Object.keys(system.actors));
    const late = (ms: number): World => ({
      ...world,
      pending: world.pending.map((one) => ({ ...one, latest: at(ms) })),
    });
    expect(() => rowOf(locals, late(2 ** 40))).toThrow('too long to be searched');
    const back = unpack(locals, toRow(rowOf(locals, late(FOREVER))));
    expect(back.pending[0]?.latest).toEqual(at(FOREVER));
  });
});

describe('time', () => {
  const rowAfter = (locals: Locals, row: readonly number[], ms: number) =>
    row.map((cell, slot) => (slot < NODES ? partAfter(locals.parts, cell, ms) : localAfter(locals, cell, ms)));
  /** Some lengths of time that can pass before something must happen. */
  const waits = (world: World) => {
    const maxMs = Math.min(...world.pending.map(({ latest }) => latest.$at - world.now.$at), 30);
    return [1, 5, maxMs].filter((ms) => ms > 0 && ms <= maxMs);
  };

  test('passes in a row as it does in the world', async () => {
    await onRuns((locals, world) => {
      for (const ms of waits(world)) {
        const row = rowOf(locals, world);
        const later = rowOf(locals, { ...world, now: at(world.now.$at + ms) });
        expect(rowAfter(locals, row, ms)).toEqual(later);
        expect(rowOf(locals, unpack(locals, toRow(row), ms))).toEqual(later);
      }
    });
  });

  test('can pass in two steps with the same result as in one', async () => {
    await onRuns((locals, world) => {
      const row = rowOf(locals, world);
      expect(rowAfter(locals, rowAfter(locals, row, 4), 7)).toEqual(rowAfter(locals, row, 11));
    });
  });

  test('leaves each pending thing in its place within its local state', async () => {
    await onRuns((locals, world) => {
      for (const id of rowOf(locals, world).slice(NODES)) {
        for (const ms of waits(world)) {
          const later = locals.all[id]?.pending.map((one) => awaitedAfter(locals, one, ms));
          expect(locals.all[localAfter(locals, id, ms)]?.pending).toEqual(later);
        }
      }
    });
  });
});
