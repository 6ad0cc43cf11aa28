'use client';
// Adds what plain links cannot do: one key chooses an answer, and on each new page the focus moves to the heading, so
// that a screen reader reads the next question.
import { useEffect } from 'react';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';

/** The address of the last page. Outside the component, since each page may mount a new one. */
let lastAddress: string | null = null;

export function WizardKeys({ address }: { address: string }) {
  useEffect(() => {
    if (lastAddress !== null && lastAddress !== address) {
      const heading = document.querySelector<HTMLElement>('main h1');
      if (heading) {
        heading.tabIndex = -1;
        heading.style.outline = 'none';
        heading.focus({ preventScroll: true });
      }
    }
    lastAddress = address;
  }, [address]);

  useEffect(() => {
    function follow(event: KeyboardEvent) {
      if (!isShortcut(event)) return;
      document.querySelector<HTMLAnchorElement>(`main a[data-key="${CSS.escape(keyOf(event))}"]`)?.click();
    }
    window.addEventListener('keydown', follow);
    return () => window.removeEventListener('keydown', follow);
  }, []);

  return null;
}
