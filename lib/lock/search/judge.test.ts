// The judge asks a property only once about the same input, unless the property also reads other locals of the world.
import { expect, test } from 'vitest';
import { quiet } from '../examples.fixture.ts';
import { compile, start } from '../experiment/system.ts';
import type { Property, World } from '../types/index.ts';
import { judgeOf } from './judge.ts';
import { newLocals } from './locals.ts';
import { pack } from './pack.ts';
import { newRow } from './rows.ts';

function asked(holds: (world: World) => boolean, worlds: readonly World[]) {
  let times = 0;
  const property: Property = {
    id: 'made-up',
    title: '',
    kind: 'always',
    start: null,
    observe: (state) => state,
    holds(_state, world) {
      times += 1;
      return holds(world);
    },
    violation: () => '',
  };
  const locals = newLocals(Object.keys(compile(quiet).actors));
  const judge = judgeOf(locals, property);
  const answers = worlds.map((world) => {
    const row = newRow();
    pack(locals, world, row);
    return judge(row);
  });
  return { times, answers };
}

const world = start(compile(quiet));
const fewer = { ...world, pending: world.pending.slice(1) };

test('a property that reads only observer and budgets is asked once', () => {
  expect(asked(({ faultsLeft }) => Object.keys(faultsLeft).length === 0, [world, fewer, world])).toEqual({
    times: 1,
    answers: [true, true, true],
  });
});

test('a property that reads pending things or nodes is asked each time', () => {
  const two = ({ pending }: World) => pending.length === 2;
  expect(asked(two, [world, fewer, world])).toEqual({ times: 3, answers: [true, false, true] });
  expect(asked(({ nodes }) => nodes.A?.up === true, [world, fewer]).times).toBe(2);
});

test('the end of a run is a separate case', () => {
  expect(asked(() => true, [world, { ...world, pending: [] }, world]).times).toBe(2);
});
