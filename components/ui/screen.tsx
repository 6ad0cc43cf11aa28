'use client';
// The parts that every screen of an interview or an exercise has: a heading that takes the focus, and a row of buttons.
import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from './button.tsx';
import { Kbd } from './kbd.tsx';

export const headingId = 'screen-heading';

/** A desktop puts the focus into the field. A phone does not, so that its keyboard stays closed. */
function takeFocus(heading: HTMLElement | null): void {
  if (document.activeElement?.matches('input, select, textarea')) return;
  const isDesktop = matchMedia('(pointer: fine)').matches;
  const field = isDesktop ? document.querySelector<HTMLTextAreaElement>('main textarea') : null;
  field?.setSelectionRange(field.value.length, field.value.length);
  (field ?? heading)?.focus({ preventScroll: true });
  window.scrollTo(0, 0);
}

/** `isOpening`: the page opens with this screen, and the reader may have scrolled before its scripts arrive. */
type HeadingProps = { readonly isLong?: boolean; readonly isOpening?: boolean; readonly children: ReactNode };

export function Heading({ isLong = false, isOpening = false, children }: HeadingProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (!isOpening) takeFocus(heading.current);
  }, [isOpening]);
  const size = isLong ? 'text-[1.375rem]/[1.3] sm:text-[1.75rem]' : 'text-[1.75rem]/[1.15] sm:text-[2.375rem]';
  return (
    <h1
      ref={heading}
      id={headingId}
      tabIndex={-1}
      className={`max-w-[46rem] font-serif font-[620] text-balance outline-none ${size}`}
    >
      {children}
    </h1>
  );
}

/** On a phone, the row is at the bottom of the screen. */
export function Actions({ children }: { children: ReactNode }) {
  return <div className="flex flex-wrap items-center gap-x-3 gap-y-1 pt-5 max-sm:mt-auto">{children}</div>;
}

export const mainButtonClass = 'min-h-13 max-sm:grow';

export function MainButton({ onClick, children }: { onClick: () => void; children: ReactNode }) {
  return (
    <Button variant="primary" data-enter="" className={mainButtonClass} onClick={onClick}>
      {children} <Kbd>enter</Kbd>
    </Button>
  );
}

/** On a phone, it fills the height below the site's header or the session's bar. */
export function Screen({ children }: { children: ReactNode }) {
  return (
    <div className="flex flex-col max-sm:min-h-[calc(100svh-9rem)] max-sm:in-data-tonight:min-h-[calc(100svh-6rem)]">
      {children}
    </div>
  );
}
