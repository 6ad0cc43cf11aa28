// The buttons of the answer field, from its first look to its last press.
import { expect, test } from 'vitest';
import { type AnswerFieldState, type FieldPress, pressesOf } from './presses.ts';

const opened: AnswerFieldState = {
  isEmpty: true,
  clock: 'ready',
  speech: 'unavailable',
  isSending: false,
  offersAloud: true,
  hasEarlier: false,
};

test.each<[Partial<AnswerFieldState>, FieldPress, FieldPress | null, FieldPress[]]>([
  [{}, 'start', null, ['aloud']],
  [{ hasEarlier: true }, 'start', null, ['aloud', 'earlier']],
  [{ speech: 'available' }, 'speak', 'start', ['aloud']],
  [{ speech: 'asking' }, 'allow', null, ['aloud']],
  [{ speech: 'declined' }, 'start', 'speak', ['aloud']],
  [{ isSending: true }, 'aloud', null, []],
  [{ clock: 'running' }, 'aloud', 'pause', []],
  [{ clock: 'paused' }, 'aloud', 'resume', []],
  [{ clock: 'running', offersAloud: false }, 'done', 'pause', []],
  [{ clock: 'none', speech: 'available' }, 'aloud', 'speak', []],
  [{ clock: 'none', speech: 'available', offersAloud: false }, 'speak', null, []],
  [{ clock: 'running', isEmpty: false, hasEarlier: true }, 'done', 'pause', []],
])('with %j, the main button is %s, beside the label is %s, and below are %j', (changes, main, beside, below) => {
  expect(pressesOf({ ...opened, ...changes })).toEqual({ main, beside, below });
});
