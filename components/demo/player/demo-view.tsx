'use client';
// How a demo looks: title, picture, broken guarantees, player, and panels. demo.tsx and tuned-demo.tsx give it a run.
import { type ReactNode, useDeferredValue, useId, useMemo, useRef } from 'react';
import { RunPicture } from '#components/demo/picture/run-picture.tsx';
import { Button } from '#components/ui/button.tsx';
import { worldAt } from '#lib/demo/trace-of.ts';
import type { Backend } from '#lib/lock/index.ts';
import { moves, type Row, rowsOf, type Scenario, type System, sentence, tokenNote } from '#lib/lock/index.ts';
import { crowdOf, maxLaneClients } from '#lib/timeline/crowd.ts';
import { Crowd } from '../picture/crowd-picture.tsx';
import { AsText } from './as-text.tsx';
import { Controls } from './controls.tsx';
import { playerKeys } from './keyboard.ts';
import { Moves } from './moves.tsx';
import { Fold, Panels, WidePanels } from './panels.tsx';
import { ProgramPane } from './program-pane.tsx';
import { type DemoAction, type DemoState, isOver } from './use-demo.ts';
import type { Model, VerdictPane } from './verdict.tsx';

export type { Model } from './verdict.tsx';

/** Shown above the picture. A function gets the current place in the run. */
export type Lead = ReactNode | ((at: RunProgress) => ReactNode);
export type RunProgress = {
  readonly ended: boolean;
  readonly running: boolean;
  readonly cursor: number;
  readonly steps: number;
  /** The current moment in words. */
  readonly moment: string;
};
/** A title and a sentence that do not reveal the outcome, used until it is `seen`. */
type Veiled = { readonly title: string; readonly point: string; readonly seen: boolean };

export type DemoProps = {
  readonly scenario: Scenario;
  /** Of the scenario and its model. */
  readonly backend: Backend;
  /** The scenario to search in its place. */
  readonly model?: Scenario | undefined;
  readonly lead?: Lead;
  readonly veiled?: Veiled | undefined;
  /** Leaves out the title and the point. */
  readonly bare?: boolean;
  /** Puts the player above the picture. */
  readonly controlsFirst?: boolean;
  /** Opens at this step and plays on. */
  readonly from?: number;
  /** Shown under a player that comes first; `ended` once the reader has reached the end of a run. */
  readonly next?: ((ended: boolean) => ReactNode) | undefined;
};

function isCrowd(scenario: Scenario): boolean {
  return Object.keys(scenario.clients).length > maxLaneClients;
}

/** A timeline opens where it breaks. A crowd opens at its start, since its point is to watch it count up. */
export function openingOf(scenario: Scenario): 'start' | 'break' {
  return isCrowd(scenario) ? 'start' : 'break';
}

export type DemoViewProps = {
  readonly system: System;
  readonly state: DemoState;
  readonly send: (action: DemoAction) => void;
  /** The system to search in its place. */
  readonly searched: Model | null;
  /** The search panel. A lesson loads it on demand. */
  readonly Verdict: typeof VerdictPane;
  /** The page that shows it at full width. */
  readonly address: string;
  readonly knobs: ReactNode;
  /** Opens the panel of knobs. */
  readonly unfolded?: boolean;
  /** Only on a page of its own. */
  readonly share?: ((rows: readonly Row[]) => ReactNode) | undefined;
  readonly above?: ReactNode;
  readonly lead?: Lead;
  readonly veiled?: Veiled | undefined;
  readonly bare?: boolean;
  readonly controlsFirst?: boolean;
  readonly next?: ((ended: boolean) => ReactNode) | undefined;
};

export function DemoView({
  system,
  state,
  send,
  searched,
  Verdict,
  address,
  knobs,
  unfolded = false,
  share,
  above,
  lead,
  veiled,
  bare = false,
  controlsFirst = false,
  next,
}: DemoViewProps) {
  const { scenario } = system;
  const { trace, cursor, running } = state;
  // A run that opens at its end has not been watched yet.
  const opened = useRef(state);
  const ended = state !== opened.current && !running && cursor === trace.steps.length && isOver(trace);
  const rows = useMemo(() => rowsOf(trace, system), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const note = tokenNote(rows, system);
  // The panels may lag a little behind while a run plays; the picture may not.
  const calm = useDeferredValue(state);
  const calmWorld = worldAt(calm);
  const offered = useMemo(() => moves(system, calmWorld), [system, calmWorld]);
  const titleId = useId();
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
      <Verdict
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

  const controls = (
    <Controls
      state={state}
      send={send}
      describe={moment}
      withNext={next !== undefined}
      done={ended && next !== undefined}
    />
  );

  return (
    <section
      data-demo=""
      aria-labelledby={bare ? undefined : titleId}
      aria-label={bare ? scenario.title : undefined}
      onKeyDown={playerKeys(state, send)}
      className={`min-w-0 ${share ? '' : 'my-8 min-[70rem]:[.prose_&]:clear-right min-[70rem]:[.prose_&]:-mr-[15.75rem]'}`}
    >
      {!bare && (
        <header className="mb-3">
          <p className="flex flex-wrap items-baseline justify-between gap-x-4">
            <span id={titleId} className="text-lg font-semibold">
              <SwappedText of={scenario.title} veiled={veiled && { text: veiled.title, seen: veiled.seen }} />
            </span>
            <a href={address} className={`text-sm ${veiled?.seen === false ? 'invisible' : ''}`}>
              Open at full width
            </a>
          </p>
          <p className="max-w-[42rem] text-muted">
            <SwappedText of={scenario.point} veiled={veiled && { text: veiled.point, seen: veiled.seen }} />
          </p>
        </header>
      )}
      {typeof lead === 'function' ? lead({ ended, running, cursor, steps: trace.steps.length, moment }) : lead}
      {above}
      <div ref={picture} data-picture="" className="flex scroll-mt-4 flex-col">
        {controlsFirst && (
          <div className="mb-5">
            {controls}
            {next?.(ended)}
          </div>
        )}
        <Figure system={system} state={state} title={veiled?.seen === false ? veiled.title : undefined} />
        {note && !isCrowd(scenario) && <p className="mt-1 text-sm text-muted">{note}</p>}
        <Broken state={state} seek={(to) => send({ do: 'seek', to })} />
        {!controlsFirst && <div className="mt-3">{controls}</div>}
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
          {share?.(rows)}
        </div>
      </div>
      {share ? <WidePanels {...panels} /> : <Panels {...panels} unfolded={unfolded} />}
      <Fold title="As text">
        <AsText title={scenario.title} rows={rows} cursor={cursor} send={send} note={note} />
      </Fold>
    </section>
  );
}

/** One of two texts, with room for the longer, so that nothing moves when they are swapped. */
function SwappedText({ of, veiled }: { of: string; veiled: { text: string; seen: boolean } | undefined }) {
  if (!veiled) return of;
  const [shown, other] = veiled.seen ? [of, veiled.text] : [veiled.text, of];
  return (
    <span className="grid *:[grid-area:1/1]">
      <span>{shown}</span>
      <span className="invisible">{other}</span>
    </span>
  );
}

export function Figure({
  system,
  state: { trace, cursor },
  title = system.scenario.title,
}: {
  system: System;
  state: DemoState;
  /** Replaces a title that would reveal the outcome. */
  title?: string | undefined;
}) {
  const { scenario } = system;
  const crowd = useMemo(() => (isCrowd(scenario) ? crowdOf(trace, scenario) : null), [trace, scenario]);
  const label = `${title}: the run as a picture. The table under “As text” lists the same events.`;
  if (crowd) return <Crowd picture={crowd} cursor={cursor} label={label} />;
  const over = cursor === trace.steps.length && isOver(trace);
  return <RunPicture system={system} trace={trace} cursor={cursor} over={over} title={title} label={label} />;
}

/**
 * One sentence for each broken guarantee, with its number in the picture. It takes its room from the start, so that
 * nothing moves; on a phone, where that is many lines, it comes after the player.
 */
function Broken({ state: { trace, cursor }, seek }: { state: DemoState; seek: (to: number) => void }) {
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
            <span className="font-medium text-broken">{words}</span>{' '}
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
