'use client';
// The state of a demo: a run, a place in it, and the runs to undo and redo. Any change at some moment keeps the past
// and replaces the rest of the run. The reducer is pure; the hooks play the run.
import { useCallback, useEffect, useReducer } from 'react';
import type { DemoSetting } from '#lib/demo/knobs-setting.ts';
import { isCrowd } from '#lib/demo/story.ts';
import { toldStepsOf } from '#lib/demo/text/scene-words.ts';
import {
  continueNaturally,
  firstTrace,
  maxSteps,
  onlyRepeats,
  type RunPosition,
  replayScript,
  worldAt,
} from '#lib/demo/trace-of.ts';
import {
  apply,
  ended,
  type Move,
  type Ms,
  moves,
  type System,
  scriptOf,
  type Trace,
  traceOf,
} from '#lib/lock/index.ts';

/** A system, and the setting of the knobs that made it, if any was turned. */
type Tuned = { readonly system: System; readonly setting?: DemoSetting | undefined };
/** A run to undo or redo to. If knobs can be turned, it has its system. */
type PastRun = RunPosition & { readonly tuned?: Tuned };

export type DemoState = RunPosition & {
  readonly running: boolean;
  readonly undo: readonly PastRun[];
  readonly redo: readonly PastRun[];
};

export type DemoAction =
  | { readonly do: 'run' | 'pause' | 'step' | 'back' | 'reset' | 'undo' | 'redo' }
  /** One tick of a playing run. */
  | { readonly do: 'tick'; readonly by: number }
  | { readonly do: 'seek'; readonly to: number }
  /** Makes this move at this time, and drops the rest of the run. */
  | { readonly do: 'take'; readonly move: Move; readonly at: Ms }
  /** Shows another run, such as a counterexample. `play` plays it from its start. */
  | { readonly do: 'load'; readonly script: readonly string[]; readonly play: boolean };

export function firstState(system: System): DemoState {
  return { trace: firstTrace(system), cursor: 0, running: false, undo: [], redo: [] };
}

export function demoReducer(system: System) {
  return (state: DemoState, action: DemoAction): DemoState => {
    const { trace, cursor } = state;
    const last = trace.steps.length;
    switch (action.do) {
      case 'run': {
        // A run that is over plays again from its start.
        const again = cursor === last && isOver(trace);
        return { ...state, cursor: again ? 0 : cursor, running: last > 0 || !again };
      }
      case 'pause':
        return state.running ? { ...state, running: false } : state;
      case 'tick': {
        if (!state.running) return state;
        const next = stepAhead(system, state);
        const end = next.trace.steps.length;
        const to = Math.min(end, next.cursor + action.by - 1);
        return { ...next, cursor: to, running: to < end };
      }
      case 'step':
        return { ...stepAhead(system, state), running: false };
      case 'back':
        return { ...state, cursor: Math.max(0, cursor - 1), running: false };
      case 'seek':
        return { ...state, cursor: Math.min(Math.max(0, Math.trunc(action.to) || 0), last), running: false };
      case 'take': {
        // The panel of moves may lag behind the run, and offer a move that is gone.
        const world = worldAt(state);
        const move = moves(system, world).find(({ label }) => label === action.move.label);
        if (!move || action.at > move.window[1].$at || cursor >= maxSteps) return state;
        const at = Math.max(action.at, move.window[0].$at);
        const steps = [...trace.steps.slice(0, cursor), apply(system, world, move, { $at: at })];
        return replaceRun(state, { trace: traceOf(system, trace.start, steps), cursor: steps.length }, false);
      }
      case 'load': {
        const loaded = replayScript(system, action.script);
        if (!loaded || loaded.steps.length === 0) return state;
        return replaceRun(state, { trace: loaded, cursor: action.play ? 0 : loaded.steps.length }, action.play);
      }
      case 'reset':
        return firstState(system);
      case 'undo': {
        const before = state.undo.at(-1);
        if (!before) return state;
        return { ...before, running: false, undo: state.undo.slice(0, -1), redo: [...state.redo, { trace, cursor }] };
      }
      case 'redo': {
        const after = state.redo.at(-1);
        if (!after) return state;
        return { ...after, running: false, redo: state.redo.slice(0, -1), undo: [...state.undo, { trace, cursor }] };
      }
    }
  };
}

/** No natural move is left, except those that change nothing. */
export function isOver(trace: Trace): boolean {
  const world = trace.steps.at(-1)?.world ?? trace.start;
  return ended(world) || trace.steps.length >= maxSteps || onlyRepeats(trace.steps.map((step) => step.world));
}

/** One step on. At the end of the learner's own run or of a counterexample, it adds natural moves to the end. */
function stepAhead(system: System, state: DemoState): DemoState {
  const { trace, cursor } = state;
  if (cursor < trace.steps.length) return { ...state, cursor: cursor + 1 };
  if (isOver(trace)) return state;
  const longer = continueNaturally(system, scriptOf(trace));
  return longer.steps.length > cursor ? { ...state, trace: longer, cursor: cursor + 1 } : state;
}

function replaceRun(state: DemoState, place: RunPosition, running: boolean): DemoState {
  const { trace, cursor } = state;
  return { ...place, running, undo: pushed(state.undo, { trace, cursor }), redo: [] };
}

function pushed(undo: readonly PastRun[], place: PastRun): readonly PastRun[] {
  return [...undo, place].slice(-50);
}

/** The pace between sentences. The run of a crowd has hundreds of steps, so it plays in about six seconds in all. */
export function playbackPace(steps: number): { readonly everyMs: Ms; readonly by: number } {
  if (steps <= 80) return { everyMs: 200, by: 1 };
  return { everyMs: 40, by: Math.ceil(steps / 150) };
}

/** How long a playing run rests on a new sentence. */
const readingMs: Ms = 1300;

export type DemoHook = {
  readonly system: System;
  readonly state: DemoState;
  readonly send: (action: DemoAction) => void;
};
type RunHook = DemoHook & {
  /** Undefined until a knob is turned. */
  readonly setting: DemoSetting | undefined;
  /** Replaces the system. `by` names the knob that was turned: turning the same one again adds no step to undo. */
  readonly change: (
    system: System,
    place: RunPosition,
    turn?: { setting: DemoSetting; by: string | undefined },
  ) => void;
};

/** `turned` names the knob that the last action turned. */
export type TunedRun = Tuned & { readonly state: DemoState; readonly turned?: string | undefined };
export type DemoChange = Tuned & {
  readonly do: 'change';
  readonly place: RunPosition;
  readonly by?: string | undefined;
};

/** Undoes knobs and moves alike, the newest first. */
export function tunedRunReducer(
  { system, setting, state, turned }: TunedRun,
  action: DemoAction | DemoChange,
): TunedRun {
  const here: PastRun = { trace: state.trace, cursor: state.cursor, tuned: { system, setting } };
  if (action.do === 'change') {
    const { place, by } = action;
    // One undo takes back the whole movement of a slider.
    const undo = by !== undefined && by === turned ? state.undo : pushed(state.undo, here);
    const changed = { ...place, running: false, undo, redo: [] };
    return { system: action.system, setting: action.setting, turned: by, state: changed };
  }
  const back = action.do === 'undo' ? state.undo.at(-1) : action.do === 'redo' ? state.redo.at(-1) : undefined;
  if (!back?.tuned) return { system, setting, state: demoReducer(system)(state, action) };
  const { tuned, ...place } = back;
  const [undo, redo] =
    action.do === 'undo'
      ? [state.undo.slice(0, -1), [...state.redo, here]]
      : [[...state.undo, here], state.redo.slice(0, -1)];
  return { ...tuned, state: { ...place, running: false, undo, redo } };
}

/** Plays a run while it is `running`, and returns how to send actions. With reduced motion, a run jumps to its end. */
export function usePlayer(
  system: System,
  { trace, cursor, running }: DemoState,
  dispatch: (action: DemoAction) => void,
): DemoHook['send'] {
  const { everyMs, by } = playbackPace(trace.steps.length);
  const isTold = running && toldStepsOf(system, trace).some(({ step }) => step === cursor - 1);
  const beatMs = isTold && !isCrowd(system.scenario) ? readingMs : everyMs;
  useEffect(() => {
    if (!running) return;
    const beat = setInterval(() => dispatch({ do: 'tick', by }), beatMs);
    return () => clearInterval(beat);
  }, [running, beatMs, by, dispatch]);

  return useCallback(
    (action: DemoAction) => {
      dispatch(action);
      const plays = action.do === 'run' || (action.do === 'load' && action.play);
      if (!plays || !matchMedia('(prefers-reduced-motion: reduce)').matches) return;
      if (action.do === 'run') dispatch({ do: 'tick', by: 1 });
      dispatch({ do: 'seek', to: Number.MAX_SAFE_INTEGER });
    },
    [dispatch],
  );
}

export function useRun(first: System, opening: (system: System) => DemoState): RunHook {
  const [{ system, setting, state }, dispatch] = useReducer(
    tunedRunReducer,
    first,
    (made): TunedRun => ({ system: made, state: opening(made) }),
  );
  const send = usePlayer(system, state, dispatch);
  const change = useCallback<RunHook['change']>(
    (to, place, turn) => dispatch({ do: 'change', system: to, place, ...turn }),
    [],
  );
  return { system, setting, state, send, change };
}
