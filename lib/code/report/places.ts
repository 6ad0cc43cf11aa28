// Where in its code a client is at each step of a run.
import {
  type CodeRequest,
  codeMemory,
  type NodeId,
  type Pending,
  type Trace,
  type TraceStep,
} from '#lib/lock/index.ts';
import type { Cursor } from '../question.ts';
import type { CodeTrial } from '../search/trial.ts';

/** A command that a client sends, or its work. */
export type CodeStop = {
  readonly who: NodeId;
  readonly step: number;
  readonly name: string;
  readonly line: number | null;
};

type SentRequest = CodeRequest & { readonly who: NodeId };

const work = 'the work';

export function commandName({ calls, isTransaction }: Pick<CodeRequest, 'calls' | 'isTransaction'>): string {
  return isTransaction ? 'MULTI' : (calls[0]?.[0] ?? '');
}

/** The command in a pending message, if it is one. */
export function requestIn({ to, input }: Pending): SentRequest | null {
  return to === 'redis' && input.kind === 'message' ? { ...(input.body as CodeRequest), who: input.from } : null;
}

/** The command that a step carries out or holds up, if any. */
export function requestAt({ start, steps }: Trace, step: number): SentRequest | null {
  const { move } = steps[step] as TraceStep;
  const subject = move.kind === 'take' ? move : move.fault;
  const pending = (steps[step - 1]?.world ?? start).pending.find(({ id }) => 'id' in subject && id === subject.id);
  return pending ? requestIn(pending) : null;
}

export function stopsOf({ start, steps }: Trace): readonly CodeStop[] {
  return steps.flatMap(({ world, events }, step) => {
    const { nextId } = steps[step - 1]?.world ?? start;
    const requests = world.pending.flatMap((pending) => (pending.id >= nextId && requestIn(pending)) || []);
    const workers = events.flatMap((event) => (event.kind === 'answered' ? event.who : []));
    return [
      ...workers.map((who) => ({ who, step, name: work, line: codeMemory(world, who)?.jobs.at(-1)?.line ?? null })),
      ...requests.map((request) => ({ who: request.who, step, name: commandName(request), line: request.line })),
    ];
  });
}

/** After this step. */
export function cursorOf(trace: Trace, stops: readonly CodeStop[], step: number, who: NodeId, hue: number): Cursor {
  const { world } = trace.steps[step] ?? { world: trace.start };
  const last = stops.findLast((stop) => stop.who === who && stop.step <= step);
  const memory = codeMemory(world, who);
  if (memory === null) {
    return { ...cursorOf(trace, stops, step - 1, who, hue), state: 'crashed' };
  }
  const [job] = memory.jobs;
  const line = job ? job.line : memory.history === 0 ? null : (last?.line ?? null);
  if ((world.nodes[who]?.resumesAt.$at ?? 0) > world.now.$at) return { who, hue, line, state: 'paused' };
  const isDone =
    memory.history === 0 && (memory.callers[who]?.works ?? 0) > 0 && !world.pending.some(({ to }) => to === who);
  return { who, hue, line, state: job ? 'working' : isDone ? 'done' : 'running' };
}

/** Such as 'between GET and DEL'. A client that crashes has no next stop, so the run without faults supplies it. */
export function placeWords(
  trace: Trace,
  stops: readonly CodeStop[],
  step: number,
  who: NodeId,
  alone: CodeTrial,
): string {
  const [job] = codeMemory((trace.steps[step - 1] ?? { world: trace.start }).world, who)?.jobs ?? [];
  const before = trace.steps.slice(0, step).flatMap(({ events }) => events);
  const access = before.findLast(
    (event) => (event.kind === 'accessed' || event.kind === 'answered') && event.who === who,
  );
  if (job && access?.kind !== 'accessed') return 'at the start of its work';
  if (job && access?.kind === 'accessed' && access.what === 'read') return 'between its read and its write';
  const last = stops.findLast((stop) => stop.who === who && stop.step < step && (!job || stop.name === work));
  if (!last) return 'before its first command';
  const usual = stopsOf(alone.trace);
  const known = usual.findIndex(({ name, line }) => name === last.name && line === last.line);
  const next = stops.find((stop) => stop.who === who && stop.step > step) ?? (known < 0 ? undefined : usual[known + 1]);
  if (next?.name === last.name && last.name !== work) return `between one ${last.name} and the next`;
  return next ? `between ${last.name} and ${next.name}` : `after ${last.name}`;
}

/** For each step: the line of the command that it carries out or holds up, or at which a fault strikes a client. */
export function linesOf(trace: Trace): readonly (number | null)[] {
  const stops = stopsOf(trace);
  return trace.steps.map(({ move }, step) => {
    if (move.kind !== 'fault' || !('node' in move.fault)) return requestAt(trace, step)?.line ?? null;
    const { node } = move.fault;
    return stops.some(({ who }) => who === node) ? cursorOf(trace, stops, step, node, 0).line : null;
  });
}
