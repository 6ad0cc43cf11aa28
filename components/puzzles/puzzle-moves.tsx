'use client';
// The moves that the learner can make now. It marks the one that Step would make.
import { Moves } from '#components/demo/player/moves.tsx';
import type { DemoAction, DemoState } from '#components/demo/player/use-demo.ts';
import { Button } from '#components/ui/button.tsx';
import { worldAt } from '#lib/demo/trace-of.ts';
import { type Move, natural } from '#lib/lock/index.ts';

export function PuzzleMoves({
  offered,
  state,
  send,
}: {
  offered: readonly Move[];
  state: DemoState;
  send: (action: DemoAction) => void;
}) {
  const { trace, cursor, undo, redo } = state;
  // At the end of the learner's own run, Step continues with the natural move.
  const next = (trace.steps[cursor] ?? natural().pick(offered, worldAt(state)))?.move.label ?? null;
  return (
    <>
      <p className="mb-2 text-[0.9375rem] max-sm:sr-only">
        “Step” plays the move marked “comes next”. Choose a different move to change the run.
      </p>
      {offered.length === 0 && <p className="mb-1 font-medium">Nothing broke in this run.</p>}
      <Moves moves={offered} next={next} send={send} />
      <p className="mt-2 flex items-center gap-2">
        {/* Not `disabled`, which would drop the focus. */}
        <Button size="small" aria-disabled={undo.length === 0} onClick={() => send({ do: 'undo' })}>
          Undo
        </Button>
        <Button size="small" aria-disabled={redo.length === 0} onClick={() => send({ do: 'redo' })}>
          Redo
        </Button>
      </p>
      <p className="mt-2 text-sm text-muted">
        Each line of code, delivered message or fault is one move. Every move counts until the guarantee breaks, even if
        you did not choose it.
      </p>
    </>
  );
}
