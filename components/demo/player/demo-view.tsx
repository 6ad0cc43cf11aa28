'use client';
// Every message of a run: its timeline, broken guarantees, player and panels. tuned-demo.tsx gives it the run.
import { type ReactNode, useDeferredValue, useMemo, useRef } from 'react';
import { RunPicture } from '#components/demo/run-picture.tsx';
import { Crowd } from '#components/story/crowd-picture.tsx';
import { Button } from '#components/ui/button.tsx';
import { storyOfRun } from '#lib/demo/story.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { moves, type NarrationRow, rowsOf, type Scenario, type System, sentence, tokenNote } from '#lib/lock/index.ts';
import { crowdOf, maxLaneClients } from '#lib/timeline/crowd.ts';
import { AsText } from './as-text.tsx';
import { Controls } from './controls.tsx';
import { playerKeys } from './keyboard.ts';
import { Moves } from './moves.tsx';
import { Fold, Panels } from './panels.tsx';
import { ProgramPane } from './program-pane.tsx';
import { type DemoAction, type DemoState, isOver } from './use-demo.ts';
import { type SearchedSystem, VerdictPane } from './verdict.tsx';

export type { SearchedSystem } from './verdict.tsx';

function isCrowd(scenario: Scenario): boolean {
  return Object.keys(scenario.clients).length > maxLaneClients;
}

/** A timeline opens where it breaks. A crowd opens at its start, since its point is to watch it count up. */
export function openingOf(scenario: Scenario): 'start' | 'break' {
  return isCrowd(scenario) ? 'start' : 'break';
}

type DemoViewProps = {
  readonly system: System;
  readonly state: DemoState;
  readonly send: (action: DemoAction) => void;
  /** The system to search in its place. */
  readonly searched: SearchedSystem | null;
  readonly knobs: ReactNode;
  readonly share: (rows: readonly NarrationRow[]) => ReactNode;
  readonly above: ReactNode;
};

export function DemoView({ system, state, send, searched, knobs, share, above }: DemoViewProps): ReactNode {
  const { scenario } = system;
  const { trace, cursor, running } = state;
  const rows = useMemo(() => rowsOf(trace, system), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const isHarmless = useMemo(
    () => trace.violations.length > 0 && !isCrowd(system.scenario) && !storyOfRun(system, trace).isBroken,
    [trace, system],
  );
  const note = tokenNote(rows, system);
  // The panels may lag a little behind while a run plays; the picture may not.
  const calm = useDeferredValue(state);
  const calmWorld = worldAt(calm);
  const offered = useMemo(() => moves(system, calmWorld), [system, calmWorld]);
  const picture = useRef<HTMLDivElement>(null);
  const moment = row ? sentence(row) : '';

  const panels = {
    moves: (
      <>
        <Moves moves={offered} next={calm.trace.steps[calm.cursor]?.move.label ?? null} send={send} />
        <p className="mt-2 flex gap-2">
          <Button size="small" aria-disabled={state.undo.length === 0} onClick={() => send({ do: 'undo' })}>
            Undo
          </Button>
          <Button size="small" aria-disabled={state.redo.length === 0} onClick={() => send({ do: 'redo' })}>
            Redo
          </Button>
        </p>
      </>
    ),
    program: <ProgramPane scenario={scenario} world={calmWorld} />,
    knobs,
    verdict: (
      <VerdictPane
        system={system}
        model={searched}
        trace={trace}
        cursor={cursor}
        show={(script) => {
          send({ do: 'load', script, play: true });
          // The section is longer than a screen, so it scrolls to the picture.
          picture.current?.scrollIntoView({ block: 'start' });
        }}
      />
    ),
  };

  return (
    <section data-demo="" aria-label={scenario.title} onKeyDown={playerKeys(state, send)} className="min-w-0">
      {above}
      <div ref={picture} data-picture="" className="flex scroll-mt-4 flex-col">
        <Figure system={system} state={state} />
        {note && !isCrowd(scenario) && <p className="mt-1 text-sm text-muted">{note}</p>}
        <Broken state={state} isHarmless={isHarmless} seek={(to) => send({ do: 'seek', to })} />
        <div className="mt-3">
          <Controls state={state} send={send} describe={moment} isHarmless={isHarmless} />
        </div>
        <div className="mt-2 flex flex-wrap items-start gap-x-6 gap-y-2">
          <p
            role="status"
            aria-live={running ? 'off' : 'polite'}
            className="min-h-12 min-w-60 flex-1 text-[0.9375rem] leading-6"
          >
            <span className="mr-1.5 text-muted tabular-nums">
              {cursor} of {trace.steps.length}
            </span>{' '}
            {moment}
          </p>
          {share(rows)}
        </div>
      </div>
      <Panels {...panels} />
      <Fold title="As text">
        <AsText title={scenario.title} rows={rows} cursor={cursor} send={send} note={note} />
      </Fold>
    </section>
  );
}

export function Figure({ system, state: { trace, cursor } }: { system: System; state: DemoState }): ReactNode {
  const { scenario } = system;
  const crowd = useMemo(() => (isCrowd(scenario) ? crowdOf(trace, scenario) : null), [trace, scenario]);
  const label = `${scenario.title}: the run as a picture. The table under “As text” lists the same events.`;
  if (crowd) return <Crowd picture={crowd} cursor={cursor} label={label} />;
  const over = cursor === trace.steps.length && isOver(trace);
  return <RunPicture system={system} trace={trace} cursor={cursor} over={over} label={label} />;
}

/**
 * One sentence for each broken guarantee, with its number in the picture. It takes its room from the start, so that
 * nothing moves; on a phone, where that is many lines, it comes after the player.
 */
function Broken({
  state: { trace, cursor },
  isHarmless,
  seek,
}: {
  state: DemoState;
  isHarmless: boolean;
  seek: (to: number) => void;
}) {
  if (trace.violations.length === 0) return null;
  return (
    <ol className="mt-2 list-none pl-0 max-sm:order-1">
      {trace.violations.map(({ property, step, words }, at) => (
        <li key={property} className={`mt-0! flex gap-2 py-0.5 ${step < cursor ? '' : 'invisible'}`}>
          <span
            aria-hidden="true"
            className="mt-0.5 inline-flex size-5 shrink-0 items-center justify-center rounded-full bg-broken text-xs font-bold text-paper"
          >
            {at + 1}
          </span>
          <span className="min-w-0">
            <span className={isHarmless ? undefined : 'font-medium text-broken'}>{words}</span>{' '}
            {isHarmless && <span className="font-medium text-held">No harm: the late write is refused.</span>}{' '}
            <button
              type="button"
              className="text-sm whitespace-nowrap text-accent underline underline-offset-4"
              onClick={() => seek(step + 1)}
            >
              at {trace.steps[step]?.at.$at} ms
            </button>
          </span>
        </li>
      ))}
    </ol>
  );
}
