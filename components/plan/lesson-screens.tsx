'use client';
// Tonight's part of a lesson, one screen at a time, with one main button. The page keeps all of its text, so answers
// stay when the reader goes back.
import './lesson-screens.css';
import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import { showProgress } from '#lib/browser/evening.ts';
import { linkedElement, onAnchorChange } from '#lib/browser/linked-element.ts';
import { keepPlace, keptPlace } from '#lib/browser/storage/reading-place.ts';
import { intro } from '#lib/plan/types.ts';
import { lessonText, type PageBlock, pageBlocks, styleFor } from './page-blocks.ts';
import { readingPlaceOf, screenAt, screensOf } from './screens.ts';
import { StepEnd } from './step-end.tsx';

type Props = {
  readonly slug: string;
  readonly passages: readonly string[];
  /** Shows the lesson as one page, at this element. */
  readonly showWhole: (from: Element | undefined) => void;
};

/** What a screen still waits for, what the main button says meanwhile, and the link that passes over it. */
const tasks = [
  { waits: '[data-demo] form', words: 'Show what happens', skip: 'Skip the prediction' },
  { waits: '[data-question=open]', words: 'Check', skip: 'Skip the question' },
  { waits: '.recall-card > details:not([open])', words: 'Show answer', skip: null },
] as const;

type Task = (typeof tasks)[number];

function waitingIn(screen: readonly PageBlock[], { waits }: Task): Element | undefined {
  const blocks = screen.map(({ selector }) => document.querySelector(selector));
  return [...document.querySelectorAll(waits)].find((one) => blocks.some((block) => block?.contains(one)));
}

/** Opens the answer of a card, or the picture behind a prediction. False if there is none. */
function reveal(waiting: Element | undefined): boolean {
  const fold = waiting?.closest('.recall-card, [data-demo]')?.querySelector('details');
  if (!fold || fold.open) return false;
  fold.open = true;
  const answer = fold.querySelector<HTMLElement>(':scope > [tabindex]');
  (answer ?? lessonText())?.focus({ preventScroll: !answer });
  return true;
}

function useOpenTask(screen: readonly PageBlock[] | undefined): Task | undefined {
  const [task, setTask] = useState<Task>();
  useLayoutEffect(() => {
    const update = (): void => setTask(screen && tasks.find((one) => waitingIn(screen, one)));
    update();
    const observer = new MutationObserver(update);
    observer.observe(lessonText()!, { subtree: true, childList: true, attributeFilter: ['open', 'data-question'] });
    return () => observer.disconnect();
  }, [screen]);
  return task;
}

/** The title of a fold is a plain heading here, which cannot close it. */
function useOpenFolds(screen: readonly PageBlock[] | undefined): void {
  useLayoutEffect(() => {
    const fold = screen?.at(-1)?.element.closest<HTMLDetailsElement>('.fold');
    if (!fold) return;
    fold.open = true;
    fold.firstElementChild?.setAttribute('tabindex', '-1');
    return () => fold.firstElementChild?.removeAttribute('tabindex');
  }, [screen]);
}

export function LessonScreens({ slug, passages, showWhole }: Props): ReactNode {
  const part = `/lessons/${slug} ${passages[0]}`;
  const [blocks] = useState(pageBlocks);
  const [screens] = useState(() => screensOf(blocks.filter(({ passage }) => passages.includes(passage))));
  const [at, setAt] = useState(() => screenAt(screens, keptPlace(part)));
  const [source, setSource] = useState<Element | null>(null);
  const screen = screens[at];
  const task = useOpenTask(screen);
  useOpenFolds(screen);

  useLayoutEffect(() => {
    function follow(): void {
      const target = linkedElement();
      setSource(target?.id.startsWith('source-') ? target : null);
      if (!target || !lessonText()?.contains(target)) return;
      const linked = screens.findIndex((one) => one.some(({ element }) => element.contains(target)));
      if (linked < 0) showWhole(target);
      else setAt(linked);
    }
    follow();
    return onAnchorChange(follow);
  }, [screens, showWhole]);

  useEffect(() => {
    keepPlace(part, readingPlaceOf(screens, at));
    showProgress('lesson', Math.min(0.95, at / Math.max(1, screens.length)));
    window.scrollTo(0, 0);
    const start = document.querySelector<HTMLElement>('[data-part-end]') ?? lessonText();
    start?.focus({ preventScroll: true });
  }, [part, screens, at]);

  useEffect(() => {
    source?.scrollIntoView({ block: 'nearest' });
  }, [source]);

  function go(to: number): void {
    // A reload would otherwise return to the anchor.
    if (window.location.hash) window.history.replaceState(null, '', window.location.pathname);
    setSource(null);
    setAt(to);
  }

  const waiting = (): Element | undefined => screen && task && waitingIn(screen, task);

  function pass(): void {
    if (!reveal(waiting())) go(at + 1);
  }

  /** A question or a prediction has a button of its own, which the screens hide and press. */
  function press(): void {
    if (task?.skip) waiting()?.querySelector<HTMLElement>('[data-check]')?.click();
    else pass();
  }

  return (
    <div
      data-screen={at + 1}
      data-shows-question={at === 0 && passages.includes(intro) ? '' : undefined}
      data-shows-source={source ? '' : undefined}
      className="print:hidden"
    >
      <style>{styleFor(screen ?? [])}</style>
      {!screen && (
        <PartEnd
          read={screens.flat()}
          showRest={() =>
            showWhole(blocks.find(({ passage, lines }) => lines > 0 && !passages.includes(passage))?.element)
          }
        />
      )}
      <nav aria-label="This lesson">
        {task?.skip && (
          <Button variant="plain" size="small" data-skip="" className="px-0! text-muted!" onClick={pass}>
            {task.skip}
          </Button>
        )}
        <Actions>
          <Button
            variant="plain"
            className={`min-w-11 px-0! ${at === 0 ? 'invisible' : ''}`}
            onClick={() => go(at - 1)}
          >
            Back
          </Button>
          <p role="status" className="min-w-14 text-[0.9375rem] whitespace-nowrap text-muted tabular-nums empty:hidden">
            {screen && `${at + 1} of ${screens.length}`}
          </p>
          <div className="contents" {...pressOnce}>
            {screen ? (
              <MainButton onClick={press}>{task?.words ?? 'Continue'}</MainButton>
            ) : (
              <StepEnd kind="lesson" id={slug} isMain isInBar />
            )}
          </div>
        </Actions>
      </nav>
      <EnterClicksMainButton />
    </div>
  );
}

function PartEnd({ read, showRest }: { read: readonly PageBlock[]; showRest: () => void }): ReactNode {
  const titles = read.flatMap(({ kind, element }) => (kind === 'heading' && element.querySelector('h2, h3')) || []);
  return (
    <div className="prose">
      <h2 data-part-end="" tabIndex={-1} className="mt-0! outline-none">
        That is all of this lesson for tonight.
      </h2>
      <ul aria-label="What you read" className="text-muted">
        {titles.map(({ id, textContent }) => (
          <li key={id}>{textContent}</li>
        ))}
      </ul>
      <Button variant="plain" className="px-0! font-sans text-base" onClick={showRest}>
        Show the rest
      </Button>
    </div>
  );
}
