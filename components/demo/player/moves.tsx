// The moves that the reader can make at this moment. Taking one replaces the rest of the run. A move with a time window
// has a button for each end of it, since that is where races are.

import { type ReactNode, useRef } from 'react';
import { moveWords } from '#lib/demo/move-words.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { toldTrace } from '#lib/demo/wording.ts';
import { type Move, type Ms, moves as movesAt, natural } from '#lib/lock/index.ts';
import type { SendAction, ShownRun } from './use-demo.ts';
import { useWording } from './use-wording.ts';

export function Moves({ shown, send }: { readonly shown: ShownRun; readonly send: SendAction }): ReactNode {
  const { system, trace, cursor } = shown;
  const moves = movesAt(system, worldAt(shown));
  const next = (trace.steps[cursor] ?? natural().pick(moves, worldAt(shown)))?.move.label;
  const world = worldAt({ cursor, trace: toldTrace(system, trace) });
  const wordsOf = (move: Move): string => moveWords(system, world, move);
  const group = useRef<HTMLFieldSetElement>(null);
  const take = (move: Move, at: Ms) => {
    send({ do: 'take', move, at });
    // The pressed button disappears with its move, so the focus moves to the group.
    group.current?.focus({ preventScroll: true });
  };
  const takes = moves.filter((move) => move.kind === 'take');
  const faults = moves.filter((move) => move.kind === 'fault');
  return (
    <fieldset ref={group} tabIndex={-1} className="min-w-0 outline-none">
      <legend className="mb-1.5 text-sm text-muted">Moves you can make here</legend>
      {moves.length === 0 && <p className="text-[0.9375rem]">The run is over. Press Back to try a different move.</p>}
      <ul className="max-h-72 list-none overflow-y-auto pl-0">
        {[...takes, ...faults].map((move) => (
          <li
            key={move.label}
            className="mt-0! flex items-stretch gap-x-1 border-t border-line text-[0.9375rem] last:border-b"
          >
            <Take move={move} at={move.window[0].$at} take={take}>
              <span className="min-w-0 [overflow-wrap:anywhere]">{wordsOf(move)}</span>{' '}
              {move.label === next && <span className="text-xs whitespace-nowrap text-muted">comes next</span>}
            </Take>
            {move.window[1].$at > move.window[0].$at && (
              <Take move={move} at={move.window[1].$at} take={take} late={wordsOf(move)} />
            )}
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

function Take({
  move,
  at,
  take,
  late,
  children,
}: {
  move: Move;
  at: Ms;
  take: (move: Move, at: Ms) => void;
  /** The move in words, on the button for the end of its window. */
  late?: string;
  children?: ReactNode;
}) {
  const { time } = useWording();
  return (
    <button
      type="button"
      onClick={() => take(move, at)}
      aria-label={late ? `or ${time(at)}: ${late}` : undefined}
      className={`flex min-h-9 items-center gap-2 px-1.5 py-1 text-left text-accent hover:bg-accent-soft pointer-coarse:min-h-11 ${late ? 'shrink-0' : 'min-w-0 grow'}`}
    >
      {children}{' '}
      <span className="ml-auto text-sm whitespace-nowrap text-muted tabular-nums">
        {late ? `or ${time(at)}` : time(at)}
      </span>
    </button>
  );
}
