// @module-tag slow
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { breakPuzzleById, repairPuzzles } from '#content/puzzles/index.ts';
import { allPicks } from '#lib/puzzles/repair.ts';
import { bestRepair, judge } from '#lib/puzzles/repair-judgement.ts';
import { isRepaired, isUnbreakable } from './searches.ts';

test('a claim is right only for a puzzle that holds, and other work runs during its search', async () => {
  const claim = isUnbreakable(breakPuzzleById('sealed')!);
  expect(await Promise.race([claim, setImmediate('other work')])).toBe('other work');
  expect([await claim, await isUnbreakable(breakPuzzleById('open-seat')!)]).toEqual([true, false]);
});

test('the server accepts the repairs that the page accepts', async () => {
  const puzzle = repairPuzzles[0]!;
  const tried = [allPicks(puzzle)[0]!, bestRepair(puzzle)!.picks];
  const onPage = tried.map((picks) => judge(puzzle, picks).kind === 'holds');
  expect(onPage).toEqual([false, true]);
  expect(await Promise.all(tried.map((picks) => isRepaired(puzzle, picks)))).toEqual(onPage);
});
