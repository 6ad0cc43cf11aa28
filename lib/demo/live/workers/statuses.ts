// The stake of a live run, and the line of code at which each worker stands.
import { type NodeId, programState, type TraceStep } from '#lib/lock/index.ts';
import { takenBy, worldBefore } from '../../acts.ts';
import type { LiveStatus } from '../live-demo.ts';
import { ledgerAt } from './ledger.ts';
import { type WorkersRun, type WorkersScene, workers } from './workers-scene.ts';

/** The step in which a worker runs its first visible line. Its line before that only waits for its start. */
export function firstStepOf({ trace: { start, steps } }: WorkersRun, who: NodeId): number {
  const isOwn = (step: TraceStep, index: number): boolean =>
    takenBy(step, worldBefore(start, steps, index))?.to === who;
  const waits = steps.findIndex(isOwn);
  const first = steps.findIndex((step, index) => index > waits && isOwn(step, index));
  return first < 0 ? steps.length : first;
}

export function statusesOf(scene: WorkersScene, run: WorkersRun): readonly LiveStatus[] {
  const { steps } = run.trace;
  const firstSteps = workers.map((who) => firstStepOf(run, who));
  const codeLines = [null, ...scene.code.flatMap(([, ...runs], at) => runs.map(() => at))];
  const statuses: LiveStatus[] = [];
  for (const [step, { at, world, events }] of steps.entries()) {
    const before = steps[step - 1]?.world;
    const hasMoved = workers.some((who) => world.nodes[who] !== before?.nodes[who]);
    if (!hasMoved && events.length === 0 && step < steps.length - 1) continue;
    const lines = workers.map((who, index) =>
      step < firstSteps[index]! ? null : (codeLines[programState(world, who).line ?? 0] ?? null),
    );
    const last = statuses.at(-1);
    const hasNews =
      step === steps.length - 1 || events.some(({ kind }) => ['accessed', 'crashed', 'finished'].includes(kind));
    if (!last || hasNews) statuses.push({ at: at.$at, lines, stake: scene.stake(ledgerAt(run, step)) });
    else if (lines.some((line, index) => line !== last.lines[index])) statuses.push({ ...last, at: at.$at, lines });
  }
  return statuses;
}
