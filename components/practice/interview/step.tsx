// A step of the conversation. The current one takes the focus and scrolls into view, below what came before it.
import { type ReactNode, useEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { Question } from '#components/question/question.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, MainButton } from '#components/ui/screen.tsx';

export const ownWordsClass = 'font-serif text-[1.0625rem]/[1.5] whitespace-pre-wrap wrap-anywhere sm:text-lg/[1.55]';

/** `onNext`: the step is only read, and its main button leads on. */
type Props = { title: ReactNode; lead?: string; onNext?: () => void; children: ReactNode };

/** A desktop puts the focus into the field. A phone does not, so that its keyboard stays closed. */
function enter(step: HTMLElement): void {
  const field = matchMedia('(pointer: fine)').matches ? step.querySelector('textarea') : null;
  field?.setSelectionRange(field.value.length, field.value.length);
  const heading = step.querySelector('h2');
  if (!step.contains(document.activeElement)) (field ?? heading)?.focus({ preventScroll: true });
  // At the bottom, a step leaves the most room for the learner's words above it.
  step.scrollIntoView({ block: step.querySelector('[data-verdict]') ? 'start' : 'end' });
  // A mock's facts that have just appeared above this step come first.
  (document.querySelector('[data-failed]') ?? heading)?.scrollIntoView({ block: 'nearest' });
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

export function CurrentStep({ title, lead, onNext, children }: Props): ReactNode {
  const step = useRef<HTMLElement>(null);
  useEffect(() => enter(step.current!), []);
  // The button for a second opinion comes into view too, except below the ways on a short screen.
  const room = onNext
    ? 'not-in-data-[stage=follow-up]:scroll-mb-14'
    : '[@media(min-height:50rem)]:in-data-[stage=findings]:scroll-mb-20';
  return (
    <Question
      ref={step}
      title={title}
      lead={lead}
      data-current=""
      className={`border-t border-line pt-3 pb-4 [&>h2]:wrap-anywhere [&>h2]:not-first:scroll-mt-8 ${room}`}
    >
      {children}
      {onNext && (
        <div className="contents" {...pressOnce}>
          <Actions>
            <MainButton onClick={onNext}>Next</MainButton>
          </Actions>
        </div>
      )}
    </Question>
  );
}
