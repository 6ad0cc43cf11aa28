import { expect, test } from 'vitest';
import { exercises } from '#content/exercises/index.ts';
import { opening, stageAt } from './use-stage.ts';

test.each([
  ['#predict-0-3', { name: 'predict', line: null, option: 3 }],
  ['#predict-2-9', { name: 'predict', line: 2 }],
  ['#predict-999', opening],
  ['#attack', { name: 'mend' }],
  ['#main', opening],
])('the address %s opens %j', (hash, stage) => {
  expect(stageAt(hash, exercises[0]!)).toEqual(stage);
});
