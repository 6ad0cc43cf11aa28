'use client';
// A demo's picture with its sentence and player, and all the rest behind “More”. tuned-demo.tsx gives it the run.
import { type ReactNode, useDeferredValue, useEffect, useMemo, useRef, useState } from 'react';
import { StoryCaption } from '#components/story/story-figure.tsx';
import { Button } from '#components/ui/button.tsx';
import { isAboutMessages } from '#lib/demo/story.ts';
import { captionAt, captionsOf, outcomeCursor } from '#lib/demo/text/caption.ts';
import { type ToldRow, toldRowsOf } from '#lib/demo/text/told-rows.ts';
import { isFirstRun, worldAt } from '#lib/demo/trace-of.ts';
import { moves, sentence, tokenNote } from '#lib/lock/index.ts';
import { AsText } from './as-text.tsx';
import { Controls } from './controls.tsx';
import { playerKeys } from './keyboard.ts';
import { MoreButton, MorePart, moreId } from './more.tsx';
import { Moves } from './moves.tsx';
import { ProgramPane } from './program-pane.tsx';
import { RunPicture } from './run-picture.tsx';
import { type DemoAction, type DemoHook, isOver } from './use-demo.ts';
import { type SearchedSystem, VerdictPane } from './verdict.tsx';

export type { SearchedSystem } from './verdict.tsx';

type DemoViewProps = DemoHook & {
  /** The system to search in its place. */
  readonly searched: SearchedSystem | null;
  readonly knobs: ReactNode;
  /** The settings and the search are the point of the page, so they are not behind “More”. */
  readonly showsKnobs: boolean;
  readonly share: (rows: readonly ToldRow[]) => ReactNode;
  readonly above: ReactNode;
  /** What the lesson's own run shows. Null in an experiment, and with other settings than the lesson's. */
  readonly point: string | null;
};

export function DemoView(props: DemoViewProps): ReactNode {
  const { system, state, send, searched, knobs, showsKnobs, share, above, point } = props;
  const { scenario } = system;
  const { trace, cursor, running } = state;
  const rows = useMemo(() => toldRowsOf(system, trace), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const captions = useMemo(
    () => captionsOf(system, trace, { point: isFirstRun(system, trace) ? point : null, isOver: isOver(trace) }),
    [system, trace, point],
  );
  const caption = captionAt(captions, cursor);
  const [isMoreOpen, setMoreOpen] = useState(false);
  const note = tokenNote(rows, system);
  // “More” may lag a little behind while a run plays; the picture may not.
  const calm = useDeferredValue(useMemo(() => ({ system, trace, cursor }), [system, trace, cursor]));
  const calmWorld = worldAt(calm);
  const offered = useMemo(() => moves(calm.system, calmWorld), [calm.system, calmWorld]);
  const picture = useRef<HTMLDivElement>(null);
  const moment = row ? sentence(row) : '';

  // On a low screen the buttons would cover the picture, and “More” would open out of sight.
  const stage = useRef<HTMLDivElement>(null);
  const firstOfMore = useRef<HTMLParagraphElement>(null);
  const [opened] = useState(state);
  const hasBegun = trace === opened.trace && cursor !== opened.cursor;
  const hasSide = isMoreOpen || showsKnobs;
  const isAtOutcome =
    caption.verdict !== undefined ||
    (cursor > 0 && isFirstRun(system, trace) && cursor >= outcomeCursor(system, trace));
  useEffect(() => {
    if (isMoreOpen) firstOfMore.current?.scrollIntoView({ block: 'nearest' });
  }, [isMoreOpen]);
  useEffect(() => {
    if (hasBegun && !isMoreOpen) stage.current?.scrollIntoView({ block: 'nearest' });
  }, [hasBegun, isMoreOpen]);

  const show = (script: readonly string[]): void => {
    send({ do: 'load', script, play: true });
    picture.current?.scrollIntoView({ block: 'nearest' });
  };

  /** Step and Back go from sentence to sentence. The slider and the arrow keys reach the moves between them. */
  function press(action: DemoAction): void {
    const stops = [...captions.map((one) => one.cursor), trace.steps.length];
    const next = action.do === 'step' ? stops.find((stop) => stop > cursor) : undefined;
    const to = action.do === 'back' ? stops.findLast((stop) => stop < cursor) : next;
    // After the outcome, Play would play only the last releases.
    if (action.do === 'run' && isAtOutcome) send({ do: 'seek', to: 0 });
    send(to === undefined ? action : { do: 'seek', to });
  }

  const settings = <MorePart title="Change the settings">{knobs}</MorePart>;
  const search = (
    <MorePart title="Search for a failure">
      <VerdictPane system={system} model={searched} trace={trace} cursor={cursor} show={show} />
    </MorePart>
  );

  return (
    <section
      data-demo=""
      aria-label={scenario.title}
      onKeyDown={playerKeys(state, (action) => (action.do === 'run' ? press(action) : send(action)))}
      className={`grid items-start gap-x-12 gap-y-4 ${hasSide ? 'lg:grid-cols-2' : ''}`}
    >
      <div ref={stage} className={`top-4 min-w-0 ${hasSide ? 'lg:[@media(min-height:40rem)]:sticky' : ''}`}>
        {above}
        <div ref={picture} data-picture="" tabIndex={-1} className="scroll-mt-4 outline-none">
          <RunPicture
            system={system}
            trace={trace}
            cursor={cursor}
            over={cursor === trace.steps.length && isOver(trace)}
            label={`${scenario.title}: the demo as a picture. “As text”, under “More”, lists the same events.`}
            withMessages={isMoreOpen || isAboutMessages(scenario)}
          />
        </div>
        {/* On a low screen, the picture scrolls behind the sentence and the buttons. */}
        <div
          className={`bg-paper py-2 ${isMoreOpen ? '' : 'bottom-[var(--tabs-height,0px)] [@media(min-height:30rem)]:sticky'}`}
        >
          <div
            role="status"
            data-caption=""
            aria-live={running ? 'off' : 'polite'}
            className="mb-2 min-h-18 sm:min-h-12 lg:text-lg/6"
          >
            {caption.verdict && caption.verdict !== 'open' ? (
              <StoryCaption happened={caption.words} isBroken={caption.verdict === 'broken'} />
            ) : (
              <p>{caption.words}</p>
            )}
          </div>
          <Controls state={state} send={press} describe={moment} replays={isAtOutcome}>
            <MoreButton isOpen={isMoreOpen} setOpen={setMoreOpen} />
          </Controls>
        </div>
      </div>
      <div id="settings" className="grid min-w-0 grid-cols-1 gap-y-9">
        {showsKnobs && settings}
        {showsKnobs && search}
        {/* Hidden instead of removed, since it also keeps the run in the address. */}
        <div id={moreId} className={`min-w-0 space-y-9 ${isMoreOpen ? '' : '[@media(scripting:enabled)]:hidden'}`}>
          <MorePart title="Choose what happens next">
            <p ref={firstOfMore} role="note" className="mb-1.5 min-h-18 text-[0.9375rem]/6">
              {moment}
            </p>
            <Moves
              system={calm.system}
              position={calm}
              moves={offered}
              next={calm.trace.steps[calm.cursor]?.move.label ?? null}
              send={send}
            />
            <p className="mt-2 flex gap-2">
              <Button size="small" aria-disabled={state.undo.length === 0} onClick={() => send({ do: 'undo' })}>
                Undo
              </Button>
              <Button size="small" aria-disabled={state.redo.length === 0} onClick={() => send({ do: 'redo' })}>
                Redo
              </Button>
              <Button size="small" onClick={() => send({ do: 'reset' })}>
                Reset
              </Button>
            </p>
          </MorePart>
          {!showsKnobs && search}
          {!showsKnobs && settings}
          <MorePart title="The clients’ code">
            <ProgramPane scenario={scenario} world={calmWorld} />
          </MorePart>
          {share(rows)}
          <MorePart title="As text">
            <AsText title={scenario.title} rows={rows} cursor={cursor} send={send} note={note} />
          </MorePart>
        </div>
      </div>
    </section>
  );
}
