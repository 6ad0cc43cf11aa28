'use client';
// All that a break puzzle can do besides its choices: the player, single moves, the claim, par, the program and links.
import { type ReactNode, useDeferredValue, useMemo } from 'react';
import { CopyLink } from '#components/demo/knobs/copy-link.tsx';
import { AsText } from '#components/demo/player/as-text.tsx';
import { Controls } from '#components/demo/player/controls.tsx';
import { MorePart } from '#components/demo/player/more.tsx';
import { Moves } from '#components/demo/player/moves.tsx';
import { ProgramPane } from '#components/demo/player/program-pane.tsx';
import { useWording } from '#components/demo/player/use-wording.ts';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { traceText } from '#lib/demo/text/copy-text.ts';
import { toldRowsOf } from '#lib/demo/text/told-rows.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { moves, natural, propertyById, sentence } from '#lib/lock/index.ts';
import { budgetWords } from '#lib/puzzles/fault-words.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { isBroken, puzzleQuery } from './puzzle-run.ts';
import { Score } from './puzzle-score.tsx';
import type { HoldsClaim } from './use-claim.ts';
import type { PuzzleRun } from './use-puzzle-run.ts';

export type RelatedLesson = { readonly href: string; readonly title: string };

type Props = {
  readonly puzzle: BreakPuzzle;
  readonly run: PuzzleRun;
  readonly par: number | null;
  readonly claim: HoldsClaim;
  readonly lesson: RelatedLesson | null;
};

export function PuzzleMore({ puzzle, run: { system, state, send }, par, claim, lesson }: Props): ReactNode {
  const { id, title, scenario, breaks } = puzzle;
  const { trace, cursor, running, redo } = state;
  const wording = useWording();
  const rows = useMemo(() => toldRowsOf(system, trace), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const moment = row ? sentence(row) : '';
  // The panels may lag a little behind while a run plays.
  const calm = useDeferredValue(state);
  const world = worldAt(calm);
  const offered = useMemo(() => moves(system, world), [system, world]);
  // At the end of the learner's own run, Step continues with the natural move.
  const next = (calm.trace.steps[calm.cursor] ?? natural().pick(offered, world))?.move.label ?? null;
  const isOver = isBroken(state, breaks);
  return (
    <>
      <div className="grid gap-x-12 gap-y-7 lg:grid-cols-2">
        <MorePart title="One move at a time">
          <Controls state={state} send={send} describe={moment} done over={isOver || undefined}>
            <Button onClick={() => send({ do: 'reset' })}>Reset</Button>
          </Controls>
          <p role="note" aria-live={running ? 'off' : 'polite'} className="my-1.5 min-h-12 text-[0.9375rem]">
            {moment}
          </p>
          {!isOver && <Moves system={system} position={calm} moves={offered} next={next} send={send} />}
          {/* Not `disabled`, which would drop the focus. */}
          <Button size="small" className="mt-2" aria-disabled={redo.length === 0} onClick={() => send({ do: 'redo' })}>
            Redo
          </Button>
        </MorePart>
        <div className="grid content-start gap-y-7">
          {!isOver && (
            <MorePart title="Think it cannot be broken?">
              <p className="mb-2">
                The guarantee is: <q>{propertyById(breaks)?.title}</q> Faults allowed:{' '}
                {budgetWords(scenario.faults, wording)}.
              </p>
              <Button size="small" {...claim.button} />
              <p className="mt-2">{claim.words}</p>
            </MorePart>
          )}
          <MorePart title="Score">
            <Score puzzle={puzzle} world={world} used={cursor} par={par} isBroken={isOver} />
          </MorePart>
        </div>
        <div className="min-w-0 lg:col-span-2">
          {' '}
          <MorePart title="Program">
            <ProgramPane scenario={scenario} world={world} />
          </MorePart>
        </div>
      </div>
      <div className="my-6 flex flex-wrap items-baseline gap-x-6 gap-y-2">
        <CopyLink
          state={state}
          turned=""
          address={() => `/demos/break/${id}${puzzleQuery(system, state)}`}
          text={(address) => traceText({ title, rows, trace, address })}
        />
        <MissButton miss={{ kind: 'level', id }} />
      </div>
      <MorePart title="As text">
        <AsText title={title} rows={rows} cursor={cursor} send={send} />
      </MorePart>
      {lesson && (
        <p className="mt-6">
          Related lesson: <Anchor href={lesson.href}>{lesson.title}</Anchor>.
        </p>
      )}
    </>
  );
}
