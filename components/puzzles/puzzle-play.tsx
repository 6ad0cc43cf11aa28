'use client';
// A break puzzle on one screen: the picture, what has just happened, Undo, a hint and the choices. All else is behind
// “More”. Only the run up to the break counts, so undone choices cost nothing.
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { playerKeys } from '#components/demo/player/keyboard.ts';
import { MoreButton, moreId } from '#components/demo/player/more.tsx';
import { RunPicture } from '#components/demo/player/run-picture.tsx';
import { ShownScenario } from '#components/demo/player/use-wording.ts';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { mainButtonClass } from '#components/ui/screen.tsx';
import { save } from '#lib/browser/save.ts';
import { isAboutMessages } from '#lib/demo/story.ts';
import { outcomeOf } from '#lib/demo/text/scene-words.ts';
import { toldTrace } from '#lib/demo/wording.ts';
import { scriptOf, traceOf } from '#lib/lock/index.ts';
import { calmRun, choicesAfter } from '#lib/puzzles/choices.ts';
import type { PuzzlePlace } from '#lib/puzzles/listed.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { BadLinkNotice } from './bad-link-notice.tsx';
import { NextPuzzleButton } from './puzzle-frame.tsx';
import { PuzzleMore, type RelatedLesson } from './puzzle-more.tsx';
import { useClaim } from './use-claim.ts';
import { useHint } from './use-hint.ts';
import { usePuzzleRun } from './use-puzzle-run.ts';

type Props = {
  readonly puzzle: BreakPuzzle;
  /** The moves of the shortest break; null if nothing breaks it. */
  readonly par: number | null;
  readonly place: PuzzlePlace;
  readonly lesson: RelatedLesson | null;
  /** What to remember, once it is solved. */
  readonly takeaway: string;
};

/** While “More” is open, the picture stays in sight above it, unless the screen is low. */
const stickyPicture = 'top-0 z-3 max-lg:[@media(min-height:40rem)]:sticky';
/** Keeps the focused element out from behind that picture. */
const clearOfPicture = 'max-lg:[&_:is(a,button,input,summary)]:scroll-mt-[22rem]';
/** A low screen scrolls the picture behind the choices. A wide one has the small buttons beside the sentence. */
const stickyChoices =
  'bottom-[var(--tabs-height,0px)] max-sm:sticky lg:sticky lg:grid lg:grid-cols-[minmax(0,1fr)_auto] lg:gap-x-8 lg:gap-y-2';

export function PuzzlePlay({ puzzle, par, place, lesson, takeaway }: Props): ReactNode {
  const run = usePuzzleRun(puzzle);
  const { system, state, send, fromLink, trouble } = run;
  const { trace, cursor, running, undo } = state;
  const soFar = useMemo(() => traceOf(system, trace.start, trace.steps.slice(0, cursor)), [system, trace, cursor]);
  const script = useMemo(() => scriptOf(soFar), [soFar]);
  const choices = useMemo(() => choicesAfter(system, soFar), [system, soFar]);
  const [broken] = soFar.violations;
  const claim = useClaim(puzzle);
  const isSolved = broken !== undefined || claim.isRight;
  const hint = useHint(puzzle, running || isSolved ? null : script);
  const [isMoreOpen, setMoreOpen] = useState(false);
  const calm = useMemo(() => calmRun(system), [system]);
  const showsCalm = cursor === 0 && !isMoreOpen && !isSolved && !claim.words;

  // A run that came with a link is not saved, since the learner did not make it.
  const isOwnWin = broken !== undefined && !fromLink;
  const sent = useRef(Number.MAX_SAFE_INTEGER);
  useEffect(() => {
    if (!isOwnWin || script.length >= sent.current) return;
    sent.current = script.length;
    void save({ kind: 'break', input: { level: puzzle.id, script } });
  }, [isOwnWin, script, puzzle.id]);

  // A pressed choice disappears, so the focus moves to the group of the next ones.
  const group = useRef<HTMLFieldSetElement>(null);
  const hasPlayed = undo.length > 0 || isSolved;
  useLayoutEffect(() => {
    if (hasPlayed && document.activeElement === document.body) group.current?.focus({ preventScroll: true });
  });

  // On a low phone the choices would cover the picture, so the story scrolls out of their way.
  const board = useRef<HTMLElement>(null);
  useEffect(() => {
    if ((cursor > 0 || hint.words) && !isMoreOpen) board.current?.scrollIntoView({ block: 'nearest' });
  }, [cursor, hint.words, isMoreOpen]);

  const more = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isMoreOpen) more.current?.querySelector('button')?.scrollIntoView({ block: 'nearest' });
  }, [isMoreOpen]);

  function play(action: Parameters<typeof send>[0]): void {
    claim.forget();
    send(action);
  }

  function report(): ReactNode {
    if (broken) {
      return (
        <>
          <strong className="font-semibold">{fromLink ? 'Broken.' : 'Solved: you broke it.'}</strong>{' '}
          <span className="text-broken">{toldTrace(system, soFar).violations[0]?.words}</span>
          {fromLink && ' These moves came from a link, so they do not count as your win.'}
        </>
      );
    }
    if (claim.isRight) {
      return (
        <>
          <strong className="font-semibold text-held">Solved: it holds.</strong> A search of every order of events found
          no way to break it with these faults.
        </>
      );
    }
    if (claim.words) return claim.words;
    if (showsCalm) return 'This demo goes well. Now start your own.';
    const outcome = outcomeOf(system, soFar, Math.min(undo.at(-1)?.cursor ?? 0, cursor - 1));
    if (choices.length > 0) return cursor === 0 ? 'You choose what happens first.' : outcome;
    return (
      <>
        {outcome} <strong className="font-semibold">Nothing broke.</strong> Try again, or say that it holds in every
        run.
      </>
    );
  }

  function buttons(): ReactNode {
    const startOver = (isMain: boolean): ReactNode => (
      <Button
        variant={isMain ? 'primary' : 'quiet'}
        className={isMain ? mainButtonClass : 'min-h-13'}
        onClick={() => {
          play({ do: 'reset' });
          group.current?.focus({ preventScroll: true });
        }}
      >
        Start over
      </Button>
    );
    if (isSolved) {
      return (
        <div key="solved" className="flex flex-wrap gap-2">
          <NextPuzzleButton place={place} />
          {startOver(false)}
        </div>
      );
    }
    if (choices.length === 0) {
      return (
        <div key="over" className="flex flex-wrap gap-2">
          {startOver(true)}
          <Button className="min-h-13" {...claim.button} />
        </div>
      );
    }
    return (
      <div
        key="open"
        data-early-press=""
        className={`grid gap-2 ${isMoreOpen ? 'lg:grid-cols-1' : 'lg:grid-cols-4'} ${choices.length === 3 ? 'grid-cols-3' : 'grid-cols-2'}`}
      >
        {choices.map(({ label, trace: after }) => (
          <Button
            key={label}
            // The second half of a double tap must not skip the win.
            onClickCapture={after.broken.length > 0 ? pressOnce.onClickCapture : undefined}
            className="min-h-13 border-accent! px-1! py-1! text-[0.9375rem]/tight text-accent!"
            onClick={() => play({ do: 'load', script: scriptOf(after), play: false })}
          >
            {label}
          </Button>
        ))}
      </div>
    );
  }

  const remark = isSolved ? takeaway : hint.words;
  const canUndo = undo.length > 0 || claim.isRight;
  return (
    <section
      ref={board}
      aria-label={puzzle.title}
      onKeyDown={playerKeys(state, play)}
      className={`flex min-w-0 grow flex-col ${isMoreOpen ? clearOfPicture : ''}`}
    >
      <BadLinkNotice why={trouble} path={`/demos/break/${puzzle.id}`} />
      <div className={`max-lg:contents ${isMoreOpen ? 'lg:grid lg:grid-cols-[minmax(0,1fr)_22rem] lg:gap-x-12' : ''}`}>
        <div className={`min-w-0 bg-paper ${isMoreOpen ? stickyPicture : ''}`}>
          <RunPicture
            system={system}
            trace={showsCalm ? calm : trace}
            cursor={showsCalm ? calm.steps.length : cursor}
            over={choices.length === 0}
            withMessages={isMoreOpen || isAboutMessages(puzzle.scenario)}
            label={`${puzzle.title}: a picture of the demo. “As text”, under “More”, lists the same events.`}
          />
        </div>
        <div className={`flex flex-col bg-paper pt-1 pb-2.5 max-sm:grow ${isMoreOpen ? '' : stickyChoices}`}>
          <div
            role="status"
            data-report=""
            aria-live={running ? 'off' : 'polite'}
            className="text-[0.9375rem]/5 max-lg:mt-auto sm:min-h-26 sm:text-base lg:min-h-14 lg:pt-2 lg:text-lg/6"
          >
            <p>{report()}</p>
            {remark && (
              <p className="mt-1 border-l-2 border-accent pl-2 text-muted max-sm:text-sm/[1.125rem]">
                <InlineCode text={remark} />
              </p>
            )}
          </div>
          <p className="-mx-2 flex justify-between gap-x-3 lg:items-start [&>button]:px-2!">
            {/* Not `disabled`, which would drop the focus. */}
            <Button
              variant="plain"
              aria-disabled={!canUndo}
              onClick={claim.isRight ? claim.forget : () => play({ do: 'undo' })}
            >
              Undo
            </Button>
            {!isSolved && (
              <Button variant="plain" onClick={hint.press}>
                {hint.label}
              </Button>
            )}
            <MoreButton isOpen={isMoreOpen} setOpen={setMoreOpen} />
          </p>
          <fieldset ref={group} tabIndex={-1} aria-label="Your choices" className="col-span-2 min-w-0 outline-none">
            {buttons()}
          </fieldset>
        </div>
      </div>
      {/* Hidden instead of removed, since it also keeps the run in the address. */}
      <div
        ref={more}
        id={moreId}
        hidden={!isMoreOpen}
        className="mt-4 border-t border-line pt-4 pb-10 [&_button]:scroll-mb-48"
      >
        <ShownScenario value={puzzle.scenario}>
          <PuzzleMore puzzle={puzzle} run={{ ...run, send: play }} par={par} claim={claim} lesson={lesson} />
        </ShownScenario>
      </div>
    </section>
  );
}
