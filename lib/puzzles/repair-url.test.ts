// Every setting of every repair has an address, and no address can ask for anything else.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { repairPuzzles } from '#content/puzzles/index.ts';
import { queryIn } from '#lib/demo/demo-url.ts';
import { allPicks, arePicks, type RepairPuzzle } from './repair.ts';
import { picksFromQuery, picksToPairs, slugOf } from './repair-url.ts';

const [first] = repairPuzzles as readonly [RepairPuzzle];
/** The parameters of an address that hold the place in the run. */
const taken = ['moves', 'sum', 'at'];

for (const puzzle of repairPuzzles) {
  test(`every combination of settings of ${puzzle.id} comes back from its address`, () => {
    for (const picks of allPicks(puzzle)) {
      const back = picksFromQuery(puzzle, queryIn(`?${picksToPairs(puzzle, picks).join('&')}&at=3`));
      const opened = picks.join() === puzzle.broken.join();
      expect(back).toEqual({ kind: 'picks', picks: opened ? null : picks });
    }
  });

  test(`the knobs and settings of ${puzzle.id} have different names in an address`, () => {
    const names = [...puzzle.knobs.map(slugOf), ...taken];
    expect(new Set(names).size).toBe(names.length);
    for (const { settings } of puzzle.knobs) {
      const values = settings.map(slugOf);
      expect(values.every((value) => /^[a-z0-9-]+$/.test(value))).toBe(true);
      expect(new Set(values).size).toBe(values.length);
    }
  });
}

test('a reworded knob or setting keeps its name in links', () => {
  const search = '?before-the-write=look-at-the-clock-still-mine&who-waits-asks-again-after=5-ms';
  expect(picksFromQuery(first, queryIn(search))).toEqual({ kind: 'picks', picks: [1, 1, 0, 0] });
});

test('an unknown setting, or one named twice, gives a message', () => {
  for (const search of [
    '?lease=16-ms',
    '?lease=',
    '?lease=15-ms&lease=60-ms',
    '?lease=<script>',
    '?before-the-write=0',
  ]) {
    const asked = picksFromQuery(first, queryIn(search));
    expect(asked.kind, search).toBe('bad');
    if (asked.kind === 'bad') expect(asked.why).toMatch(/^The link .+\.$/);
  }
});

test('any address gives settings of the puzzle or a message', async () => {
  const names = fc.constantFrom(...first.knobs.map(slugOf), '__proto__', 'constructor', 'at');
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(names, fc.oneof(fc.string(), fc.constantFrom('15-ms', 'nothing', 'toString')))),
      (pairs) => {
        const asked = picksFromQuery(first, queryIn(`?${new URLSearchParams(pairs)}`));
        if (asked.kind === 'picks' && asked.picks) expect(arePicks(first, asked.picks)).toBe(true);
      },
    ),
  );
});
