// Reads key presses the same way on every keyboard layout.

type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'isComposing' | 'keyCode'>;

/** Safari ends a composition before it sends the Enter that confirms it. Only this code tells. */
const composingKeyCode = 229;

/**
 * The key that a press means: a digit, a small Latin letter, or else `event.key`. Empty while an input method composes
 * text. Latin letters go by their label (Dvorak). Other scripts (Russian) and the row of digits (French, Czech) go by
 * their position.
 */
export function keyOf({ key, code, shiftKey, isComposing, keyCode }: KeyPress): string {
  // Autofill sends events without a key.
  if (!key || isComposing || keyCode === composingKeyCode) return '';
  if (key.length > 1 || /\d/.test(key)) return key;
  if (/^Digit\d$/.test(code) && !shiftKey) return code.slice(-1);
  const isOtherScript = /^Key[A-Z]$/.test(code) && !/[\p{ASCII}\p{Script=Latin}]/u.test(key);
  return (isOtherScript ? code.slice(-1) : key).toLowerCase();
}

/** A field with `data-shortcuts` lets the page's shortcuts through. */
const usualFields = 'input:not([data-shortcuts]), textarea, select, [contenteditable]';

/** Whether a key press may be a shortcut of the page: a single key, not typed into a field, and no dialog is open. */
export function isShortcut(event: KeyboardEvent, fields: string = usualFields): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || event.defaultPrevented) return false;
  const { target } = event;
  if (target instanceof HTMLElement && target.closest(fields)) return false;
  return document.querySelector('dialog[open]') === null;
}
