'use client';
// The parts of a screen with one task: a heading that takes the focus, and a bar with the main button.
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import { Anchor } from './anchor.tsx';
import { Button, buttonClass } from './button.tsx';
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
  // A long heading is a question, and looks like any other.
  const look = isLong ? 'question-title' : 'page-title';
  return (
    <h1 ref={heading} id={headingId} tabIndex={-1} className={`max-w-[46rem] outline-none ${look}`}>
      {children}
    </h1>
  );
}

const onPhone =
  'max-sm:fixed max-sm:inset-x-0 max-sm:bottom-[var(--tabs-height)] max-sm:border-t max-sm:border-line max-sm:px-4.5';
/** The page ends above the bar, and the browser scrolls the focused element to above it. */
const roomInPage =
  'max-sm:[body:has(&)]:after:h-20 max-sm:[body:has(&)]:after:shrink-0 ' +
  '[html:has(&)]:scroll-pb-[calc(var(--tabs-height)+6rem)]!';

/**
 * The thumb's bar, one to a screen. On a phone it is fixed above the tabs. On a wider screen it follows the content,
 * and stays in the window while long content scrolls. `hasEdge` is for a result, which is often that long.
 */
export function Actions({ hasEdge = false, children }: { hasEdge?: boolean; children: ReactNode }): ReactNode {
  return (
    <div
      data-bottom-bar=""
      className={`z-4 flex flex-wrap items-center gap-x-3 gap-y-1 bg-paper py-2.5 font-sans sm:sticky sm:bottom-0 sm:mt-3 print:hidden ${onPhone} ${roomInPage} ${hasEdge ? 'border-t border-line' : ''}`}
    >
      {children}
    </div>
  );
}

/** On a phone the main button is the wide one at the right, wherever it stands among the children of `Actions`. */
export const mainButtonClass = 'min-h-13 max-sm:order-last max-sm:grow max-sm:basis-36';

/** `isHint`: it only points to what must be done first. */
type MainProps = Omit<ComponentProps<'button'>, 'className'> & { readonly isHint?: boolean };

export function MainButton({ isHint = false, children, ...button }: MainProps): ReactNode {
  return (
    <Button
      variant={isHint ? 'quiet' : 'primary'}
      data-enter=""
      className={`${mainButtonClass} ${isHint ? 'border-line! text-muted!' : ''}`}
      {...button}
    >
      {children} {!isHint && <Kbd>enter</Kbd>}
    </Button>
  );
}

export function MainLink({ href, children }: { href: string; children: ReactNode }): ReactNode {
  return (
    <Anchor href={href} data-enter="" className={`${buttonClass('primary')} ${mainButtonClass}`}>
      {children} <Kbd>enter</Kbd>
    </Anchor>
  );
}

/** On a phone, it fills the height between the header, or the evening's bar, and the thumb's bar. */
export function Screen({ children }: { children: ReactNode }) {
  return <div className="flex flex-col max-sm:min-h-[calc(100svh-11.5rem-var(--tabs-height))]">{children}</div>;
}
