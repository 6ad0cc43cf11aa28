'use client';
// The state of a demo: a run, a place in it, and the runs to undo and redo. Any change at some moment keeps the past
// and replaces the rest of the run.
import { useReducer } from 'react';
import type { DemoSetting } from '#lib/demo/knobs-setting.ts';
import { atEndOf, maxSteps, type RunPosition, replayScript, worldAt } from '#lib/demo/trace-of.ts';
import { apply, type Move, type Ms, moves, type System, type Trace, traceOf } from '#lib/lock/index.ts';

/** In the playground, `setting` has made the system. */
export type ShownRun = RunPosition & { readonly system: System; readonly setting?: DemoSetting };

export type DemoState = {
  readonly shown: ShownRun;
  readonly undo: readonly ShownRun[];
  readonly redo: readonly ShownRun[];
  /** The slider that made the last change. */
  readonly slider?: string | undefined;
};

export type DemoAction =
  | { readonly do: 'undo' | 'redo' }
  | { readonly do: 'seek'; readonly to: number }
  /** Makes this move at this time, and drops the rest of the run. */
  | { readonly do: 'take'; readonly move: Move; readonly at: Ms }
  /** Shows the end of another run, such as a counterexample. */
  | { readonly do: 'load'; readonly script: readonly string[] }
  /** Shows any other run. One undo takes back the whole movement of a `slider`. */
  | { readonly do: 'change'; readonly to: ShownRun; readonly slider?: string | undefined }
  /** Starts afresh, with nothing to undo. */
  | { readonly do: 'open'; readonly to: ShownRun };

export type SendAction = (action: DemoAction) => void;

/** Decides what follows a move that the reader has made. */
type RunAfterMove = (system: System, soFar: Trace) => Trace;

const maxUndos = 50;

export const stateWith = (shown: ShownRun): DemoState => ({ shown, undo: [], redo: [] });

export function demoReducer(state: DemoState, action: DemoAction, runAfter: RunAfterMove): DemoState {
  const { shown, undo, redo } = state;
  const { system, trace, cursor } = shown;
  const replaced = (place: RunPosition): DemoState => {
    return { shown: { ...shown, ...place }, undo: [...undo, shown].slice(-maxUndos), redo: [] };
  };
  switch (action.do) {
    case 'seek': {
      const to = Math.min(Math.max(0, Math.trunc(action.to) || 0), trace.steps.length);
      return { undo, redo, shown: { ...shown, cursor: to } };
    }
    case 'take': {
      // A press that was made twice can name a move that is gone.
      const world = worldAt(shown);
      const move = moves(system, world).find(({ label }) => label === action.move.label);
      if (!move || action.at > move.window[1].$at || cursor >= maxSteps) return state;
      const step = apply(system, world, move, { $at: Math.max(action.at, move.window[0].$at) });
      const soFar = traceOf(system, trace.start, [...trace.steps.slice(0, cursor), step]);
      return replaced({ trace: runAfter(system, soFar), cursor: cursor + 1 });
    }
    case 'load': {
      const loaded = replayScript(system, action.script);
      return loaded && loaded.steps.length > 0 ? replaced(atEndOf(loaded)) : state;
    }
    case 'change': {
      const { to, slider } = action;
      return slider !== undefined && slider === state.slider ? { ...state, shown: to } : { ...replaced(to), slider };
    }
    case 'open':
      return stateWith(action.to);
    case 'undo':
      return undo.length > 0 ? { shown: undo.at(-1)!, undo: undo.slice(0, -1), redo: [...redo, shown] } : state;
    case 'redo':
      return redo.length > 0 ? { shown: redo.at(-1)!, undo: [...undo, shown], redo: redo.slice(0, -1) } : state;
  }
}

export function useDemo(first: () => ShownRun, runAfter: RunAfterMove): readonly [DemoState, SendAction] {
  return useReducer(
    (state: DemoState, action: DemoAction) => demoReducer(state, action, runAfter),
    null,
    () => stateWith(first()),
  );
}
