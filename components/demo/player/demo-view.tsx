'use client';
// A demo's picture with its sentence and player, and the panels that change its run. tuned-demo.tsx gives it the run.
import { type ReactNode, useDeferredValue, useMemo, useRef } from 'react';
import { StoryCaption } from '#components/story/story-figure.tsx';
import { Button } from '#components/ui/button.tsx';
import { isCrowd, isToyTime, storyOfRun } from '#lib/demo/story.ts';
import { isFirstRun, worldAt } from '#lib/demo/trace-of.ts';
import { moves, type NarrationRow, rowsOf, type System, sentence, tokenNote } from '#lib/lock/index.ts';
import { AsText } from './as-text.tsx';
import { Controls } from './controls.tsx';
import { playerKeys } from './keyboard.ts';
import { Moves } from './moves.tsx';
import { Fold, Panel } from './panels.tsx';
import { ProgramPane } from './program-pane.tsx';
import { RunPicture } from './run-picture.tsx';
import { type DemoAction, type DemoState, isOver } from './use-demo.ts';
import { type SearchedSystem, VerdictPane } from './verdict.tsx';

export type { SearchedSystem } from './verdict.tsx';

type DemoViewProps = {
  readonly system: System;
  readonly state: DemoState;
  readonly send: (action: DemoAction) => void;
  /** The system to search in its place. */
  readonly searched: SearchedSystem | null;
  readonly knobs: ReactNode;
  readonly share: (rows: readonly NarrationRow[]) => ReactNode;
  readonly above: ReactNode;
  /** The settings in words. */
  readonly summary: ReactNode;
  /** What the lesson's own run shows. Null in an experiment. */
  readonly point: string | null;
  /** The settings are those of the lesson. */
  readonly isOfLesson: boolean;
};

export function DemoView(props: DemoViewProps): ReactNode {
  const { system, state, send, searched, knobs, share, above, summary, point, isOfLesson } = props;
  const { scenario } = system;
  const { trace, cursor, running } = state;
  const rows = useMemo(() => rowsOf(trace, system), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const isBroken = useMemo(() => trace.violations.length > 0 && storyOfRun(system, trace).isBroken, [trace, system]);
  const isHarmless = trace.violations.length > 0 && !isBroken;
  const hasPoint = isOfLesson && isFirstRun(system, trace);
  const note = tokenNote(rows, system);
  // The panels may lag a little behind while a run plays; the picture may not.
  const calm = useDeferredValue(state);
  const calmWorld = worldAt(calm);
  const offered = useMemo(() => moves(system, calmWorld), [system, calmWorld]);
  const picture = useRef<HTMLDivElement>(null);
  const moment = row ? sentence(row) : '';

  const show = (script: readonly string[]): void => {
    send({ do: 'load', script, play: true });
    picture.current?.scrollIntoView({ block: 'nearest' });
  };

  return (
    <section
      data-demo=""
      aria-label={scenario.title}
      onKeyDown={playerKeys(state, send)}
      className="grid items-start gap-x-12 gap-y-4 lg:grid-cols-2"
    >
      <div className="top-4 min-w-0 lg:[@media(min-height:44rem)]:sticky">
        {above}
        <div ref={picture} data-picture="" tabIndex={-1} className="scroll-mt-4 outline-none">
          <RunPicture
            system={system}
            trace={trace}
            cursor={cursor}
            over={cursor === trace.steps.length && isOver(trace)}
            label={`${scenario.title}: the run as a picture. The table under “As text” lists the same events.`}
            inSeconds={isOfLesson}
          />
        </div>
        {isOfLesson && isToyTime(scenario) && !isCrowd(scenario) && (
          <p className="text-xs text-muted">
            A second in the picture is 1 ms in the steps{scenario.words?.earlierGrants && ', where tokens start at 1'}.
          </p>
        )}
        {/* Both take their room, so that a turned knob does not move under the finger. */}
        {point !== null && (
          <div className="mt-2 grid *:[grid-area:1/1]">
            <div className={hasPoint ? '' : 'invisible'}>
              <StoryCaption happened={point} isBroken={isBroken} />
            </div>
            <div className={hasPoint ? 'invisible' : ''}>{summary}</div>
          </div>
        )}
        <div className="mt-3">
          <Controls state={state} send={send} describe={moment} isHarmless={isHarmless}>
            <p
              role="status"
              aria-live={running ? 'off' : 'polite'}
              className="min-h-18 basis-full text-[0.9375rem] leading-6"
            >
              <span className="mr-1.5 text-muted tabular-nums">
                {cursor} of {trace.steps.length}
              </span>{' '}
              {moment}
            </p>
          </Controls>
        </div>
        {point === null && <div className="mt-2">{summary}</div>}
      </div>
      <div className="min-w-0">
        <Panel title="Choose what happens next">
          <Moves moves={offered} next={calm.trace.steps[calm.cursor]?.move.label ?? null} send={send} />
          <p className="mt-2 flex gap-2">
            <Button size="small" aria-disabled={state.undo.length === 0} onClick={() => send({ do: 'undo' })}>
              Undo
            </Button>
            <Button size="small" aria-disabled={state.redo.length === 0} onClick={() => send({ do: 'redo' })}>
              Redo
            </Button>
          </p>
        </Panel>
        <Panel title="Search for a failure">
          <VerdictPane system={system} model={searched} trace={trace} cursor={cursor} show={show} />
          <Broken state={state} isHarmless={isHarmless} seek={(to) => send({ do: 'seek', to })} />
        </Panel>
        <Panel title="Change the settings">{knobs}</Panel>
        <Panel title="The clients’ code">
          <ProgramPane scenario={scenario} world={calmWorld} />
        </Panel>
        <div className="mb-4">
          <Fold title="As text">
            <AsText title={scenario.title} rows={rows} cursor={cursor} send={send} note={note} />
          </Fold>
        </div>
        {share(rows)}
      </div>
    </section>
  );
}

/**
 * One sentence for each broken guarantee. It takes its room from the start, so that nothing moves.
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
    <ol className="mt-4 list-none pl-0 text-[0.9375rem]">
      {trace.violations.map(({ property, step, words }) => (
        <li key={property} className={`mt-0! py-0.5 ${step < cursor ? '' : 'invisible'}`}>
          <span className={isHarmless ? undefined : 'font-medium text-broken'}>{words}</span>{' '}
          {isHarmless && <span className="font-medium text-held">No harm: the late write is refused.</span>}{' '}
          <button
            type="button"
            className="text-sm whitespace-nowrap text-accent underline underline-offset-4"
            onClick={() => seek(step + 1)}
          >
            at {trace.steps[step]?.at.$at} ms
          </button>
        </li>
      ))}
    </ol>
  );
}
