// Runs a system: a scheduler picks moves until it picks none. The trace keeps every world, so the interface can step
// back.

import { PLAIN } from '../model/words.ts';
import type { Scheduler, System, Trace, TraceStep, Violation, World } from '../types/index.ts';
import { start } from './assemble.ts';
import { choose, scriptLine } from './schedulers.ts';
import { apply, ended, moves } from './step.ts';

export function run(system: System, scheduler: Scheduler, maxSteps: number): Trace {
  const first = start(system);
  const steps: TraceStep[] = [];
  let world = first;
  while (steps.length < maxSteps) {
    const choice = scheduler.pick(moves(system, world), world);
    if (!choice) break;
    const step = apply(system, world, choice.move, choice.at);
    steps.push(step);
    world = step.world;
  }
  return traceOf(system, first, steps);
}

/** Follows a script to its end, or to the first move that is not possible (`stuck` in the trace). */
export function replay(system: System, script: readonly string[]): Trace {
  const first = start(system);
  const steps: TraceStep[] = [];
  let world = first;
  for (const [index, line] of script.entries()) {
    const offered = moves(system, world);
    const choice = choose(offered, line);
    if (choice.kind !== 'found') {
      const labels = offered.map(({ label, window: [from, to] }) =>
        from.$at === to.$at ? `${label} @ ${from.$at}` : `${label} @ ${from.$at}–${to.$at}`,
      );
      return { ...traceOf(system, first, steps), stuck: { index, label: line, why: choice.kind, offered: labels } };
    }
    const step = apply(system, world, choice.move, choice.at);
    steps.push(step);
    world = step.world;
  }
  return traceOf(system, first, steps);
}

/** The script that replays this trace. */
export function scriptOf(trace: Trace): readonly string[] {
  return trace.steps.map(({ move, at }) => scriptLine(move, at));
}

export function labelsOf(trace: Trace): readonly string[] {
  return trace.steps.map(({ move }) => move.label);
}

/** Makes a trace from existing steps, for example when the learner continues from the middle of an older run. */
export function traceOf(system: System, first: World, steps: readonly TraceStep[]): Trace {
  const violations: Violation[] = [];
  for (const property of system.properties) {
    if (property.kind !== 'always') continue;
    const step = steps.findIndex(
      ({ world }) => !property.holds(world.observed[property.id] ?? null, world, ended(world)),
    );
    const world = steps[step]?.world;
    if (!world) continue;
    const words = property.violation(world.observed[property.id] ?? null, world, system.wording ?? PLAIN);
    violations.push({ property: property.id, step, words });
  }
  violations.sort((a, b) => a.step - b.step);
  return { start: first, steps, broken: violations.map(({ property }) => property), violations };
}
