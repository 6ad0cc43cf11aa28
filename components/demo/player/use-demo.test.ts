// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { atEndOf, continueNaturally, firstTrace, isOver, replayScript, worldAt } from '#lib/demo/trace-of.ts';
import { compile, moves, type Scenario, scriptOf, traceHash } from '#lib/lock/index.ts';
import { type DemoAction, type DemoState, demoReducer, stateWith } from './use-demo.ts';

const paused = compile(scenarioById('pause-no-fence'));
const goesOn = (system, soFar) => continueNaturally(system, scriptOf(soFar));
const pressed = (state: DemoState, ...actions: DemoAction[]): DemoState =>
  actions.reduce((before, action) => demoReducer(before, action, goesOn), state);
const start = stateWith({ system: paused, trace: firstTrace(paused), cursor: 0 });

/** The possible moves at the current place. */
const offered = ({ shown }: DemoState) => moves(shown.system, worldAt(shown));

test('a place outside the run is moved inside', () => {
  const cursors = [-4, 1e9, Number.NaN].map((to) => pressed(start, { do: 'seek', to }).shown.cursor);
  expect(cursors).toEqual([0, start.shown.trace.steps.length, 0]);
});

describe('taking another move', () => {
  const here = pressed(start, { do: 'seek', to: 4 });
  const choice = offered(here).find((move) => move.label.startsWith('pause'));
  const taken = pressed(here, { do: 'take', move: choice, at: choice.window[0].$at });

  test('keeps the past, stands after the move, and lets the run go on to its end', () => {
    const { trace, cursor } = taken.shown;
    expect(scriptOf(trace).slice(0, 5)).toEqual([...scriptOf(here.shown.trace).slice(0, 4), choice.label]);
    expect([cursor, isOver(trace)]).toEqual([5, true]);
  });

  test('can be undone and redone', () => {
    const undone = pressed(taken, { do: 'undo' });
    expect(undone.shown).toBe(here.shown);
    expect(pressed(undone, { do: 'redo' }).shown).toBe(taken.shown);
    expect(pressed(start, { do: 'undo' }, { do: 'redo' })).toBe(start);
  });

  test('an impossible move changes nothing', () => {
    const late = { ...choice, label: 'pause A for 61 ms' };
    expect(pressed(here, { do: 'take', move: late, at: 3 })).toBe(here);
  });
});

test('a counterexample shows finished, and can be left again', () => {
  const script = scriptOf(firstTrace(paused)).slice(0, 20);
  const loaded = pressed(start, { do: 'load', script });
  expect([loaded.shown.cursor, scriptOf(loaded.shown.trace)]).toEqual([20, script]);
  expect(pressed(loaded, { do: 'undo' }).shown).toBe(start.shown);
  expect(pressed(start, { do: 'load', script: ['open the pod bay doors'] })).toBe(start);
});

test.each(scenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s replays to the same hash from its script',
  (_id, scenario) => {
    const system = compile(scenario);
    const trace = firstTrace(system);
    const again = replayScript(compile(scenario), scriptOf(trace));
    expect(again && traceHash(again)).toBe(traceHash(trace));
  },
);

test('a run with an orphan ends when only heartbeats are left, after the guarantee has broken', () => {
  const system = compile(scenarioById('zookeeper-orphan') as Scenario);
  const script = system.scenario.script ?? [];
  const trace = continueNaturally(system, script.slice(0, script.findIndex((line) => line.startsWith('lose')) + 1));
  expect(trace.broken).toEqual(['nobody-stuck']);
  expect(trace.steps.length).toBeLessThan(100);
  expect(isOver(trace)).toBe(true);
});

test('for any actions, the place is inside the run and the run replays', async () => {
  const press = fc.oneof(
    fc.constantFrom({ do: 'undo' }, { do: 'redo' }),
    fc.record({ do: fc.constant('seek'), to: fc.integer({ min: -5, max: 60 }) }),
    fc.nat({ max: 20 }),
  );
  await fc.assert(
    fc.property(fc.array(press, { maxLength: 25 }), (presses) => {
      let state = start;
      for (const one of presses) {
        const list = offered(state);
        const move = typeof one === 'number' && list[one % Math.max(1, list.length)];
        if (move) state = pressed(state, { do: 'take', move, at: move.window[1].$at });
        else if (typeof one !== 'number') state = pressed(state, one);
        expect(state.shown.cursor).toBeGreaterThanOrEqual(0);
        expect(state.shown.cursor).toBeLessThanOrEqual(state.shown.trace.steps.length);
      }
      const again = replayScript(paused, scriptOf(state.shown.trace));
      expect(again && traceHash(again)).toBe(traceHash(state.shown.trace));
    }),
    { numRuns: 60 },
  );
});

describe('undoing a changed setting', () => {
  const [other, third] = ['pause-fence-writes', 'slow-packet'].map((id) => compile(scenarioById(id)));
  const to = (system, slider?: string): DemoAction => ({
    do: 'change',
    slider,
    to: { system, ...atEndOf(firstTrace(system)) },
  });
  const withAnotherMove = (state: DemoState): DemoState => {
    const begun = pressed(state, { do: 'seek', to: 0 });
    const move = offered(begun).at(-1);
    return pressed(begun, { do: 'take', move, at: move.window[0].$at });
  };
  const undo = { do: 'undo' } as const;
  const redo = { do: 'redo' } as const;

  test('undoes settings and moves in the reverse order of their use, and redoes them', () => {
    const moved = withAnotherMove(start);
    const turned = pressed(moved, to(other));
    const movedAgain = withAnotherMove(turned);
    expect(pressed(movedAgain, undo).shown.trace).toBe(turned.shown.trace);
    expect(pressed(movedAgain, undo, undo).shown).toBe(moved.shown);
    expect(pressed(movedAgain, undo, undo, undo).shown).toEqual(start.shown);
    expect(pressed(movedAgain, undo, undo, undo, redo, redo, redo).shown).toBe(movedAgain.shown);
  });

  test('takes back the whole movement of a slider at once, but no earlier one', () => {
    expect(pressed(start, to(other, 'ttl'), to(third, 'ttl'), undo).shown).toBe(start.shown);
    expect(pressed(start, to(other, 'ttl'), { do: 'seek', to: 1 }, to(third, 'ttl')).undo).toHaveLength(2);
    expect(pressed(start, to(other, 'ttl'), to(third, 'work')).undo).toHaveLength(2);
    expect(pressed(start, to(other), to(third)).undo).toHaveLength(2);
  });
});
