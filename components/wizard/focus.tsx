'use client';
// On each new page of the wizard the focus moves to the heading, so that a screen reader reads the next question.
import { useEffect } from 'react';

/** The address of the last page. Outside the component, since each page may mount a new one. */
let lastAddress: string | null = null;

export function focusHeading(): void {
  const heading = document.querySelector<HTMLElement>('.question-title') ?? document.querySelector('h1');
  if (!heading) return;
  heading.tabIndex = -1;
  heading.style.outline = 'none';
  heading.focus({ preventScroll: true });
}

export function WizardFocus({ address }: { address: string }) {
  useEffect(() => {
    if (lastAddress !== null && lastAddress !== address) focusHeading();
    lastAddress = address;
  }, [address]);

  return null;
}
