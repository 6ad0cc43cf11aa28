'use client';
// The run of a puzzle: its reducer, the player, and the place that the address names. The page is static, so the
// address is read in the browser.
import { useEffectEvent, useLayoutEffect, useMemo, useReducer, useState } from 'react';
import { type DemoHook, firstState, usePlayer } from '#components/demo/player/use-demo.ts';
import { compile, type Trace } from '#lib/lock/index.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { placeFromUrl, puzzleReducer } from './puzzle-run.ts';

export type PuzzleRun = DemoHook & {
  /** The run on screen came with the address, unchanged. */
  readonly fromLink: boolean;
  /** Why the address could not be read. */
  readonly trouble: string | null;
};

export function usePuzzleRun({ scenario, breaks }: BreakPuzzle): PuzzleRun {
  const system = useMemo(() => compile(scenario), [scenario]);
  const reducer = useMemo(() => puzzleReducer(system, breaks), [system, breaks]);
  const [state, dispatch] = useReducer(reducer, system, firstState);
  const [opened, setOpened] = useState<{ readonly trace: Trace | null; readonly trouble: string | null }>({
    trace: null,
    trouble: null,
  });

  const open = useEffectEvent(() => {
    const asked = placeFromUrl(system, location.search);
    if (asked.kind === 'bad') setOpened({ trace: null, trouble: asked.why });
    if (asked.kind !== 'place') return;
    // Ends it at the break already here, so that `fromLink` recognizes the trace.
    const { trace } = reducer(state, { do: 'open', place: asked });
    setOpened({ trace, trouble: null });
    dispatch({ do: 'open', place: { trace, cursor: asked.cursor } });
  });
  useLayoutEffect(() => open(), []);

  const send = usePlayer(system, state, dispatch);
  return { system, state, send, fromLink: state.trace === opened.trace, trouble: opened.trouble };
}
