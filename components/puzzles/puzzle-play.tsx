'use client';
// A break puzzle: the run with its transport bar, and below it the learner's choices. Only the run up to the break
// counts, so undone choices cost nothing.
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { RunFolds } from '#components/demo/player/run-folds.tsx';
import { useReplay } from '#components/demo/player/use-replay.ts';
import { ShownScenario } from '#components/demo/player/use-wording.ts';
import { Options } from '#components/question/options.tsx';
import { ReplayPlayer } from '#components/story/replay-player.tsx';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { mainButtonClass } from '#components/ui/screen.tsx';
import { save } from '#lib/browser/save.ts';
import { outcomeOf } from '#lib/demo/text/scene-words.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { toldTrace } from '#lib/demo/wording.ts';
import { scriptOf } from '#lib/lock/index.ts';
import { choicesAfter } from '#lib/puzzles/choices.ts';
import type { PuzzlePlace } from '#lib/puzzles/listed.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { toneOf } from '#lib/story/replay.ts';
import type { Tone } from '#lib/story/story.ts';
import { BadLinkNotice } from './bad-link-notice.tsx';
import { NextPuzzleButton } from './puzzle-frame.tsx';
import { Score } from './puzzle-score.tsx';
import { type HoldsClaim, useClaim } from './use-claim.ts';
import { useHint } from './use-hint.ts';
import { type PuzzleRun, usePuzzleRun } from './use-puzzle-run.ts';

type Props = {
  readonly puzzle: BreakPuzzle;
  /** The moves of the shortest break; null if nothing breaks it. */
  readonly par: number | null;
  readonly place: PuzzlePlace;
  readonly lesson: { readonly href: string; readonly title: string } | null;
  /** What to remember, once it is solved. */
  readonly takeaway: string;
};

/** The sentence at the end of the run. */
function reportOf(
  { own, isGoodDay, fromLink }: PuzzleRun,
  claim: HoldsClaim,
  isOver: boolean,
): { words: string; tone: Tone } {
  const { system, trace } = own.shown;
  const [broken] = toldTrace(system, trace).violations;
  if (broken) {
    const words = fromLink
      ? `Broken. ${broken.words} These moves came from a link, so they do not count as your win.`
      : `Solved: you broke it. ${broken.words}`;
    return { words, tone: 'broken' };
  }
  if (claim.isRight)
    return {
      words: 'Solved: it holds. A search of every order of events found no way to break it with these faults.',
      tone: 'held',
    };
  if (claim.words) return { words: claim.words, tone: null };
  if (isGoodDay) return { words: 'This run goes well. Now choose the first move of your own.', tone: 'held' };
  const outcome = outcomeOf(system, trace, Math.min(own.undo.at(-1)?.trace.steps.length ?? 0, trace.steps.length - 1));
  if (isOver) return { words: `${outcome} Nothing broke. Try again, or say that it holds in every run.`, tone: null };
  return { words: outcome, tone: toneOf(outcome) };
}

export function PuzzlePlay({ puzzle, par, place, lesson, takeaway }: Props): ReactNode {
  const run = usePuzzleRun(puzzle);
  const { own, shown, isGoodDay, fromLink, trouble, address } = run;
  const { system, trace } = own.shown;
  const script = useMemo(() => scriptOf(trace), [trace]);
  const choices = useMemo(() => choicesAfter(system, trace), [system, trace]);
  const replay = useReplay(shown);
  const claim = useClaim(puzzle);
  const isBroken = trace.violations.length > 0;
  const isSolved = isBroken || claim.isRight;
  const isOver = choices.length === 0;
  const hint = useHint(puzzle, isSolved ? null : script);

  // A run that came with a link is not saved, since the learner did not make it.
  const isOwnWin = isBroken && !fromLink;
  const sent = useRef(Number.MAX_SAFE_INTEGER);
  useEffect(() => {
    if (!isOwnWin || script.length >= sent.current) return;
    sent.current = script.length;
    void save({ kind: 'break', input: { level: puzzle.id, script } });
  }, [isOwnWin, script, puzzle.id]);

  // A pressed choice disappears, so the focus moves to the group of the next ones.
  const group = useRef<HTMLFieldSetElement>(null);
  const hasPlayed = own.undo.length > 0 || isSolved;
  useLayoutEffect(() => {
    if (hasPlayed && document.activeElement === document.body) group.current?.focus({ preventScroll: true });
  });
  // On a low phone the story scrolls away, so that the picture and the next choices are both in sight.
  const remark = isSolved ? takeaway : hint.words;
  useEffect(() => {
    if (script.length > 0 || remark) group.current?.scrollIntoView({ block: 'nearest' });
  }, [script, remark]);

  const send: PuzzleRun['send'] = (action) => {
    if (action.do !== 'seek') claim.forget();
    run.send(action);
  };
  function startOver(): void {
    claim.forget();
    run.startOver();
    group.current?.focus({ preventScroll: true });
  }
  function makeClaim(): void {
    // Its answer takes the place of the last sentence.
    run.send({ do: 'seek', to: shown.trace.steps.length });
    claim.button.onClick();
  }

  return (
    <section aria-label={puzzle.title} className="puzzle">
      <div data-report="">
        <BadLinkNotice why={trouble} path={`/demos/break/${puzzle.id}`} />
        <ReplayPlayer
          replay={replay}
          at={shown.cursor}
          seek={(to) => send({ do: 'seek', to })}
          label={`${puzzle.title}, as a picture. The fold “Log” lists the same events.`}
          said={shown.cursor < shown.trace.steps.length ? undefined : reportOf(run, claim, isOver)}
          isAlone
        />
        <p aria-live="polite" className="text-muted not-empty:mt-1.5 max-sm:text-sm/[1.125rem]">
          {remark && <InlineCode text={remark} />}
        </p>
      </div>
      <div>
        <fieldset ref={group} tabIndex={-1} aria-label="Your choices" className="min-w-0 outline-none">
          {isSolved || isOver ? (
            <div className="mt-3 flex flex-wrap gap-2">
              {isSolved && <NextPuzzleButton place={place} />}
              <Button
                variant={isSolved ? 'quiet' : 'primary'}
                className={isSolved ? 'min-h-13' : mainButtonClass}
                onClick={startOver}
              >
                Start over
              </Button>
            </div>
          ) : (
            <Options
              key={script.length}
              options={choices.map(({ label }) => ({ id: label, text: label }))}
              onPick={(id) => send({ do: 'load', script: scriptOf(choices.find(({ label }) => label === id)!.trace) })}
            />
          )}
          <p data-early-press="" className="question-links *:aria-disabled:text-read">
            {/* Not `disabled`, which would drop the focus. */}
            <button
              type="button"
              aria-disabled={own.undo.length === 0 && !claim.isRight}
              onClick={claim.isRight ? claim.forget : () => send({ do: 'undo' })}
            >
              Undo
            </button>
            {!isSolved && (
              <>
                <button type="button" onClick={hint.press}>
                  {hint.label}
                </button>
                <button type="button" onClick={makeClaim}>
                  {claim.button.children}
                </button>
              </>
            )}
            {!isSolved && !isOver && !isGoodDay && (
              <button type="button" onClick={startOver}>
                Start over
              </button>
            )}
          </p>
        </fieldset>
        {claim.isRight && <p className="mb-2 text-sm text-muted">{claim.words}</p>}
        <ShownScenario value={puzzle.scenario}>
          <RunFolds
            state={own}
            {...{ send, address }}
            title={puzzle.title}
            isClosed={trace.violations.some(({ step }) => step < own.shown.cursor)}
          >
            <Score puzzle={puzzle} world={worldAt(own.shown)} used={script.length} par={par} isBroken={isBroken} />
          </RunFolds>
        </ShownScenario>
        <div className="question-links border-t border-line">
          {lesson && <Anchor href={lesson.href}>Lesson: {lesson.title}</Anchor>}
          <MissButton miss={{ kind: 'level', id: puzzle.id }} />
        </div>
      </div>
    </section>
  );
}
