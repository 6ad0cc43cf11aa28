// A step of the conversation. The current one takes the focus and scrolls into view, below what came before it.
import { type ReactNode, useEffect, useId, useRef } from 'react';
import { flushSync } from 'react-dom';

export const ownWordsClass = 'font-serif text-[1.0625rem]/[1.5] whitespace-pre-wrap wrap-anywhere sm:text-lg/[1.55]';

/** `isQuiet`: the title must not draw the eye. */
type Props = { title: ReactNode; lead?: string; isQuiet?: boolean; children: ReactNode };

const seen = new WeakSet<Element>();

/** A desktop puts the focus into the field. A phone does not, so that its keyboard stays closed. */
function enter(step: HTMLElement): void {
  const field = matchMedia('(pointer: fine)').matches ? step.querySelector('textarea') : null;
  field?.setSelectionRange(field.value.length, field.value.length);
  const heading = step.querySelector('h2');
  if (!step.contains(document.activeElement)) (field ?? heading)?.focus({ preventScroll: true });
  step.scrollIntoView({ block: 'nearest' });
  // A fault, or the case behind a “No”, that has just appeared above this step comes first.
  const unseen = [...document.querySelectorAll('[data-failed]')].filter((one) => !seen.has(one));
  for (const one of unseen) seen.add(one);
  // More are new only after a reload. A verdict must not be missed, since its button leaves the page.
  const isNews = unseen.length <= 2 && !step.querySelector('[data-verdict]');
  ((isNews && unseen[0]) || heading)?.scrollIntoView({ block: 'nearest' });
}

/** Makes a change above the current step without moving it under the learner's finger. */
export function keepStepInPlace(change: () => void): void {
  const step = document.querySelector('[data-current]');
  const anchor = step?.querySelector('textarea') ?? step;
  const top = anchor?.getBoundingClientRect().top ?? innerHeight;
  flushSync(change);
  if (anchor?.isConnected && top < innerHeight)
    scrollBy({ top: anchor.getBoundingClientRect().top - top, behavior: 'instant' });
}

export function CurrentStep({ title, lead, isQuiet = false, children }: Props): ReactNode {
  const id = useId();
  const step = useRef<HTMLElement>(null);
  useEffect(() => enter(step.current!), []);
  // During the checks, the wider margin brings the button for a second opinion into view too.
  return (
    <section
      ref={step}
      aria-labelledby={id}
      data-current=""
      className="scroll-mb-4 border-t border-ink pt-3 pb-4 in-data-[stage=findings]:scroll-mb-20"
    >
      {lead && <p className="text-sm text-muted">{lead}</p>}
      <h2
        id={id}
        tabIndex={-1}
        className={`scroll-mt-8 wrap-anywhere outline-none ${isQuiet ? 'text-[0.9375rem]' : 'font-serif text-xl/snug font-[620] sm:text-2xl/snug'}`}
      >
        {title}
      </h2>
      {children}
    </section>
  );
}
