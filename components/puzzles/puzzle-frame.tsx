'use client';
// The frame of every puzzle: the way back to the list, its kind and place, title and goal, and the way on once it is
// solved.
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Heading, mainButtonClass } from '#components/ui/screen.tsx';
import { type PuzzlePlace, puzzleKindNames, puzzleListHref } from '#lib/puzzles/listed.ts';

type FrameProps = {
  readonly place: PuzzlePlace;
  /** Left out by a puzzle of several screens, each of which has its own heading. */
  readonly title?: string;
  readonly story?: ReactNode;
  readonly goal?: ReactNode;
  /** On a phone it is a column as high as the screen, so `mt-auto` puts a child at the thumb. */
  readonly fillsScreen?: boolean;
  readonly children: ReactNode;
};

const screenHigh = 'flex flex-col max-sm:min-h-[calc(100svh-3.25rem-var(--tabs-height,0px))]';

export function PuzzleFrame({ place, title, story, goal, fillsScreen = false, children }: FrameProps): ReactNode {
  return (
    <article className={`page page-wide pt-3! max-sm:pb-0! sm:pt-7! ${fillsScreen ? screenHigh : ''}`}>
      <EnterClicksMainButton />
      <p className="mb-1 text-sm text-muted">
        <Anchor href={puzzleListHref} className="-my-3 inline-block py-3 text-muted hover:text-ink">
          Puzzles
        </Anchor>
        , {place.number} of {place.of}: {puzzleKindNames[place.kind]}
      </p>
      {title && (
        <header className="mb-2 sm:mb-5">
          <Heading isLong isOpening>
            {title}
          </Heading>
          {story && <p className="mt-1 max-w-[46rem] text-muted max-sm:text-sm">{story}</p>}
          {goal && (
            <p className="mt-1 max-w-[46rem] max-sm:text-[0.9375rem]/snug">
              <span className="font-semibold">Your goal:</span> {goal}
            </p>
          )}
        </header>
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
