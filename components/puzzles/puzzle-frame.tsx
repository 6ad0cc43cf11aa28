'use client';
// The frame of every puzzle, which is that of the other questions: what this is, its case, and its goal as the largest
// text. Once it is solved, a button leads on.
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { RoundHead } from '#components/question/round-head.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { mainButtonClass } from '#components/ui/screen.tsx';
import { type PuzzlePlace, puzzleKindNames, puzzleListHref } from '#lib/puzzles/listed.ts';

type FrameProps = {
  readonly place: PuzzlePlace;
  readonly title: string;
  /** Left out by a puzzle of several screens, each of which has its own heading. */
  readonly task?: { readonly story: string; readonly goal: string };
  readonly children: ReactNode;
};

export const storyClass = 'max-w-[46rem] text-muted max-sm:text-sm/[1.125rem]';

export function PuzzleFrame({ place, title, task, children }: FrameProps): ReactNode {
  return (
    <article className="page page-wide page-round">
      <EnterClicksMainButton />
      <RoundHead
        name={title}
        about={puzzleKindNames[place.kind]}
        place={`${place.number} of ${place.of}`}
        pieces={['now']}
        leave={puzzleListHref}
        isHeading={task !== undefined}
        isUnderWay
      />
      {task && (
        <>
          <p className={storyClass}>{task.story}</p>
          <h2 data-long="" className="question-title mt-1.5! mb-2 max-w-[46rem] sm:mb-4">
            {task.goal}
          </h2>
        </>
      )}
      {children}
    </article>
  );
}

/** The main button of a solved puzzle, for its `Actions`. During an evening it leads to the next step instead. */
export function NextPuzzleButton({ place }: { place: PuzzlePlace }): ReactNode {
  return (
    <>
      <StepEnd kind={place.kind === 'bug' ? 'exercise' : 'level'} id={place.id} isMain isInBar />
      <Anchor
        href={place.nextHref ?? puzzleListHref}
        data-enter=""
        data-silent-tonight=""
        className={`${buttonClass('primary')} ${mainButtonClass}`}
      >
        {place.nextHref ? 'Next puzzle' : 'All puzzles'}
      </Anchor>
    </>
  );
}
