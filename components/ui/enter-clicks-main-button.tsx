'use client';
// Enter clicks the main button of the page, unless another control has the focus.
import { useEffect } from 'react';
import { keyOf } from './shortcut.ts';

/** An option that is answered, or one of several, has no use for Enter. */
const controls = 'a, button:not([data-option][aria-disabled=true], [role=checkbox]), input, select, textarea, summary';

export function EnterClicksMainButton() {
  useEffect(() => {
    function press(event: KeyboardEvent) {
      if (keyOf(event) !== 'Enter' || event.repeat || event.defaultPrevented || document.querySelector('dialog[open]'))
        return;
      const { target } = event;
      if (target instanceof HTMLElement && target.closest(controls)) return;
      const button = document.querySelector<HTMLElement>('[data-enter]');
      if (!button) return;
      // Otherwise this Enter also reaches a field that the click gives the focus to.
      event.preventDefault();
      button.click();
    }
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, []);
  return null;
}
