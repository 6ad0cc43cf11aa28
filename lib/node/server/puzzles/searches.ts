// The searches that check a claim or a repair. One takes up to half a second, so other requests run in between.
import 'server-only';
import { boundsOf, compile, explore, type PropertyId, type Scenario } from '#lib/lock/index.ts';
import { makeMemo } from '#lib/memo.ts';
import { giveWay } from '#lib/node/give-way.ts';
import { makeMutex } from '#lib/node/mutex.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { type Picks, type RepairPuzzle, repaired } from '#lib/puzzles/repair.ts';
import { finishes } from '#lib/puzzles/repair-judgement.ts';

const statesPerSlice = 250;
const inTurn = makeMutex();
/** Has room for every puzzle with every setting, so repeated claims cannot keep other learners' searches waiting. */
const results = makeMemo<Promise<boolean>>(1000);

function holds(scenario: Scenario, property: PropertyId): Promise<boolean> {
  return inTurn(async () => {
    const search = explore(compile(scenario), property, boundsOf(scenario), statesPerSlice);
    for (;;) {
      await giveWay();
      const step = search.next();
      if (step.done) return step.value.kind === 'holds';
    }
  });
}

export const isUnbreakable = ({ id, scenario, breaks }: BreakPuzzle): Promise<boolean> =>
  results(`claim ${id}`, () => holds(scenario, breaks));

export function isRepaired(puzzle: RepairPuzzle, picks: Picks): Promise<boolean> {
  return results(`repair ${puzzle.id} ${picks}`, async () => {
    for (const promise of [...puzzle.promises, finishes]) {
      const asked = repaired(puzzle, picks, promise);
      if (asked.kind === 'refused' || !(await holds(asked.scenario, promise))) return false;
    }
    return true;
  });
}
