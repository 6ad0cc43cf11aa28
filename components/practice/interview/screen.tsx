'use client';
// The parts that every screen of the interview has: a heading that takes the focus, and a row of buttons.
import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Kbd } from '#components/ui/kbd.tsx';

export const headingId = 'interview-heading';

/** A desktop puts the focus into the field. A phone does not, so that its keyboard stays closed. */
function takeFocus(heading: HTMLElement | null): void {
  if (document.activeElement?.matches('input, select, textarea')) return;
  const isDesktop = matchMedia('(pointer: fine)').matches;
  const field = isDesktop ? document.querySelector<HTMLTextAreaElement>('main textarea') : null;
  field?.setSelectionRange(field.value.length, field.value.length);
  (field ?? heading)?.focus({ preventScroll: true });
  window.scrollTo(0, 0);
}

export function Heading({ isLong = false, children }: { isLong?: boolean; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => takeFocus(heading.current), []);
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

export function Quote({ lead = 'You said', text }: { lead?: string; text: string | null | undefined }) {
  if (!text) return null;
  return (
    <p className="mb-3 line-clamp-3 max-w-[46rem] font-serif text-[1.0625rem] text-muted wrap-anywhere sm:text-[1.1875rem]">
      {lead}: “{text}”
    </p>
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
