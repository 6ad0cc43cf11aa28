import { expect, test } from 'vitest';
import { keyOf } from './shortcut.ts';

const plain = { shiftKey: false, isComposing: false, keyCode: 0 };

test.each([
  ['French', '&', 'Digit1', '1'],
  ['French', 'à', 'Digit0', '0'],
  ['French', ',', 'KeyM', ','],
  ['Czech', 'š', 'Digit3', '3'],
  ['Russian', 'г', 'KeyU', 'u'],
  ['Greek', 'Σ', 'KeyS', 's'],
  ['Hindi', 'े', 'KeyS', 's'],
  ['Persian', '۴', 'Digit4', '4'],
  ['Dvorak', 'u', 'KeyF', 'u'],
  ['Dvorak', 'o', 'KeyS', 'o'],
  ['Turkish', 'ı', 'KeyI', 'ı'],
  ['Caps Lock', 'U', 'KeyU', 'u'],
  ['number pad', '1', 'Numpad1', '1'],
  ['number pad without Num Lock', 'End', 'Numpad1', 'End'],
])('%s: %s on %s means %s', (_, key, code, meant) => {
  expect(keyOf({ ...plain, key, code })).toBe(meant);
});

test('with Shift, a key in the row of digits means what it types', () => {
  expect(keyOf({ ...plain, shiftKey: true, key: '!', code: 'Digit1' })).toBe('!');
  expect(keyOf({ ...plain, shiftKey: true, key: '1', code: 'Digit1' })).toBe('1');
});

test('a key that belongs to an input method means nothing', () => {
  expect(keyOf({ ...plain, key: '1', code: 'Digit1', isComposing: true })).toBe('');
  expect(keyOf({ ...plain, key: 'Enter', code: 'Enter', keyCode: 229 })).toBe('');
});
