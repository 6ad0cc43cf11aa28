'use client';
// An exercise on its own page. It leads on to the next exercise, or to the next step of the evening.
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { mainButtonClass } from '#components/ui/screen.tsx';
import { ExercisePlay, type ShownExercise } from './exercise-play.tsx';

type Props = {
  readonly exercise: ShownExercise;
  /** Such as “3 of 10”. */
  readonly place: string;
  readonly next: { readonly href: string; readonly label: string };
};

export function ExercisePage({ exercise, place, next }: Props): ReactNode {
  const eyebrow = (
    <>
      <Anchor href="/practice/code" className="text-muted hover:text-ink">
        Find the bug
      </Anchor>
      , {place}
    </>
  );
  const onward = (isPassed: boolean): ReactNode => (
    <>
      <div className={isPassed ? 'empty:hidden max-sm:grow' : ''}>
        <StepEnd kind="exercise" id={exercise.id} isMain={isPassed} isInBar={isPassed} />
      </div>
      {isPassed && (
        <Anchor
          href={next.href}
          data-enter=""
          data-silent-tonight=""
          className={`${buttonClass('primary')} ${mainButtonClass}`}
        >
          {next.label}
        </Anchor>
      )}
    </>
  );
  return (
    <article className="page page-wide">
      <EnterClicksMainButton />
      <ExercisePlay exercise={exercise} eyebrow={eyebrow} onward={onward} mayResume />
    </article>
  );
}
