'use client';
// Digits answer a question that has the screen to itself. A whole lesson shows many, so there they do nothing.
import { createContext, type ReactNode, type RefObject, useContext, useEffect, useRef } from 'react';
import { Kbd } from '#components/ui/kbd.tsx';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';

export const DigitKeys = createContext<'none' | 'open' | 'answered'>('none');

const maxDigit = 9;
/** These keep their digits. The question's own radio buttons and check boxes have no use for them. */
const fields = 'input:not([data-question] :is([type=radio], [type=checkbox])), textarea, select, [contenteditable]';

/** Returns whether digits are heard now. */
export function useDigits(press: (digit: number) => void): boolean {
  const isOpen = useContext(DigitKeys) === 'open';
  useEffect(() => {
    if (!isOpen) return;
    function hear(event: KeyboardEvent): void {
      const key = keyOf(event);
      if (!/^\d$/.test(key) || !isShortcut(event, fields)) return;
      event.preventDefault();
      press(Number(key));
    }
    window.addEventListener('keydown', hear);
    return () => window.removeEventListener('keydown', hear);
  }, [isOpen, press]);
  return isOpen;
}

/** A digit presses that option of the fieldset. It takes the focus, so a screen reader says it and Enter checks it. */
export function useOptionDigits(): RefObject<HTMLFieldSetElement | null> {
  const options = useRef<HTMLFieldSetElement>(null);
  useDigits((digit) => {
    const option = options.current?.querySelectorAll('input')[digit - 1];
    option?.focus();
    option?.click();
  });
  return options;
}

/** The key of the option at this place, from 0. Without a place, or after the answer, it only keeps its room. */
export function DigitHint({ place = maxDigit }: { readonly place?: number }): ReactNode {
  const keys = useContext(DigitKeys);
  if (keys === 'none') return null;
  return (
    <span aria-hidden="true" className="hidden w-5 shrink-0 leading-5 text-muted sm:block pointer-coarse:hidden">
      {keys === 'open' && place < maxDigit && <Kbd>{place + 1}</Kbd>}
    </span>
  );
}

/** For the main button of a round. */
export function EnterHint(): ReactNode {
  return (
    <span aria-hidden="true" className="contents">
      <Kbd>enter</Kbd>
    </span>
  );
}
