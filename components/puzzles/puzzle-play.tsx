'use client';
// A puzzle that the learner plays. It opens at the start of a quiet run that breaks nothing; the learner steps to a
// moment and makes another move. Only the run up to the break counts: undone moves cost nothing. The picture, the moves
// and the player stand side by side on a wide screen. On a phone, the picture stays at the top and the player at the
// bottom.
import { useDeferredValue, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { CopyLink } from '#components/demo/knobs/copy-link.tsx';
import { AsText } from '#components/demo/player/as-text.tsx';
import { Controls } from '#components/demo/player/controls.tsx';
import { playerKeys } from '#components/demo/player/keyboard.ts';
import { Fold } from '#components/demo/player/panels.tsx';
import { ProgramPane } from '#components/demo/player/program-pane.tsx';
import { isOver } from '#components/demo/player/use-demo.ts';
import { RunPicture } from '#components/demo/run-picture.tsx';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { save } from '#lib/browser/save.ts';
import { traceText } from '#lib/demo/copy-text.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { moves, rowsOf, scriptOf, sentence, type Trace } from '#lib/lock/index.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { useBestResult } from './best-result.ts';
import { Claim } from './claim.tsx';
import { Hints } from './hints.tsx';
import { LinkTrouble } from './link-trouble.tsx';
import { PuzzleMoves } from './puzzle-moves.tsx';
import { BrokenWords, HeldWords, type NextPuzzle, NextPuzzleLink } from './puzzle-result.tsx';
import { breakIn, isBroken, puzzleQuery } from './puzzle-run.ts';
import { Score } from './puzzle-score.tsx';
import { usePuzzleRun } from './use-puzzle-run.ts';

type PuzzleProps = {
  readonly puzzle: BreakPuzzle;
  /** The moves of the shortest break; null if nothing breaks it. */
  readonly par: number | null;
  readonly next: NextPuzzle | null;
};

/**
 * Wide: picture, sentence and player on the left, moves on the right. Narrow: a smaller picture sticks to the top and
 * the player to the bottom, unless the screen is low.
 */
const board = {
  all: 'grid grid-cols-[minmax(0,1fr)] gap-x-10 lg:grid-cols-[minmax(0,1fr)_22rem] lg:grid-rows-[auto_auto_auto_1fr]',
  picture:
    'min-w-0 bg-paper pb-1 max-lg:[@media(min-height:40rem)]:sticky max-lg:[@media(min-height:40rem)]:top-0 max-lg:[@media(min-height:40rem)]:z-10',
  window:
    'max-lg:[@media(min-height:40rem)]:overflow-y-auto max-sm:[@media(min-height:40rem)]:max-h-[21.25rem] sm:max-lg:[@media(min-height:40rem)]:max-h-[32rem]',
  scale: 'max-sm:[zoom:0.77]',
  // Beside the buttons for the zoom.
  score: 'sm:-mt-9 sm:min-h-9 sm:pr-36 sm:pt-1.5 sm:pointer-coarse:-mt-11',
  sentence:
    'my-1.5 min-h-12 text-[0.9375rem] leading-6 max-sm:my-1 max-sm:min-h-10 max-sm:text-sm max-sm:leading-5 lg:row-start-3',
  // Keeps the focused element out from behind the picture and the player.
  choice:
    'min-w-0 outline-none lg:col-start-2 lg:row-span-4 lg:row-start-1 max-lg:scroll-mt-[26rem] max-lg:scroll-mb-20 max-sm:[&_legend]:sr-only max-lg:[&_:is(a,button)]:scroll-mt-[26rem] max-lg:[&_:is(a,button)]:scroll-mb-20',
  player:
    'min-w-0 bg-paper py-2 lg:row-start-2 max-lg:[@media(min-height:40rem)]:sticky max-lg:[@media(min-height:40rem)]:bottom-0 max-lg:[@media(min-height:40rem)]:z-10 max-sm:[&_label]:hidden',
  share: 'mt-2 min-w-0 lg:row-start-4',
} as const;

export function PuzzlePlay({ puzzle, par, next }: PuzzleProps) {
  const { scenario, breaks } = puzzle;
  const path = `/demos/break/${puzzle.id}`;
  const { system, state, send, fromLink, trouble } = usePuzzleRun(puzzle);
  const { trace, cursor, running } = state;
  const rows = useMemo(() => rowsOf(trace, system), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const moment = row ? sentence(row) : '';
  // The panels may lag a little behind while a run plays; the picture may not.
  const calm = useDeferredValue(state);
  const calmWorld = worldAt(calm);
  const offered = useMemo(() => moves(system, calmWorld), [system, calmWorld]);
  const script = useMemo(() => scriptOf(trace), [trace]);

  const found = breakIn(trace, breaks);
  const broken = isBroken(state, breaks) ? found : null;
  const used = broken ? broken.step + 1 : null;
  const [held, setHeld] = useState<string | null>(null);
  // Watching a break again does not hide the result.
  const [seen, setSeen] = useState<Trace | null>(null);
  if (broken && seen !== trace) setSeen(trace);
  const ending = broken ?? (running && seen === trace ? found : null);
  const over = ending !== null || held !== null;

  const best = useBestResult(puzzle.id);
  const sent = useRef(Number.MAX_SAFE_INTEGER);
  // A run that came with a link is not saved, since the learner did not make it. Any move of their own makes it a new
  // run.
  useEffect(() => {
    if (used === null || fromLink || used >= sent.current) return;
    sent.current = used;
    void save({ kind: 'break', input: { level: puzzle.id, script: script.slice(0, used) } });
  }, [used, fromLink, script, puzzle.id]);

  const choice = useRef<HTMLElement>(null);
  useInSight(choice, over, !fromLink);

  return (
    <section aria-label={puzzle.title} onKeyDown={playerKeys(state, send)} className="min-w-0">
      <LinkTrouble why={trouble} path={path} all="/demos/break" />
      <div className={board.all}>
        <div className={board.picture}>
          <div className={board.window}>
            <div className={board.scale}>
              <RunPicture
                system={system}
                trace={trace}
                cursor={cursor}
                over={broken !== null || (cursor === trace.steps.length && isOver(trace))}
                label={`${puzzle.title}: a diagram of the run. The table under “As text” lists the same events.`}
              />
            </div>
          </div>
          <div className={board.score}>
            <Score world={calmWorld} used={cursor} puzzle={puzzle} par={par} best={best} />
          </div>
        </div>
        <p className={board.sentence} role="note" aria-live={running ? 'off' : 'polite'}>
          {row && sentence(broken ? { ...row, broken: [] } : row)}
        </p>
        <section ref={choice} className={board.choice} tabIndex={-1} aria-label={over ? 'How it ended' : 'Your move'}>
          <h2 className={`font-semibold ${over ? 'mb-2' : 'max-sm:sr-only'}`}>
            {ending ? 'Broken' : held ? 'It holds' : 'Your move'}
          </h2>
          <div role="status">
            {ending ? (
              <BrokenWords words={ending.words} used={ending.step + 1} par={par} fromLink={fromLink} />
            ) : (
              held && <HeldWords words={held} />
            )}
          </div>
          {over ? (
            <p className="mt-4 flex flex-wrap gap-2">
              <NextPuzzleLink next={next} all="/demos/break" />
              {ending && <Button onClick={() => send({ do: 'run' })}>Watch it again</Button>}
              {ending && <Button onClick={() => send({ do: 'reset' })}>Start over</Button>}
              {!ending && <Button onClick={() => setHeld(null)}>Back to the moves</Button>}
              {/* The hints are hidden now, also for a learner who won by following them. */}
              <MissButton miss={{ kind: 'level', id: puzzle.id }} />
            </p>
          ) : (
            <PuzzleMoves offered={offered} state={calm} send={send} />
          )}
        </section>
        <div className={board.player}>
          <Controls state={state} send={send} describe={moment} withNext done={over} over={broken ? true : undefined} />
        </div>
        <div className={board.share}>
          <CopyLink
            state={state}
            turned=""
            address={() => `${path}${puzzleQuery(system, state)}`}
            text={(address) => traceText({ title: puzzle.title, rows, trace, address })}
          />
        </div>
      </div>
      {/* Hidden instead of removed, so that the hints keep their state when the learner steps back from the end. */}
      <div hidden={over} className="mt-8 grid gap-x-12 gap-y-8 lg:grid-cols-2">
        <Hints
          key={puzzle.id}
          puzzle={puzzle}
          par={par}
          moves={offered}
          script={script.slice(0, cursor)}
          seek={(to) => send({ do: 'seek', to })}
        />
        <Claim
          puzzle={puzzle}
          won={(words) => {
            setHeld(words);
            void save({ kind: 'claim', input: { level: puzzle.id } });
          }}
        />
      </div>
      <section className="mt-8 min-w-0" aria-label="Program">
        <h2 className="mb-2 font-semibold">Program</h2>
        <ProgramPane scenario={scenario} world={calmWorld} />
      </section>
      <div className="mt-8">
        <Fold title="As text">
          <AsText title={puzzle.title} rows={rows} cursor={cursor} send={send} />
        </Fold>
      </div>
    </section>
  );
}

/**
 * The result replaces the moves, and the moves the result. The focus moves to the replacement, and a result that was
 * played to scrolls into view. A link opens at the picture instead.
 */
function useInSight(place: { current: HTMLElement | null }, over: boolean, played: boolean): void {
  const before = useRef(over);
  useLayoutEffect(() => {
    if (before.current === over) return;
    before.current = over;
    const focused = document.activeElement;
    const lost = focused === null || focused === document.body || focused.closest('[hidden]') !== null;
    if (lost) place.current?.focus({ preventScroll: true });
    if (over && played) place.current?.scrollIntoView({ block: 'nearest' });
  }, [place, over, played]);
}
