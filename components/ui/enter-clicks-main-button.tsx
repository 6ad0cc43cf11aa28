'use client';
// Enter clicks the main button of the page, unless another control has the focus.
import { useEffect } from 'react';
import { keyOf } from './shortcut.ts';

export function EnterClicksMainButton() {
  useEffect(() => {
    function press(event: KeyboardEvent) {
      if (keyOf(event) !== 'Enter' || event.repeat || event.defaultPrevented || document.querySelector('dialog[open]'))
        return;
      const { target } = event;
      if (target instanceof HTMLElement && target.closest('a, button, input, select, textarea, summary')) return;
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
