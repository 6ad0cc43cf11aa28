import { expect, test } from 'vitest';
import { exercises } from '#content/exercises/index.ts';
import { sqlExercises } from '#content/exercises/sql/index.ts';
import { opening, stageAt } from './use-stage.ts';

test.each([
  ['#predict-0-3', { name: 'predict', line: null, option: 3 }],
  ['#predict-2-9', { name: 'predict', line: 2 }],
  ['#predict-999', opening],
  ['#attack', { name: 'mend' }],
  ['#mend-ABAB1', { name: 'mend', turns: 'ABAB1' }],
  ['#main', opening],
  ['#orders-1', opening],
])('the address %s opens %j', (hash, stage) => {
  expect(stageAt(hash, exercises[0]!)).toEqual(stage);
});

test('the address of an SQL exercise names a program only if it has that one', () => {
  const [exercise] = sqlExercises;
  const last = exercise.repairs.length;
  expect(stageAt(`#orders-${last}`, exercise)).toMatchObject({ name: 'result', program: last });
  expect(stageAt('#orders-1-BA0', exercise)).toMatchObject({ program: 1, turns: 'BA0' });
  expect(stageAt(`#orders-${last + 1}`, exercise)).toEqual(opening);
});
