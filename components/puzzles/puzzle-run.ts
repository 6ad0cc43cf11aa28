// A run of a puzzle is a run of a demo that ends at the break, since later steps would hide what was won.
import { type DemoAction, type DemoState, demoReducer } from '#components/demo/player/use-demo.ts';
import { type DemoQuery, type FromUrl, fromQuery, toQuery } from '#lib/demo/demo-url.ts';
import type { RunPosition } from '#lib/demo/trace-of.ts';
import type { PropertyId, System, Trace, Violation } from '#lib/lock/index.ts';

/** `open` shows the place that the address names. */
export type PuzzleAction = DemoAction | { readonly do: 'open'; readonly place: RunPosition };

/** Where the run breaks the property, if it does. */
export function breakIn(trace: Trace, property: PropertyId): Violation | null {
  return trace.violations.find((violation) => violation.property === property) ?? null;
}

export function isBroken({ trace, cursor }: RunPosition, property: PropertyId): boolean {
  const found = breakIn(trace, property);
  return found !== null && cursor > found.step;
}

export function puzzleReducer(system: System, property: PropertyId) {
  const asInDemos = demoReducer(system);
  return (state: DemoState, action: PuzzleAction): DemoState => {
    if (action.do === 'open') {
      const { trace, cursor } = action.place;
      return endedAtBreak({ trace, cursor, running: false, undo: [], redo: [] }, property);
    }
    if (isBroken(state, property)) {
      if (action.do === 'step') return state;
      // A run that has ended plays again from its start.
      if (action.do === 'run') return { ...state, cursor: 0, running: true };
    }
    return endedAtBreak(asInDemos(state, action), property);
  };
}

function endedAtBreak(state: DemoState, property: PropertyId): DemoState {
  const found = breakIn(state.trace, property);
  if (!found) return state;
  const last = found.step + 1;
  const trace = state.trace.steps.length > last ? upTo(state.trace, last) : state.trace;
  return { ...state, trace, cursor: Math.min(state.cursor, last), running: state.running && state.cursor < last };
}

function upTo(trace: Trace, length: number): Trace {
  const violations = trace.violations.filter(({ step }) => step < length);
  const broken = trace.broken.filter((id) => violations.some(({ property }) => property === id));
  return { ...trace, steps: trace.steps.slice(0, length), violations, broken };
}

/** `?…` for this place; nothing for the puzzle as it begins. */
export function puzzleQuery(system: System, { trace, cursor }: RunPosition): string {
  const query = toQuery(system, trace, cursor);
  return query === '?at=0' ? '' : query;
}

/** Reads the query of an address. It may be written by hand, so it may be bad. */
export function placeFromUrl(system: System, search: string): FromUrl {
  return fromQuery(system, queryOf(search));
}

/** A name that occurs several times gives a list, which the readers of queries refuse. */
export function queryOf(search: string): DemoQuery {
  const params = new URLSearchParams(search);
  const pairs = [...new Set(params.keys())].map((name) => {
    const [first = '', ...more] = params.getAll(name);
    return [name, more.length === 0 ? first : [first, ...more]] as const;
  });
  return Object.fromEntries(pairs);
}
