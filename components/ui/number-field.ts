import type { KeyboardEvent } from 'react';
import { setNativeValue } from './fields.ts';
import { keyOf } from './shortcut.ts';

/** Lets French and Czech keyboards type digits without Shift. */
function typeDigit(event: KeyboardEvent<HTMLInputElement>): void {
  const field = event.currentTarget;
  const digit = keyOf(event.nativeEvent);
  if (event.ctrlKey || event.metaKey || event.altKey || field.readOnly) return;
  if (digit === event.key || !/^\d$/.test(digit)) return;
  event.preventDefault();
  const start = field.selectionStart ?? 0;
  const end = field.selectionEnd ?? 0;
  setNativeValue(field, field.value.slice(0, start) + digit + field.value.slice(end));
  field.setSelectionRange(start + 1, start + 1);
}

/** Spread this on an input for a number that is never negative: the French minus key types a 6. */
export const numberField = { inputMode: 'decimal', autoComplete: 'off', onKeyDown: typeDigit } as const;
