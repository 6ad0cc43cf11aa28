'use client';
// The fold of a core card, which is graded where it stands: under its answer, or in an evening in the thumb's bar.
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { grading, once } from '#components/cards/card-keys.ts';
import { LessonGrades } from '#components/cards/lesson-grades.tsx';
import { useKeys } from '#components/question/keys.ts';
import { useTask } from '#components/ui/lesson-screen.ts';
import { gradeInLesson, lessonGradeOf } from '#lib/browser/lesson-grades.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';

/** `children` are the question, as a summary, and the answer. `more` goes under the grade, except in an evening. */
type Props = { readonly cardId: string; readonly children: ReactNode; readonly more: ReactNode };

export function GradedAnswer({ cardId, children, more }: Props): ReactNode {
  const fold = useRef<HTMLDetailsElement>(null);
  const status = useRef<HTMLParagraphElement>(null);
  const [isOpen, setOpen] = useState(false);
  const [given, setGiven] = useState<GradeNumber>();
  useEffect(() => {
    setGiven(lessonGradeOf(cardId));
    // The reader may have opened it before the page hydrated.
    setOpen(fold.current?.open ?? false);
  }, [cardId]);

  function show(): void {
    fold.current?.toggleAttribute('open', true);
    fold.current?.querySelector<HTMLElement>(':scope > [tabindex]')?.focus();
    setOpen(true);
  }

  function grade(chosen: GradeNumber): void {
    gradeInLesson(cardId, chosen);
    setGiven(lessonGradeOf(cardId));
    // The pressed button is gone.
    status.current?.focus({ preventScroll: true });
    screen?.goOn();
  }

  const screen = useTask(given ? null : isOpen ? { cardId, grade } : { words: 'Show answer', press: show });
  useKeys((key) => {
    // A whole page has several cards, so the keys go to the one with the focus.
    if (given || !(screen || fold.current?.contains(document.activeElement))) return undefined;
    if (!isOpen) return key === ' ' ? once(show) : undefined;
    return screen ? undefined : grading(key, grade);
  });
  return (
    <details
      ref={fold}
      className="group"
      suppressHydrationWarning
      onToggle={() => setOpen(fold.current?.open ?? false)}
    >
      {children}
      <div>
        {isOpen && !given && !screen && (
          <div className="my-4 print:hidden [&_kbd]:invisible group-focus-within:[&_kbd]:visible">
            <LessonGrades cardId={cardId} grade={grade} />
          </div>
        )}
        <p ref={status} tabIndex={-1} className="text-sm text-muted outline-none not-empty:mt-2 print:hidden">
          {given && `${given === 1 ? 'You missed it. It comes back in' : 'You knew it. It is now in'} your cards.`}
        </p>
        <div data-whole-lesson="">{more}</div>
      </div>
    </details>
  );
}
