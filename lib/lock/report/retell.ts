// Makes the moves of a run again, with actors that name their messages in another wording.
import { assemble } from '../run/assemble.ts';
import { traceOf } from '../run/run.ts';
import { apply } from '../run/step.ts';
import type { Instruction, Program, System, Trace, TraceStep, Wording } from '../types/index.ts';

/** The same steps, nodes and ids. It is only for display: its worlds have another hash, and offer other labels. */
export function retell(system: System, trace: Trace, wording: Wording): Trace {
  const { scenario, backend } = system;
  const clients = Object.entries(scenario.clients).map(([id, program]) => [id, withKeys(program, wording)] as const);
  const { actors } = assemble({ ...scenario, clients: Object.fromEntries(clients) }, backend, wording.name);
  const telling: System = { ...system, actors, wording };
  const steps: TraceStep[] = [];
  for (const { move, at } of trace.steps) steps.push(apply(telling, steps.at(-1)?.world ?? trace.start, move, at));
  return traceOf(telling, trace.start, steps);
}

function withKeys(program: Program, { name }: Wording): Program {
  const named = (run: Instruction): Instruction =>
    run.op === 'acquire'
      ? { ...run, key: name(run.key), ...(run.other && { other: { ...run.other, key: name(run.other.key) } }) }
      : run;
  return { ...program, lines: program.lines.map((line) => ({ ...line, run: named(line.run) })) };
}
