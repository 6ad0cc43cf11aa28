// An order in three services, each with its own database. Worker A calls them in turn, and after a timeout it repeats
// the call with the same key. Shipping may refuse, a reply may be lost, and A may crash and restart.
// Left out: a second order, a compensation that is refused, and a service that forgets a key.
import type { Actor, Command, Ms, NodeId, Property, Reaction, System } from '../types/index.ts';
import { finished, mayHappen, workloadSystem } from './workload.ts';

export type OrderDesign = {
  readonly compensates: boolean;
  /** A writes each call to disk before it makes it. */
  readonly savesSteps: boolean;
  /** How long a message takes. */
  readonly delay: Ms;
  readonly timeout: Ms;
};

/** The steps, and then the compensations. `leaves` is 1 if the service has done its part after the call. */
const CALLS = [
  { name: 'reserve', to: 'stock', leaves: 1 },
  { name: 'charge', to: 'payment', leaves: 1 },
  { name: 'ship', to: 'shipping', leaves: 1 },
  { name: 'refund', to: 'payment', leaves: 0 },
  { name: 'release', to: 'stock', leaves: 0 },
] as const;
const SERVICES: readonly NodeId[] = ['stock', 'payment', 'shipping'];

type Call = (typeof CALLS)[number];
type Answer = { readonly name: string; readonly isDone: boolean };
type Progress = { readonly over: boolean; readonly line: number };

function worker({ compensates, savesSteps, timeout }: OrderDesign): Actor<Progress, Answer> {
  const end = (outcome: 'done' | 'refused' | 'lost'): Reaction<Progress> => ({
    state: { over: true, line: 0 },
    commands: [{ do: 'cancelTimer', key: 'no answer' }, finished('A', outcome)],
  });
  function call(line: number): Reaction<Progress> {
    const body = CALLS[line];
    if (!body) return end('refused');
    const commands: Command[] = [
      { do: 'save', disk: savesSteps ? line : null },
      { do: 'send', to: body.to, name: body.name, body },
      { do: 'setTimer', key: 'no answer', after: [timeout, timeout] },
    ];
    return { state: { over: false, line }, commands };
  }
  return {
    on(state, input) {
      if (input.kind === 'start' && !input.again) return call(0);
      if (input.kind === 'start' && typeof input.disk === 'number') return call(input.disk);
      if (state === null) return end('lost');
      if (input.kind === 'timer') return call(state.line);
      const isAwaited = !state.over && input.kind === 'message' && input.body.name === CALLS[state.line]?.name;
      if (!isAwaited) return { state, commands: [] };
      if (input.body.name !== 'ship') return call(state.line + 1);
      if (input.body.isDone) return end('done');
      return compensates ? call(state.line + 1) : end('refused');
    },
  };
}

/** `answers` are stored by the call's key. */
type Service = { readonly refuses: boolean; readonly answers: { readonly [key: string]: boolean } };

function service(self: NodeId): Actor<Service, Call> {
  return {
    on(state, input) {
      if (state === null) {
        return { state: { refuses: false, answers: {} }, commands: self === 'shipping' ? [mayHappen('refuse')] : [] };
      }
      if (input.kind !== 'message') return { state: { ...state, refuses: true }, commands: [] };
      const { name, leaves } = input.body;
      const isDone = state.answers[name] ?? !state.refuses;
      const commands: Command[] = [{ do: 'send', to: 'A', name: isDone ? 'OK' : 'refused', body: { name, isDone } }];
      if (name in state.answers) return { state, commands };
      commands.push({
        do: 'note',
        event: { kind: 'accessed', who: self, what: 'write', fence: 0, seen: 0, accepted: isDone, value: leaves },
      });
      return { state: { ...state, answers: { ...state.answers, [name]: isDone } }, commands };
    },
  };
}

const allOrNothing: Property<{ readonly parts: number; readonly isOver: boolean }> = {
  id: 'all-or-nothing',
  title: 'When the worker stops, all services have done their part, or none has.',
  kind: 'always',
  start: { parts: 0, isOver: false },
  observe(state, event) {
    if (event.kind === 'finished') return { ...state, isOver: true };
    if (event.kind !== 'accessed' || !event.accepted) return state;
    return { ...state, parts: state.parts + (event.value === 1 ? 1 : -1) };
  },
  holds: ({ parts, isOver }) => !isOver || parts === 0 || parts === SERVICES.length,
  violation: ({ parts }) => `The order is stranded after ${parts} of its ${SERVICES.length} steps.`,
};

export function orderSystem(design: OrderDesign): System {
  const actors = { A: worker(design), ...Object.fromEntries(SERVICES.map((id) => [id, service(id)])) };
  return workloadSystem('A', actors, allOrNothing, design.delay);
}
