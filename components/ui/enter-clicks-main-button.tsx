'use client';
// Enter clicks the main button of the page, unless another control has the focus.
import { useEffect } from 'react';
import { listen } from '#lib/listen.ts';
import { dropSecondKey } from './press-once.ts';
import { keyOf } from './shortcut.ts';

/** The option of an answered question has no use for Enter, and nor has the link that has led to this page. */
const controls =
  'a:not(.site-header [aria-current=page]), button:not([data-option][aria-disabled=true]), input, select, textarea, summary';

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
      if (button.closest('[data-question]')) dropSecondKey(event);
      button.click();
    }
    return listen(window, 'keydown', press);
  }, []);
  return null;
}
