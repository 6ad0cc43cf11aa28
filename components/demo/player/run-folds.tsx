'use client';
// The folds beside a run, in the playground and in a puzzle: its single moves, its code and its log.
import { type ReactNode, useMemo, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { traceText } from '#lib/demo/text/copy-text.ts';
import { toldRowsOf } from '#lib/demo/text/told-rows.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { sentence, tokenNote } from '#lib/lock/index.ts';
import { AsText } from './as-text.tsx';
import { CopyLink } from './copy-link.tsx';
import { Moves } from './moves.tsx';
import { ProgramPane } from './program-pane.tsx';
import type { DemoState, SendAction } from './use-demo.ts';

/** What it holds follows every move of the run, so it is drawn only while it is open. */
export function RunFold({ title, children }: { title: string; children: ReactNode }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <Fold
      heading={<h2>{title}</h2>}
      // It may have been opened before the page's scripts arrived.
      ref={(fold) => void (fold?.open && setOpen(true))}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      suppressHydrationWarning
    >
      {isOpen && <div className="pb-4">{children}</div>}
    </Fold>
  );
}

type Props = {
  readonly state: DemoState;
  readonly send: SendAction;
  readonly title: string;
  /** The path and the query of the run on screen. */
  readonly address: () => string;
  /** No move may follow. */
  readonly isClosed?: boolean;
  /** Stands below the moves. */
  readonly children?: ReactNode;
};

export function RunFolds(props: Props): ReactNode {
  const { shown } = props.state;
  return (
    <>
      <RunFold title="Choose the next move">
        <NextMove {...props} />
      </RunFold>
      <RunFold title="Code">
        <ProgramPane scenario={shown.system.scenario} world={worldAt(shown)} />
      </RunFold>
      <RunFold title="Log">
        <Log {...props} />
      </RunFold>
    </>
  );
}

function NextMove({ state: { shown, undo, redo }, send, isClosed = false, children }: Props): ReactNode {
  const { system, trace, cursor } = shown;
  const row = useMemo(() => toldRowsOf(system, trace), [system, trace])[cursor];
  return (
    <>
      <p role="note" className="mb-1.5 min-h-12 text-[0.9375rem]/6">
        {row && sentence(row)}
      </p>
      {!isClosed && <Moves shown={shown} send={send} />}
      {/* Not `disabled`, which would drop the focus. */}
      <p className="mt-2 flex gap-2">
        <Button size="small" aria-disabled={undo.length === 0} onClick={() => send({ do: 'undo' })}>
          Undo the last change
        </Button>
        <Button size="small" aria-disabled={redo.length === 0} onClick={() => send({ do: 'redo' })}>
          Redo
        </Button>
      </p>
      {children}
    </>
  );
}

function Log({ state: { shown }, send, title, address }: Props): ReactNode {
  const { system, trace, cursor } = shown;
  const rows = useMemo(() => toldRowsOf(system, trace), [system, trace]);
  return (
    <>
      <AsText {...{ title, rows, cursor, send }} note={tokenNote(rows, system)} />
      <CopyLink shown={shown} address={address} text={(link) => traceText({ title, rows, trace, address: link })} />
    </>
  );
}
