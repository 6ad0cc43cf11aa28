import { expect, test } from 'vitest';
import { repairPuzzleById } from '#content/puzzles/index.ts';
import { judge } from '#lib/puzzles/repair-judgement.ts';
import { reportOfRepair } from './repair-report.ts';

test('a client that gets the lock too late is drawn as blocked, for longer than the limit', () => {
  const puzzle = repairPuzzleById('fix-dead-holder')!;
  const picks = [1, 0, 0];
  const { run } = reportOfRepair(puzzle, picks, judge(puzzle, picks), 0);
  expect(run?.happened).toMatch(/^After 34 s/);
  expect(run?.story.labels.find(({ isEnding }) => isEnding)?.text).toMatch(/^blocked for 35\ss$/);
});

test('a client that crashes with its request on the way is drawn with the lock first', () => {
  const puzzle = repairPuzzleById('fix-dead-holder')!;
  const picks = [1, 0, 1];
  const { run } = reportOfRepair(puzzle, picks, judge(puzzle, picks), 0);
  const told = run?.story.captions.map(({ words }) => words).filter((words) => words.startsWith('A '));
  expect(told).toEqual(['A gets the lock.', 'A crashes.']);
});

test.each(['fix-paused-holder', 'fix-fencing-gap'])('%s breaks on Ann’s total, as its puzzle to break does', (id) => {
  const puzzle = repairPuzzleById(id)!;
  const { run } = reportOfRepair(puzzle, puzzle.broken, judge(puzzle, puzzle.broken), 0);
  expect(run?.story.labels.map(({ text }) => text)).toEqual(expect.arrayContaining(['total', '€100']));
});
