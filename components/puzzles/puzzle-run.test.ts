// A puzzle's run ends at its break whatever the learner does, every state of it has an address, and a bad address gives
// a message.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type DemoState, firstState } from '#components/demo/player/use-demo.ts';
import { breakPuzzleById, breakPuzzles } from '#content/puzzles/index.ts';
import { toQuery } from '#lib/demo/demo-url.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { compile, moves, replay, type System, scriptOf } from '#lib/lock/index.ts';
import { verdictOn } from '#lib/puzzles/judgement.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { breakIn, isBroken, type PuzzleAction, placeFromUrl, puzzleQuery, puzzleReducer } from './puzzle-run.ts';

const paused = breakPuzzleById('paused-holder') as BreakPuzzle;
const system = compile(paused.scenario);
const play = puzzleReducer(system, paused.breaks);
const fresh = firstState(system);
const won = firstWin(system, paused);

function firstWin(of: System, puzzle: BreakPuzzle): DemoState {
  const verdict = verdictOn(puzzle);
  if (verdict.kind !== 'violated') throw new Error('this puzzle can be broken');
  const reduce = puzzleReducer(of, puzzle.breaks);
  return reduce(firstState(of), { do: 'load', script: verdict.script, play: false });
}

/** Presses a button of the player, or makes one of the moves on offer. */
function pressed(state: DemoState, choice: number): DemoState {
  const plain = ['run', 'pause', 'step', 'back', 'reset', 'undo', 'redo'] as const;
  if (choice < plain.length) return play(state, { do: plain[choice] as (typeof plain)[number] });
  if (choice === plain.length) return play(state, { do: 'tick', by: 3 });
  if (choice === plain.length + 1) return play(state, { do: 'seek', to: 10_000 });
  const world = worldAt(state);
  const offered = moves(system, world);
  const move = offered[choice % Math.max(1, offered.length)];
  return move ? play(state, { do: 'take', move, at: move.window[0].$at }) : state;
}

test('for any actions, a run of a puzzle never continues past its break', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(40), { maxLength: 60 }), (choices) => {
      let state = fresh;
      for (const choice of choices) {
        state = pressed(state, choice);
        const found = breakIn(state.trace, paused.breaks);
        if (found) expect(state.trace.steps.length).toBe(found.step + 1);
        expect(state.cursor).toBeLessThanOrEqual(state.trace.steps.length);
        if (isBroken(state, paused.breaks)) expect(state.running).toBe(false);
      }
    }),
    { numRuns: 60 },
  );
});

test('at the break a step changes nothing, and Play shows the same run from its start', () => {
  expect(isBroken(won, paused.breaks)).toBe(true);
  expect(play(won, { do: 'step' })).toBe(won);
  expect(play(won, { do: 'run' })).toEqual({ ...won, cursor: 0, running: true });
});

test('a pause after the read, and then Play, breaks the puzzle of the paused holder', () => {
  let state = fresh;
  const press = (action: PuzzleAction) => {
    state = play(state, action);
  };
  for (let step = 0; step < 8; step += 1) press({ do: 'step' });
  const world = state.trace.steps[7]?.world ?? state.trace.start;
  const pause = moves(system, world).find(({ label }) => label.startsWith('pause A'));
  if (!pause) throw new Error('A can be paused');
  press({ do: 'take', move: pause, at: pause.window[0].$at });
  press({ do: 'run' });
  while (state.running) press({ do: 'tick', by: 1 });
  expect(isBroken(state, paused.breaks)).toBe(true);
  expect(scriptOf(state.trace)).toHaveLength(29);
});

test('a run from an address is recognised, and the learner’s own last move makes another run of it', () => {
  const asked = placeFromUrl(system, puzzleQuery(system, won));
  if (asked.kind !== 'place') throw new Error('the address opens');
  const opened = play(fresh, { do: 'open', place: asked });
  expect(isBroken(opened, paused.breaks)).toBe(true);
  const looked = play(play(opened, { do: 'back' }), { do: 'step' });
  expect(looked.trace).toBe(opened.trace);
  const before = play(opened, { do: 'back' });
  const last = opened.trace.steps.at(-1);
  if (!last) throw new Error('there is a last move');
  const own = play(before, { do: 'take', move: last.move, at: last.at.$at });
  expect(isBroken(own, paused.breaks)).toBe(true);
  expect(scriptOf(own.trace)).toEqual(scriptOf(opened.trace));
  expect(own.trace).not.toBe(opened.trace);
});

test('an address of a demo that continued past the break opens at the break', () => {
  const { cursor, ...rest } = won;
  const beyond = replay(system, scriptOf(won.trace));
  const offered = moves(system, beyond.steps.at(-1)?.world ?? beyond.start);
  const further = replay(system, [...scriptOf(won.trace), offered[0]?.label ?? '']);
  const asked = placeFromUrl(system, toQuery(system, further, further.steps.length));
  if (asked.kind !== 'place') throw new Error('the address opens');
  const opened = play({ ...rest, cursor }, { do: 'open', place: asked });
  expect(opened.cursor).toBe(cursor);
  expect(scriptOf(opened.trace)).toEqual(scriptOf(won.trace));
});

for (const puzzle of breakPuzzles) {
  test(`each moment of ${puzzle.id} has an address that opens the same events there`, { tags: 'slow' }, () => {
    const own = compile(puzzle.scenario);
    const begin = firstState(own);
    const verdict = verdictOn(puzzle);
    const runs = [begin, ...(verdict.kind === 'violated' ? [firstWin(own, puzzle)] : [])];
    for (const { trace } of runs) {
      for (const cursor of [0, 1, Math.floor(trace.steps.length / 2), trace.steps.length]) {
        const query = puzzleQuery(own, { trace, cursor });
        const asked = placeFromUrl(own, query);
        if (query === '') {
          expect([trace, cursor, asked.kind]).toEqual([begin.trace, 0, 'nothing']);
          continue;
        }
        if (asked.kind !== 'place') throw new Error(`${query} does not open`);
        expect(asked.cursor).toBe(cursor);
        expect(scriptOf(asked.trace)).toEqual(scriptOf(trace));
        expect(asked.trace.violations).toEqual(trace.violations);
      }
    }
  });
}

test('an address with unrelated parameters opens the puzzle at its start', () => {
  for (const search of ['', '?', '?utm_source=mail', '?__proto__=1&constructor=2']) {
    expect(placeFromUrl(system, search)).toEqual({ kind: 'nothing' });
  }
});

test('a malformed or hostile address gives a message', async () => {
  const query = puzzleQuery(system, won);
  const bad = [
    '?moves=999n',
    '?moves=1n&sum=<script>',
    '?at=-1',
    '?at=1e3',
    '?at=99999',
    '?at=1&at=2',
    `${query}&moves=1n`,
    query.replace(/sum=./, 'sum=~'),
    `?moves=${'1n.'.repeat(4000)}`,
    '?moves=%F0%28%8C',
  ];
  for (const search of bad) {
    const asked = placeFromUrl(system, search);
    expect(asked.kind, search).toBe('bad');
    if (asked.kind === 'bad') expect(asked.why).toMatch(/^The .+\.$/);
  }
  await fc.assert(
    fc.property(fc.string(), fc.string(), fc.string(), (list, sum, at) => {
      const params = new URLSearchParams({ moves: list, sum, at });
      expect(['bad', 'place']).toContain(placeFromUrl(system, `?${params}`).kind);
    }),
    { numRuns: 100 },
  );
});
