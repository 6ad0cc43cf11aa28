'use client';
// Tonight's part of a lesson, one screen at a time, with one main button. The server has cut the screens. The
// button leaves a screen only when its end is in view.
import './lesson-screens.css';
import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import { grading } from '#components/cards/card-keys.ts';
import { LessonGrades } from '#components/cards/lesson-grades.tsx';
import { StepEnd } from '#components/plan/step-end.tsx';
import { useKeys } from '#components/question/keys.ts';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { showScreen, type Task } from '#components/ui/lesson-screen.ts';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, MainButton, mainButtonClass } from '#components/ui/screen.tsx';
import { openPlace } from '#lib/browser/drafts/place.ts';
import { showProgress } from '#lib/browser/evening.ts';
import { linkedElement, onAnchorChange } from '#lib/browser/linked-element.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { shareAt } from '#lib/plan/reading-place.ts';
import { intro } from '#lib/plan/types.ts';
import type { EarlierQuestion } from '#lib/quiz/earlier-question.ts';
import { isEndUnseen, lessonText, scrollTowardsEnd, useIsEndUnseen } from './unseen-end.ts';
import { useIsStepDone } from './use-is-step-done.ts';
import { usePageMarks } from './use-page-marks.ts';

/** `number` counts the screens of the whole lesson. */
export type PlannedScreen = { readonly number: number; readonly passage: string };

type Props = {
  readonly slug: string;
  readonly screens: readonly PlannedScreen[];
  readonly earlier: EarlierQuestion | undefined;
  /** Shows the lesson as one page, at this element. */
  readonly showWhole: (from: Element) => void;
};

/** The first of these screens that shows the element, or -1. */
function screenWith(element: Element, screens: readonly PlannedScreen[]): number {
  const span = element.closest<HTMLElement>('[data-screens]')?.dataset.screens;
  const [first = -1, last = -1] = span?.split(' ').map(Number) ?? [];
  return screens.findIndex(({ number }) => number >= first && number <= last);
}

export function LessonScreens({ slug, screens: planned, earlier, showWhole }: Props): ReactNode {
  // The caller gives other screens another key.
  const [screens] = useState(planned);
  const [passages] = useState(() => screens.map(({ passage }) => passage));
  const [kept] = useState(() => openPlace(slug, passages));
  // One past the last screen means that its task was passed over.
  const [place, setPlace] = useState(kept.opensAt);
  const at = Math.min(place, screens.length - 1);
  const { number } = screens[at]!;
  const [source, setSource] = useState<Element | null>(null);
  const [open, setTask] = useState<{ readonly now: () => Task | null } | null>(null);
  const isDone = useIsStepDone();
  const task = place === at && !isDone ? open?.now() : null;
  // Before the other effects, which scroll and measure the screen.
  usePageMarks({ title: at === 0, question: passages[at] === intro && number < 2, source: source !== null });

  function show(to: number): void {
    // A reload would otherwise return to the anchor.
    if (window.location.hash) window.history.replaceState(null, '', window.location.pathname);
    setSource(null);
    setPlace(to);
  }

  /** Only a move is saved, since a tab that merely opens may be behind another device. */
  function go(to: number): void {
    if (kept.hasJustFollowed()) return;
    show(to);
    kept.keep(Math.min(to, passages.length - 1));
  }

  // biome-ignore lint/correctness/useExhaustiveDependencies: `show` only sets state
  useEffect(() => kept.watch(show), [kept]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: `go` reads nothing that changes
  useLayoutEffect(() => {
    showScreen({ number, earlier, setTask, goOn: () => go(at + 1) });
    return () => showScreen(null);
  }, [number, at, earlier]);

  useLayoutEffect(() => {
    function follow(): void {
      const target = linkedElement();
      setSource(target?.id.startsWith('source-') ? target : null);
      if (!target || !lessonText()?.contains(target)) return;
      const linked = screenWith(target, screens);
      if (linked < 0) showWhole(target);
      else setPlace(linked);
    }
    follow();
    return onAnchorChange(follow);
  }, [screens, showWhole]);

  useEffect(() => {
    showProgress('lesson', shareAt(passages, at), slug);
    window.scrollTo(0, 0);
    lessonText()?.focus({ preventScroll: true });
  }, [slug, passages, at]);

  useEffect(() => {
    source?.scrollIntoView({ block: 'nearest' });
  }, [source]);

  const skip = task && 'words' in task ? task.skip : undefined;
  const words = task && 'words' in task ? task.words : 'Continue';
  const isHint = Boolean(task && 'words' in task && task.isHint);
  const isOver = isDone || (!task && at === screens.length - 1);
  const leaves = !task || 'grade' in task || task.leaves === true;
  const scrollsFirst = useIsEndUnseen() && leaves && !isDone;

  function press(): void {
    // The screen may have grown since the button was drawn.
    if (scrollsFirst || (leaves && isEndUnseen())) {
      // Other buttons replace this one at the end, and would lose the focus.
      if (isOver || task) lessonText()?.focus({ preventScroll: true });
      scrollTowardsEnd();
      return;
    }
    const newest = task && open?.now();
    if (newest && 'press' in newest) newest.press();
    else go(at + 1);
  }

  return (
    <div data-screen={at + 1} className="print:hidden">
      <nav aria-label="This page">
        {skip && (
          <Button
            variant="plain"
            size="small"
            data-skip=""
            className="px-0! text-muted!"
            onClick={skip.press ?? (() => go(at + 1))}
          >
            {skip.words}
          </Button>
        )}
        <Actions>
          <Button
            variant="plain"
            className={`min-w-11 px-0! ${at === 0 || isDone ? 'invisible' : ''}`}
            onClick={() => go(at - 1)}
          >
            Back
          </Button>
          <p role="status" className="min-w-14 text-[0.9375rem] whitespace-nowrap text-muted tabular-nums">
            {isDone ? 'Finished' : `${at + 1} of ${screens.length}`}
          </p>
          <div className="contents" {...pressOnce}>
            {isOver && !scrollsFirst ? (
              <StepEnd kind="lesson" id={slug} isMain isInBar />
            ) : task && 'grade' in task && !scrollsFirst ? (
              <Grades key={task.cardId} {...task} />
            ) : (
              <MainButton onClick={press} isHint={isHint}>
                {scrollsFirst ? 'Scroll down' : words}
              </MainButton>
            )}
          </div>
        </Actions>
      </nav>
      <EnterClicksMainButton />
    </div>
  );
}

/** Enter presses neither, so that a hurried reader is not recorded as knowing the card. */
function Grades({
  cardId,
  grade,
}: {
  readonly cardId: string;
  readonly grade: (given: GradeNumber) => void;
}): ReactNode {
  useKeys((key) => grading(key, grade));
  return (
    <div className={`${mainButtonClass} sm:w-96 [&_button]:min-h-13`}>
      <LessonGrades cardId={cardId} grade={grade} />
    </div>
  );
}
