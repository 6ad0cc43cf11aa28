// Every puzzle can be won with the moves or buttons on its page, and the engine computes all answers.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { compile, moves, natural, propertyById, replay, run } from '#lib/lock/index.ts';
import { puzzlesOfLesson } from '#lib/node/course/lesson-puzzles.ts';
import { movesToBreak, parOf, verdictOn } from '#lib/puzzles/judgement.ts';
import { pars } from './best-results.ts';
import { allExercises, exerciseById } from './exercises.ts';
import { breakPuzzles, repairPuzzles } from './index.ts';
import { allPuzzles, puzzlePlaceOf } from './list.ts';

vi.setConfig({ testTimeout: 240_000 });

test('every puzzle has a unique name that fits into an address', () => {
  const ids = breakPuzzles.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  for (const id of ids) expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
});

test('every puzzle belongs to an existing lesson, and is listed at its end', () => {
  const slugs = readdirSync(path.join(import.meta.dirname, '..', 'lessons')).map((file) => file.slice(4, -4));
  const listed = slugs.flatMap((slug) => puzzlesOfLesson(slug).map(({ id }) => id));
  expect([...listed].sort()).toEqual([...breakPuzzles, ...repairPuzzles].map(({ id }) => id).sort());
  expect(puzzlesOfLesson('no-such-lesson')).toEqual([]);
});

test('the list has every puzzle once, a fix after the break that it repairs, and each leads to the next', () => {
  const ids = allPuzzles.map(({ id }) => id);
  expect(ids.toSorted()).toEqual([...breakPuzzles, ...repairPuzzles, ...allExercises].map(({ id }) => id).sort());
  expect(allExercises.map(({ id }) => exerciseById(id))).toEqual(allExercises);
  expect(exerciseById('constructor')).toBeUndefined();
  for (const { id } of repairPuzzles) expect(ids.indexOf(id), id).toBeGreaterThan(ids.indexOf(id.replace('fix-', '')));
  expect(ids.map((id) => puzzlePlaceOf(id).nextHref)).toEqual([...allPuzzles.slice(1).map(({ href }) => href), null]);
});

describe.each(breakPuzzles)('$id', (puzzle) => {
  const { scenario, breaks } = puzzle;

  test('opens with a quiet run that ends and breaks nothing', () => {
    const quiet = run(compile(scenario), natural(), 400);
    expect(quiet.steps.length).toBeGreaterThan(0);
    expect(quiet.steps.length).toBeLessThan(400);
    expect(quiet.broken).toEqual([]);
    expect(propertyById(breaks)?.kind).toBe('always');
  });

  test('has a time limit for the lock if its property needs one', () => {
    if (breaks === 'nobody-stuck') expect(puzzle.story).toContain(`within ${scenario.within} s`);
  });

  test('can be searched to the end, and has the par that best-results.ts states', { tags: 'slow' }, () => {
    expect(verdictOn(puzzle).kind).not.toBe('unknown');
    expect(pars[puzzle.id]).toBe(parOf(puzzle));
  });

  test('can be won at par with the moves that the page offers: each at its earliest or its latest instant', {
    tags: 'slow',
  }, () => {
    const verdict = verdictOn(puzzle);
    if (verdict.kind !== 'violated') {
      expect(parOf(puzzle)).toBeNull();
      return;
    }
    expect(movesToBreak(puzzle, verdict.script)).toBe(parOf(puzzle));
    const system = compile(scenario);
    const trace = replay(system, verdict.script);
    let world = trace.start;
    for (const step of trace.steps) {
      const offered = moves(system, world).find(({ label }) => label === step.move.label);
      expect(offered?.window.map(({ $at }) => $at)).toContain(step.at.$at);
      world = step.world;
    }
    // The search prefers few faults. If some were left over, a run that uses them could be shorter than par.
    expect(verdict.faults).toBe(scenario.faults.reduce((sum, { atMost }) => sum + atMost, 0));
  });

  test('cannot be won with an empty script, with half of the solution, or with impossible moves', {
    tags: puzzle.id === 'paused-holder' ? [] : 'slow',
  }, () => {
    const verdict = verdictOn(puzzle);
    const script = verdict.kind === 'violated' ? verdict.script : [];
    expect(movesToBreak(puzzle, [])).toBeNull();
    expect(movesToBreak(puzzle, script.slice(0, -1))).toBeNull();
    expect(movesToBreak(puzzle, ['sell the seat twice'])).toBeNull();
    expect(
      movesToBreak(
        puzzle,
        Array.from({ length: 5000 }, () => 'A: read'),
      ),
    ).toBeNull();
  });
});
