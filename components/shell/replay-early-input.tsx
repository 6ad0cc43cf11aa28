'use client';
// Replays input made before hydration. The browser shows what was typed, but React has not seen the events, so the page
// would show one value and use another.
import { useEffect, useLayoutEffect } from 'react';
import { type Field, setNativeValue, valueFromServer } from '#components/ui/fields.ts';
import { replayEarlyPress } from '#lib/browser/early-press.ts';

const isToggle = (field: Field): field is HTMLInputElement =>
  field instanceof HTMLInputElement && (field.type === 'radio' || field.type === 'checkbox');

/** A radio button that was unchecked needs no event: the one checked instead sends it. */
function wasTouched(field: Field): boolean {
  if (!isToggle(field)) return field.value !== valueFromServer(field);
  return field.checked !== field.defaultChecked && (field.checked || field.type === 'checkbox');
}

function caretIn(field: Field): readonly [number, number] | null {
  if (field instanceof HTMLSelectElement || document.activeElement !== field) return null;
  return field.selectionStart === null ? null : [field.selectionStart, field.selectionEnd ?? field.selectionStart];
}

/**
 * Remembers the reader's value now and returns how to enter it again, since hydration may change the field in between.
 */
function replayOf(field: Field): () => void {
  // A script cannot set the value of a file field.
  if (field.type === 'file') return () => field.dispatchEvent(new Event('change', { bubbles: true }));
  if (isToggle(field)) {
    const { checked } = field;
    return () => {
      field.checked = !checked;
      field.click();
    };
  }
  const { value } = field;
  const caret = caretIn(field);
  return () => {
    field.value = valueFromServer(field);
    setNativeValue(field, value);
    if (caret && !(field instanceof HTMLSelectElement)) field.setSelectionRange(...caret);
  };
}

function earlyInput(): readonly (() => void)[] {
  const fields = document.querySelectorAll<Field>('input:enabled, select:enabled, textarea:enabled');
  return [...fields].filter(wasTouched).map(replayOf);
}

/** Must be last in the page, so that everything before it has been hydrated when its effect runs. */
export function ReplayEarlyInput() {
  useLayoutEffect(() => {
    const replays = earlyInput();
    // After React's commit, so that each event is handled by itself, and before any new input.
    queueMicrotask(() => {
      for (const replay of replays) replay();
    });
  }, []);
  // After the page's own effects, which may put another card on the screen.
  useEffect(() => queueMicrotask(replayEarlyPress), []);
  return null;
}
