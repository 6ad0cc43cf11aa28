'use client';
// The button that copies a code block. It reads the code from the page, so the page does not carry the code twice.
import { type ReactNode, useState } from 'react';

/** Returns the button's new label. Plain HTTP has no `navigator.clipboard`, but can still copy a selection. */
async function copy(code: HTMLElement): Promise<string> {
  try {
    await navigator.clipboard.writeText(code.textContent.trimEnd());
  } catch {
    getSelection()?.selectAllChildren(code);
    if (!document.execCommand('copy')) return 'Selected';
    getSelection()?.removeAllRanges();
  }
  return 'Copied';
}

export function CopyCode({ className }: { className: string }): ReactNode {
  const [label, setLabel] = useState('Copy');
  return (
    <button
      type="button"
      className={className}
      aria-live="polite"
      onClick={async ({ currentTarget }) => {
        setLabel(await copy(currentTarget.closest('[data-code]')!.querySelector('pre')!));
        setTimeout(setLabel, 3000, 'Copy');
      }}
    >
      {label}
      <span className="sr-only"> code</span>
    </button>
  );
}
