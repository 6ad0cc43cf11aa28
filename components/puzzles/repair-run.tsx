'use client';
// The run with the current settings. After a search that found a break, it can show the shortest one.
import { useMemo, useRef } from 'react';
import { AsText } from '#components/demo/player/as-text.tsx';
import { Controls } from '#components/demo/player/controls.tsx';
import { Figure } from '#components/demo/player/demo-view.tsx';
import { playerKeys } from '#components/demo/player/keyboard.ts';
import { Fold } from '#components/demo/player/panels.tsx';
import type { DemoAction, DemoState } from '#components/demo/player/use-demo.ts';
import { Button } from '#components/ui/button.tsx';
import { rowsOf, type System, sentence } from '#lib/lock/index.ts';

export function RepairRun({
  system,
  state,
  send,
  script,
}: {
  system: System;
  state: DemoState;
  send: (action: DemoAction) => void;
  /** The shortest break, once the search has found one. */
  script: readonly string[] | null;
}) {
  const { scenario } = system;
  const { trace, cursor, running } = state;
  const figure = useRef<HTMLElement>(null);
  const rows = useMemo(() => rowsOf(trace, system), [trace, system]);
  const row = rows[cursor] ?? rows[0];
  const moment = row ? sentence(row) : '';
  return (
    <section ref={figure} aria-label="Run with these settings" onKeyDown={playerKeys(state, send)} className="min-w-0">
      <div className="mb-2 flex min-h-11 flex-wrap items-center justify-between gap-x-4">
        <h2 className="font-semibold">Run with these settings</h2>
        {script && (
          <Button
            onClick={() => {
              send({ do: 'load', script, play: true });
              figure.current?.scrollIntoView({ block: 'start' });
            }}
          >
            Show how it breaks
          </Button>
        )}
      </div>
      <Figure system={system} state={state} />
      <div className="mt-3">
        <Controls state={state} send={send} describe={moment} withNext />
      </div>
      <p role="note" aria-live={running ? 'off' : 'polite'} className="mt-2 min-h-12 text-[0.9375rem] leading-6">
        <span className="mr-1.5 text-muted tabular-nums">
          {cursor} of {trace.steps.length}
        </span>{' '}
        {moment}
      </p>
      <Fold title="As text">
        <AsText title={scenario.title} rows={rows} cursor={cursor} send={send} />
      </Fold>
    </section>
  );
}
