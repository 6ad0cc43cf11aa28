// Shows a run of one process as a run of its clients, so that each has its own messages, work and lane.
import { labelOf } from '../model/pending.ts';
import type { LockEvent, NodeId, Pending, Trace, TraceStep, World } from '../types/index.ts';
import { codeMemory } from './client.ts';
import type { Envelope } from './requests.ts';

export function byClient(trace: Trace, clients: readonly NodeId[]): Trace {
  const [process = ''] = clients;
  const own = ({ input, ...pending }: Pending): Pending => {
    const by = input.kind === 'message' ? (input.body as Envelope).by : undefined;
    if (by === undefined || input.kind !== 'message') return { ...pending, input };
    return pending.to === process ? { ...pending, to: by, input } : { ...pending, input: { ...input, from: by } };
  };
  const worldOf = (world: World): World => {
    const memory = codeMemory(world, process);
    const nodes = clients.map((client) => [
      client,
      { ...world.nodes[process], memory: memory && { ...memory, jobs: memory.jobs.filter(({ by }) => by === client) } },
    ]);
    return { ...world, nodes: { ...world.nodes, ...Object.fromEntries(nodes) }, pending: world.pending.map(own) };
  };
  const steps = trace.steps.map(({ move, at, world, events }, index): TraceStep => {
    const subject = move.kind === 'take' ? move : move.fault;
    const before = (trace.steps[index - 1]?.world ?? trace.start).pending;
    const found = before.find(({ id }) => 'id' in subject && id === subject.id);
    const pending = found && own(found);
    const ends = pending?.input.kind === 'message' ? { from: pending.input.from, to: pending.to } : {};
    const eventOf = (event: LockEvent): LockEvent =>
      event.kind === 'lost' || event.kind === 'delayed' ? { ...event, ...ends } : event;
    const label = move.kind === 'take' && pending ? labelOf(pending) : move.label;
    return { move: { ...move, label }, at, world: worldOf(world), events: events.map(eventOf) };
  });
  return { ...trace, start: worldOf(trace.start), steps };
}
