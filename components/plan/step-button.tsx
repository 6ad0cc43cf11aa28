'use client';
// The button to the next step, at the end of the current one. It shows on the page of the current step, and stays
// there if the evening moves on elsewhere.
import { type ComponentType, Fragment, type ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { endCurrentStep, useEvening, usePageStep } from '#lib/browser/evening.ts';
import { currentStep, indexOfStep, type ShownStep } from '#lib/plan/shown.ts';
import { useReportEnd } from './step-at-end.ts';
import { offlineWords, useGoOn } from './use-go-on.ts';

const words = (step: ShownStep | undefined, kind: ShownStep['kind']): string =>
  step ? `Next: ${step.title}` : kind === 'sheet' ? 'I am ready' : 'Finish the evening';

export type StepButtonProps = {
  readonly kind: ShownStep['kind'];
  /** The page's lesson, question, puzzle or exercise; cards have none. */
  readonly id?: string;
  /** The button is in the thumb's bar, and Enter presses it. */
  readonly isMain?: boolean;
  /** Another button in the bar leads, so this one has few words. */
  readonly isQuiet?: boolean;
};

/** The button's class in a bar, and the bar itself unless the caller has it. */
type Bar = { readonly barClass?: string | undefined; readonly Frame?: ComponentType<{ children: ReactNode }> };

export function StepButton({
  kind,
  id = '',
  isMain = false,
  isQuiet = false,
  barClass,
  Frame = Fragment,
}: StepButtonProps & Bar): ReactNode {
  const evening = useEvening();
  const { goOn, busy, isOffline } = useGoOn();
  const at = evening ? currentStep(evening) : -1;
  const step = evening?.steps[at];
  // The server may count the cards, the answer or the exercise as done before this page does.
  const own = evening?.steps.findLast((one) => one.kind === kind && one.id === id);
  const isOver =
    kind === 'cards' ? step?.kind !== 'cards' : ['answer', 'mock', 'exercise'].includes(kind) && own?.state === 'done';
  const pageStep = usePageStep();
  const isCurrent = step?.kind === kind && step.id === id;
  // A new plan may have deleted the evening, and a lesson's last screen has no other button.
  const wasCurrent = pageStep?.kind === kind && pageStep.id === id && !busy && (evening || kind === 'lesson');
  const isShown = Boolean(isCurrent || wasCurrent || (evening && isOver));
  // Outside a bar, the button waits below a text that may be unread.
  useReportEnd(isShown && barClass !== undefined);
  if (!isShown) return null;
  const ending = evening && pageStep ? indexOfStep(evening, pageStep) : at;
  const next = isOver ? step : evening?.steps.find(({ state }, index) => state === 'open' && index !== ending);
  // The server knows whether the puzzle was solved. If it was not, the puzzle comes again on another evening.
  const go = () =>
    goOn(async () => (isOver ? (step?.href ?? null) : endCurrentStep(kind === 'level' ? 'moved' : 'done')));
  return (
    <Frame>
      <p className={barClass ?? 'mt-8 font-sans print:hidden'} data-step-end="">
        <Button
          // Until an exercise is passed, its own buttons lead.
          variant={isQuiet || (kind === 'exercise' && !isMain) ? 'quiet' : 'primary'}
          data-enter={isMain ? '' : undefined}
          onClick={go}
          disabled={busy}
          className={`min-h-[3.25rem] w-full ${barClass ? 'py-1! leading-tight' : 'sm:w-auto'}`}
        >
          {isQuiet ? 'Go on' : evening ? words(next, kind) : 'Back to tonight'} <Kbd>n</Kbd>
        </Button>
        <span role="status" className={`block text-muted ${barClass ? '' : 'min-h-6'}`}>
          {isOffline && offlineWords}
        </span>
      </p>
    </Frame>
  );
}
