// Every puzzle speaks in the seconds, tokens and names of its lesson.
// @module-tag slow
import { expect, test, vi } from 'vitest';
import { puzzleCards } from '#content/misses/puzzles.ts';
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import { engineWordsIn, textsOfRun } from '#lib/demo/text/wording.fixture.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { lessonTokens } from '#lib/demo/wording.ts';
import { chronicle, compile, replay } from '#lib/lock/index.ts';
import { calmRun, choicesAfter, shortestWin } from '#lib/puzzles/choices.ts';
import { allPicks, repaired } from '#lib/puzzles/repair.ts';
import { choicesOfRepair, showRepair } from '#lib/puzzles/repair-design.ts';
import { finishes, judge } from '#lib/puzzles/repair-judgement.ts';
import { reportOfRepair } from './repair-report.ts';

vi.setConfig({ testTimeout: 120_000 });

test.each(breakPuzzles)(
  '$id has none of the engine’s units and names',
  ({ id, title, story, goal, hints, scenario }) => {
    const system = compile(scenario);
    expect(scenario.words.store).toMatch(/Ann’s total|seat 14A/);
    const win = shortestWin(system, replay(system, [])) ?? [];
    const choices = win.flatMap(({ trace }) => choicesAfter(system, trace)).map(({ label }) => label);
    const run = textsOfRun(system, win.at(-1)?.trace ?? firstTrace(system));
    expect(engineWordsIn(scenario, [title, story, goal, ...hints, ...puzzleCards[id], ...choices, ...run])).toEqual([]);
  },
);

test.each(breakPuzzles)('$id opens on a run that has a write and gives nothing away', ({ scenario }) => {
  const calm = calmRun(compile(scenario));
  const { accesses } = chronicle(calm);
  expect(accesses.map(({ what }) => what)).toContain('write');
  expect([calm.broken, accesses.filter(({ accepted }) => !accepted)]).toEqual([[], []]);
});

test.each(repairPuzzles)('$id has none in any design, or in the report of its break', (puzzle) => {
  const { story, goal, broken } = puzzle;
  const designs = allPicks(puzzle).map((picks) => showRepair(puzzle, picks));
  const shown = [
    story,
    goal,
    designs,
    choicesOfRepair(puzzle, broken),
    reportOfRepair(puzzle, broken, judge(puzzle, broken), 0),
  ];
  const scenario = { ...repaired(puzzle, broken, finishes).scenario, words: { ...lessonTokens, ...puzzle.scene } };
  expect(engineWordsIn(scenario, [JSON.stringify(shown)])).toEqual([]);
});
