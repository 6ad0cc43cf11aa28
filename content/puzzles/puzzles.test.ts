// Every puzzle can be won with the moves or buttons on its page, and the engine computes all answers.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { compile, moves, natural, propertyById, replay, run } from '#lib/lock/index.ts';
import { puzzlesOfLesson } from '#lib/node/course/lesson-puzzles.ts';
import { movesToBreak, parOf, verdictOn } from '#lib/puzzles/judgement.ts';
import { breakPuzzles, repairPuzzles } from './index.ts';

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
    if (breaks === 'nobody-stuck') expect(puzzle.story).toContain(`within ${scenario.within} ms`);
  });

  test('can be searched to the end', () => {
    expect(verdictOn(puzzle).kind).not.toBe('unknown');
  });

  test('can be won at par with the moves that the page offers: each at its earliest or its latest instant', () => {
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

  test('cannot be won with an empty script, with half of the solution, or with impossible moves', () => {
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

/** The second hint as moves: continue naturally until the first label has happened, then make the second move. */
const recipes: { readonly [puzzle: string]: readonly (readonly [after: string, take: string])[] } = {
  'open-seat': [['deliver A→store: read', 'B: read']],
  'paused-holder': [['deliver store→A: value 0', 'pause A for 60 ms']],
  'careful-holder': [['A: still mine?', 'pause A for 60 ms']],
  'late-packet': [['A: write', 'delay A→store: write 1 (token 1) by 60 ms']],
  'two-ms-left': [
    ['deliver A→store: read (token 1)', 'timer B: ask again'],
    ['timer B: ask again', 'deliver store→A: value 0 @ 23'],
    ['deliver store→A: value 0', 'A: work'],
    ['A: work', 'A: still mine?'],
    ['A: still mine?', 'A: write'],
    ['A: write', 'deliver B→redis: SET lock B1 NX PX 30 @ 37'],
    ['deliver B→redis: SET lock B1 NX PX 30', 'deliver redis→B: OK token 2'],
    ['deliver redis→B: OK token 2', 'B: read'],
    ['B: read', 'deliver B→store: read (token 2)'],
    ['deliver B→store: read (token 2)', 'deliver store→B: value 0'],
    ['deliver store→B: value 0', 'B: work'],
    ['B: work', 'B: still mine?'],
    ['B: still mine?', 'B: write'],
    ['B: write', 'deliver B→store: write 1 (token 2)'],
  ],
  'fast-clock': [['start', 'the clock of redis ticks 3 in 2']],
  'dead-holder': [['deliver redis→A: OK token 1', 'crash A']],
  'bare-delete': [['deliver redis→A: OK token 1', 'pause A for 33 ms']],
  'released-twice': [
    ['deliver A→redis: DEL lock', 'lose redis→A: deleted 1'],
    ['timer A: no answer', 'timer B: ask again'],
    ['timer B: ask again', 'deliver B→redis: SET lock B1 NX PX 30'],
  ],
  'lost-grant': [['deliver A→redis: SET lock A1 NX PX 30', 'lose redis→A: OK token 1']],
  failover: [['deliver A→redis1: SET lock A1 NX PX 30', 'redis1 fails over to redis2']],
  'same-number': [['deliver A→redis1: SET lock A1 NX PX 30', 'redis1 fails over to redis2']],
  'consistent-record': [['A: read', 'pause A for 60 ms']],
  'cut-off': [['A: read', 'cut off A for 60 ms']],
  'clock-jump': [
    ['deliver A→redis1: SET lock A1 NX PX 30', 'deliver A→redis3: SET lock A1 NX PX 30'],
    ['deliver A→redis3: SET lock A1 NX PX 30', 'deliver B→redis2: SET lock B1 NX PX 30'],
    ['deliver B→redis2: SET lock B1 NX PX 30', 'set the clock of redis3 forward 60 ms'],
    ['set the clock of redis3 forward 60 ms', 'deliver B→redis3: SET lock B1 NX PX 30'],
  ],
  'forgetful-node': [
    ['deliver A→redis1: SET lock A1 NX PX 30', 'deliver A→redis3: SET lock A1 NX PX 30'],
    ['deliver A→redis3: SET lock A1 NX PX 30', 'deliver B→redis2: SET lock B1 NX PX 30'],
    ['deliver B→redis2: SET lock B1 NX PX 30', 'crash redis3'],
    ['crash redis3', 'restart redis3'],
  ],
  'fencing-gap': [
    ['A: still mine?', 'pause A for 60 ms'],
    ['B: still mine?', 'pause B for 60 ms'],
  ],
};

describe('following the second hint exactly wins', () => {
  test('on every puzzle that can be won by moves', () => {
    const breakable = breakPuzzles.filter((puzzle) => parOf(puzzle) !== null).map(({ id }) => id);
    expect(Object.keys(recipes).sort()).toEqual(breakable.sort());
  });

  test.each(Object.entries(recipes))('%s', (id, steps) => {
    const puzzle = breakPuzzles.find((one) => one.id === id);
    if (!puzzle) throw new Error(`there is no puzzle '${id}'`);
    const system = compile(puzzle.scenario);
    const quiet = natural();
    const todo = [...steps];
    let last = 'start';
    const trace = run(
      system,
      {
        pick: (offered, world) => {
          const [next] = todo;
          const [label, at] = next?.[0] === last ? next[1].split(' @ ') : [];
          const move = offered.find((one) => one.label === label);
          if (move) todo.shift();
          const choice = move
            ? { move, at: at === undefined ? move.window[0] : { $at: Number(at) } }
            : quiet.pick(offered, world);
          last = choice?.move.label ?? last;
          return choice;
        },
      },
      400,
    );
    expect(todo).toEqual([]);
    expect(trace.broken).toContain(puzzle.breaks);
  });
});
