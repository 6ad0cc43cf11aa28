'use client';
// Replaces the site's header during an evening: shows the current step and the time left, and leads to the next step or
// out.
import Link from 'next/link';
import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import { useOutboxState } from '#components/sync/use-save.ts';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import {
  endCurrentStep,
  fetchEvening,
  hasOpenSteps,
  hasUnsentSteps,
  leaveEvening,
  notePage,
  useEvening,
  usePageStep,
} from '#lib/browser/evening.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { listen } from '#lib/listen.ts';
import { minReadingMs } from '#lib/plan/reading-place.ts';
import {
  currentStep,
  indexOfStep,
  isAt,
  minutesLeft,
  type ShownEvening,
  type ShownStep,
  sittingHref,
} from '#lib/plan/shown.ts';
import { isPlace } from '#lib/sync/operation.ts';
import { useIsAtEnd } from './step-at-end.ts';
import { offlineWords, useGoOn } from './use-go-on.ts';

function isInSight(element: HTMLElement): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < window.innerHeight;
}

/** Where a step has several screens, “Next step” would read as its next screen. */
const skips: Partial<Record<ShownStep['kind'], string>> = {
  cards: 'Skip cards',
  lesson: 'Skip reading',
  answer: 'Skip answer',
  template: 'Skip template',
  quiz: 'Skip quiz',
  mock: 'Skip mock',
};
const skipWords = (step: ShownStep | undefined, isAtEnd: boolean): string =>
  step ? (!isAtEnd && skips[step.kind]) || 'Next step' : 'Finish';

const stepEnds = (): readonly HTMLElement[] => [...document.querySelectorAll<HTMLElement>('[data-step-end] button')];

const hasUnsentProgress = (): boolean => hasUnsentSteps() || outbox.waiting().some(isPlace);

/** Steps and places that had to wait reach the server after it has rendered the home page. */
function useRefreshHomeWhenSent(isHome: boolean): void {
  const hasUnsent = useSyncExternalStore(outbox.subscribe, hasUnsentProgress, () => false);
  const router = useRouter();
  const wasStale = useRef(false);
  useEffect(() => {
    if (wasStale.current && isHome && !hasUnsent) router.refresh();
    wasStale.current = isHome && hasUnsent;
  }, [isHome, hasUnsent, router]);
}

/** For “Done for tonight”: another device may have ended steps that are still open here. */
export function EndStaleEvening(): null {
  useEffect(() => {
    if (hasOpenSteps()) void fetchEvening();
  }, []);
  return null;
}

export function EveningBar() {
  const here = usePathname();
  const evening = useEvening();
  const { trouble } = useOutboxState();
  const { goOn, busy, isOffline } = useGoOn();
  const isAtEnd = useIsAtEnd();
  const openedAt = useRef(0);
  useEffect(() => {
    if (here) openedAt.current = Date.now();
  }, [here]);
  const at = evening ? currentStep(evening) : -1;
  const step = evening?.steps[at];
  // An evening is entered on these pages, before the server has begun it.
  const isShown = evening !== null && here !== '/' && here !== sittingHref;
  const pageStep = usePageStep();
  const own = pageStep ? evening?.steps[indexOfStep(evening, pageStep)] : step;
  // The page's step is over or has left the plan, so the button must not skip one that the learner has not seen.
  const isBehind =
    step !== undefined &&
    !busy &&
    (pageStep
      ? own?.state !== 'open'
      : !isAt(here, step) && evening?.steps.some((one) => one.state !== 'open' && isAt(here, one)));
  useRefreshHomeWhenSent(here === '/');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `notePage` reads the evening
  useLayoutEffect(() => notePage(here), [here, evening]);

  // The browser's back button can lead to the home page in the middle of an evening. Only a finished evening ends
  // there.
  const isOver = evening !== null && at < 0;
  useEffect(() => {
    if (here === '/' && isOver) leaveEvening();
  }, [here, isOver]);

  useEffect(() => {
    if (isShown) document.documentElement.dataset.tonight = '';
    else delete document.documentElement.dataset.tonight;
  }, [isShown]);

  // Another device may be further.
  useEffect(() => {
    if (!isShown) return;
    let hasJustOpened = true;
    async function catchUp(): Promise<boolean> {
      const isFirst = hasJustOpened;
      hasJustOpened = false;
      const isAnswered = await fetchEvening();
      if (isFirst && location.pathname === here) notePage(here, true);
      return isAnswered;
    }
    return onChange(catchUp, { isImmediate: true });
  }, [isShown, here]);

  function next() {
    // That button counts the step as done.
    if (isAtEnd && !isBehind) return stepEnds()[0]?.click();
    const isRead = own?.kind === 'lesson' && own.done >= 0.9 && Date.now() - openedAt.current >= minReadingMs;
    void goOn(async () => (!step || isBehind ? (step?.href ?? null) : endCurrentStep(isRead ? 'done' : 'moved')));
  }

  useEffect(() => {
    if (!isShown) return;
    function press(event: KeyboardEvent) {
      if (keyOf(event) !== 'n' || !isShortcut(event)) return;
      const stepEnd = stepEnds().find(isInSight);
      (stepEnd ?? document.querySelector<HTMLElement>('[data-next-step]'))?.click();
    }
    return listen(window, 'keydown', press);
  }, [isShown]);

  // While the next page loads, the link back to the step would be wrong.
  const isAway = step !== undefined && !busy && !pageStep && !isAt(here, step);
  // A phone has no room for a title, and the page has it too.
  const hasLongName = own?.kind === 'lesson' || own?.kind === 'level';
  const isUnsaved = trouble === 'offline' && outbox.waiting().some(({ kind }) => kind !== 'draft');
  const words = isOffline
    ? offlineWords
    : busy
      ? 'Opening…'
      : isUnsaved
        ? 'Not saved yet. Keep going.'
        : `${evening ? minutesLeft(evening) : 0} min left`;

  return (
    <section aria-label="Tonight" className="session-bar">
      {isShown && (
        <>
          <div className="mx-auto flex min-h-[2.875rem] max-w-[72rem] items-center gap-4 px-[1.125rem] text-[0.9375rem]">
            <Link
              prefetch={false}
              href="/"
              onClick={leaveEvening}
              className="inline-flex min-h-11 items-center text-muted no-underline hover:text-ink"
            >
              Leave
            </Link>
            <p className="flex min-w-0 flex-1 justify-center gap-1.5" role="status" data-save-status="">
              {isOffline ? null : isBehind ? (
                <span className="truncate font-[560]">{`Next: ${step.name}`}</span>
              ) : isAway ? (
                <Link href={step.href} className="truncate font-[560]">
                  Back to {step.kind === 'cards' ? 'your cards' : step.name}
                </Link>
              ) : (
                <span className={`truncate font-[560] ${hasLongName ? 'max-sm:sr-only' : ''}`}>
                  {step ? (own ?? step).name : 'Done'}
                </span>
              )}{' '}
              <span
                className={`shrink-0 text-muted tabular-nums ${isAway || (isBehind && !isOffline) ? 'max-sm:hidden' : ''}`}
              >
                {words}
              </span>
            </p>
            <button
              type="button"
              data-next-step=""
              disabled={busy}
              onClick={next}
              {...pressOnce}
              className={`inline-flex min-h-11 items-center gap-2 disabled:opacity-50 ${isBehind ? 'font-[560] underline underline-offset-4' : 'text-muted hover:text-ink'}`}
            >
              {isBehind ? 'Go on' : skipWords(step && (own ?? step), isAtEnd)} <Kbd>n</Kbd>
            </button>
          </div>
          <Segments evening={evening} />
        </>
      )}
    </section>
  );
}

/** The steps to scale, filled as far as they are done. */
function Segments({ evening }: { evening: ShownEvening }) {
  return (
    <div aria-hidden="true" className="flex h-[5px] gap-[3px]">
      {evening.steps.map((step, at) => (
        <span key={at} className="relative bg-line" style={{ flex: `${step.minutes} 0 0` }}>
          <span className="absolute inset-y-0 left-0 bg-ink" style={{ width: `${step.done * 100}%` }} />
        </span>
      ))}
    </div>
  );
}
