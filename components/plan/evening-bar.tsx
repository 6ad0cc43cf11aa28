'use client';
// Replaces the site's header during an evening: shows the current step and the time left, and leads to the next step or
// out.
import Link from 'next/link';
import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useRef, useSyncExternalStore } from 'react';
import { useOutboxState } from '#components/sync/use-save.ts';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { isShortcut, keyOf } from '#components/ui/shortcut.ts';
import {
  endCurrentStep,
  hasOpenSteps,
  hasUnsentSteps,
  leaveEvening,
  takeOver,
  useEvening,
} from '#lib/browser/evening.ts';
import { outbox } from '#lib/browser/outbox/outbox.ts';
import { currentStep, minutesLeft, type ShownEvening, type ShownStep } from '#lib/plan/shown.ts';
import { offlineWords, useGoOn } from './use-go-on.ts';

/** A reader who reaches the end sooner has only skimmed. */
const minReadingMs = 60_000;

function isInSight(element: HTMLElement): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < window.innerHeight;
}

/** A step can continue on a page below its own, for example that of a saved answer. */
const isAt = (here: string, { href }: ShownStep) => `${here}/`.startsWith(`${href.split('#')[0]}/`);

/** In a lesson, “Next step” would read as its next screen. */
const skipWords = (step: ShownStep | undefined): string =>
  step ? (step.kind === 'lesson' ? 'Skip lesson' : 'Next step') : 'Finish';

/** Steps that were ended offline reach the server after it has rendered the home page. */
function useRefreshHomeWhenSent(isHome: boolean): void {
  const hasUnsent = useSyncExternalStore(outbox.subscribe, hasUnsentSteps, () => false);
  const router = useRouter();
  const wasStale = useRef(false);
  useEffect(() => {
    if (wasStale.current && isHome && !hasUnsent) router.refresh();
    wasStale.current = isHome && hasUnsent;
  }, [isHome, hasUnsent, router]);
}

async function fetchEvening(): Promise<void> {
  if (document.visibilityState !== 'visible') return;
  try {
    const response = await fetch('/api/tonight');
    if (response.ok) takeOver((await response.json()) as ShownEvening | null);
  } catch {
    // Offline, this browser's state stays.
  }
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
  const openedAt = useRef(0);
  useEffect(() => {
    if (here) openedAt.current = Date.now();
  }, [here]);
  const at = evening ? currentStep(evening) : -1;
  const step = evening?.steps[at];
  const isShown = evening !== null && here !== '/';
  useRefreshHomeWhenSent(here === '/');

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
    void fetchEvening();
    document.addEventListener('visibilitychange', fetchEvening);
    return () => document.removeEventListener('visibilitychange', fetchEvening);
  }, [isShown]);

  function next() {
    const isRead = step?.kind === 'lesson' && step.done >= 0.9 && Date.now() - openedAt.current >= minReadingMs;
    void goOn(() => endCurrentStep(isRead ? 'done' : 'moved'));
  }

  useEffect(() => {
    if (!isShown) return;
    function press(event: KeyboardEvent) {
      if (keyOf(event) !== 'n' || !isShortcut(event)) return;
      const stepEnd = [...document.querySelectorAll<HTMLElement>('[data-step-end] button')].find(isInSight);
      (stepEnd ?? document.querySelector<HTMLElement>('[data-next-step]'))?.click();
    }
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [isShown]);

  // While the next page loads, the link back to the step would be wrong.
  const isAway = step !== undefined && !busy && !isAt(here, step);
  // A phone has no room for a title, and the page has it too.
  const hasLongName = step?.kind === 'lesson' || step?.kind === 'level';
  const words = isOffline
    ? offlineWords
    : busy
      ? 'Opening…'
      : trouble === 'offline'
        ? 'Not saved yet. Keep going.'
        : `${evening ? minutesLeft(evening) : 0} min left`;

  return (
    <section aria-label="Tonight" className="session-bar">
      {isShown && (
        <>
          <div className="mx-auto flex min-h-[2.875rem] max-w-[72rem] items-center gap-4 px-[1.125rem] text-[0.9375rem]">
            <Link
              href="/"
              onClick={leaveEvening}
              className="inline-flex min-h-11 items-center text-muted no-underline hover:text-ink"
            >
              Leave
            </Link>
            <p className="flex min-w-0 flex-1 justify-center gap-1.5" role="status" data-save-status="">
              {isOffline ? null : isAway ? (
                <Link href={step.href} className="truncate font-[560]">
                  Back to {step.kind === 'cards' ? 'your cards' : step.name}
                </Link>
              ) : (
                <span className={`truncate font-[560] ${hasLongName ? 'max-sm:sr-only' : ''}`}>
                  {step?.name ?? 'Done'}
                </span>
              )}{' '}
              <span className={`shrink-0 text-muted tabular-nums ${isAway ? 'max-sm:hidden' : ''}`}>{words}</span>
            </p>
            <button
              type="button"
              data-next-step=""
              disabled={busy}
              onClick={next}
              {...pressOnce}
              className="inline-flex min-h-11 items-center gap-2 text-muted hover:text-ink disabled:opacity-50"
            >
              {skipWords(step)} <Kbd>n</Kbd>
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
