// Every break puzzle can be played with its few choices alone, and its hints lead to a win.
// @module-tag slow
import { describe, expect, test, vi } from 'vitest';
import { outcomeOf } from '#lib/demo/text/scene-words.ts';
import { compile, fingerprint, replay, type System, scriptOf, type Trace } from '#lib/lock/index.ts';
import { choicesAfter, type PuzzleChoice, shortestWin } from '#lib/puzzles/choices.ts';
import { adviceFor, movesToBreak, parOf } from '#lib/puzzles/judgement.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { breakPuzzleById, breakPuzzles } from './index.ts';

vi.setConfig({ testTimeout: 240_000 });

/** The choices at every place that choices lead to. */
function everyTurn(system: System): readonly (readonly PuzzleChoice[])[] {
  const seen = new Set<string>();
  const turns = [choicesAfter(system, replay(system, []))];
  for (const turn of turns) {
    for (const { trace } of turn) {
      const state = fingerprint(trace.steps.at(-1)!.world);
      if (!seen.has(state)) turns.push(choicesAfter(system, trace));
      seen.add(state);
    }
  }
  return turns;
}

function pressed({ scenario }: BreakPuzzle, labels: readonly string[]): Trace {
  const system = compile(scenario);
  return labels.reduce(
    (trace, label) => {
      const choices = choicesAfter(system, trace);
      expect(choices.map((choice) => choice.label)).toContain(label);
      return choices.find((choice) => choice.label === label)!.trace;
    },
    replay(system, []),
  );
}

describe.each(breakPuzzles)('$id', (puzzle) => {
  const system = compile(puzzle.scenario);

  test('offers two to four different choices in plain words, at every turn of an open run', () => {
    for (const turn of everyTurn(system).filter((choices) => choices.length > 0)) {
      const labels = turn.map(({ label }) => label);
      expect([2, 3, 4], labels.join(' | ')).toContain(labels.length);
      expect(new Set(labels).size).toBe(labels.length);
      for (const label of labels) expect(label).toMatch(/^[\w ,’]{7,36}$/);
    }
  });

  test('is won in at most eight presses with a script that the server accepts, unless it holds', () => {
    const win = shortestWin(system, replay(system, []));
    expect(win === null).toBe(parOf(puzzle) === null);
    if (!win) return;
    const script = scriptOf(win.at(-1)!.trace);
    expect(win.length).toBeLessThanOrEqual(8);
    expect(movesToBreak(puzzle, script)).toBe(script.length);
  });

  test('is not won by always pressing the first button', () => {
    let trace = replay(system, []);
    for (let choices = choicesAfter(system, trace); choices.length > 0; choices = choicesAfter(system, trace)) {
      trace = choices[0]!.trace;
    }
    expect(trace.broken).toEqual([]);
  });
});

const take = 'A takes the lock';
const read = 'A reads the total';
const check = 'A checks its lease';
const rest = 'Let the rest play out';
const expire = 'A’s lock expires, B takes it';
const failOver = 'Crash the primary';
const majority = ['A locks server 1', 'B locks server 2', 'A locks server 3'];
const byB = [expire, 'B reads the total', 'B checks its lease'];

/** The second hint of each puzzle, as presses. */
const hinted: { readonly [puzzle: string]: readonly string[] } = {
  'open-seat': ['A reads the seat', 'B reads the seat', 'A sells the seat', 'B sells the seat'],
  'paused-holder': [take, read, 'Freeze A', expire, 'B reads the total', 'B saves', 'B releases the lock', 'A saves'],
  'careful-holder': [take, read, check, 'Freeze A', rest],
  'dead-holder': [take, 'Crash A', 'B waits for the lock'],
  'late-packet': [take, read, 'Delay A’s write', rest],
  'bare-delete': [take, 'Freeze A', rest],
  'fast-clock': [take, 'Speed up Redis’s clock', rest],
  'lost-grant': [take, 'Lose the reply to A', rest],
  failover: [take, failOver, 'B takes the lock', read],
  'same-number': [take, failOver, 'B takes the lock'],
  'consistent-record': [take, 'Freeze A', expire],
  'cut-off': [take, 'Cut A off', rest],
  'released-twice': [take, read, 'A saves', 'A releases the lock', 'Lose the reply to A', 'B takes the lock', rest],
  'two-ms-left': [take, read, `${check}, 19 s later`, ...byB, 'B saves', 'A saves'],
  'fencing-gap': [take, read, check, 'Freeze A', ...byB, 'Freeze B', rest],
  'clock-jump': [...majority, 'Jump server 3’s clock ahead', 'B locks server 3'],
  'forgetful-node': [...majority, 'Crash server 3', 'Restart server 3', rest],
};

test.each(breakPuzzles)('following the second hint wins $id, unless it holds', (puzzle) => {
  expect(pressed(puzzle, hinted[puzzle.id] ?? []).broken).toEqual(parOf(puzzle) === null ? [] : [puzzle.breaks]);
});

test('the third hint names the next choice, says to undo after a wrong one, and knows what holds', () => {
  const puzzle = breakPuzzleById('paused-holder')!;
  const after = (...labels: string[]): unknown => adviceFor(puzzle, scriptOf(pressed(puzzle, labels)));
  expect(after(take, read)).toEqual({ kind: 'choice', label: 'Freeze A' });
  expect(after(take, 'Freeze B')).toEqual({ kind: 'back' });
  expect(adviceFor(breakPuzzleById('sealed')!, [])).toEqual({ kind: 'none' });
});

test('a run that is played out tells of the refused write', () => {
  const puzzle = breakPuzzleById('token-at-the-door')!;
  const trace = pressed(puzzle, [take, read, check, 'Freeze A', rest]);
  expect(outcomeOf(compile(puzzle.scenario), trace, 0)).toBe('B saves €150. The store refuses A’s write.');
});
