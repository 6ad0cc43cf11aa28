import type { KeyboardEvent } from 'react';
import { setByHand } from './fields.ts';
import { keyOf } from './shortcut.ts';

/** The `onKeyDown` of a field for a number that is never negative. French and Czech keyboards then type digits without Shift. */
export function typeDigit(event: KeyboardEvent<HTMLInputElement>): void {
  const field = event.currentTarget;
  const digit = keyOf(event.nativeEvent);
  if (event.ctrlKey || event.metaKey || event.altKey || field.readOnly) return;
  if (digit === event.key || !/^\d$/.test(digit)) return;
  event.preventDefault();
  const [start, end] = [field.selectionStart ?? 0, field.selectionEnd ?? 0];
  setByHand(field, field.value.slice(0, start) + digit + field.value.slice(end));
  field.setSelectionRange(start + 1, start + 1);
}
