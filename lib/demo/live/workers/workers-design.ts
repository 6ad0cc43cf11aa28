// Makes a live demo's design from a scene with two workers.
import { FOREVER, programState, withDelays } from '#lib/lock/index.ts';
import type { LiveDesign, LiveStatus } from '../live-demo.ts';
import { merged } from '../marks.ts';
import { lockMarks } from './lock-marks.ts';
import { ledgerAt, storeMarks } from './store-marks.ts';
import { firstStepOf, twoBelievers, workerMarks } from './worker-marks.ts';
import { isWriteOf, type WorkersRun, type WorkersScene, workers } from './workers-scene.ts';

export function workersDesign(scene: WorkersScene): LiveDesign {
  const cast = workers.filter((who) => who in scene.system.scenario.clients);
  return {
    system: withDelays(scene.system, scene.delayOf),
    code: scene.code.map(([text]) => text),
    tell: (run) => ({
      ...merged([
        twoBelievers(run),
        ...lockMarks(scene, run),
        ...cast.flatMap((who) => workerMarks(scene, run, who)),
        ...storeMarks(scene, run),
      ]),
      statuses: statusesOf(scene, run),
      ending: endingOf(scene, run),
    }),
  };
}

function statusesOf(scene: WorkersScene, run: WorkersRun): readonly LiveStatus[] {
  const { steps } = run.trace;
  const firstSteps = workers.map((who) => firstStepOf(run, who));
  const codeLines = [null, ...scene.code.flatMap(([, ...runs], at) => runs.map(() => at))];
  const statuses: LiveStatus[] = [];
  for (const [step, { at, world, events }] of steps.entries()) {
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

function endingOf({ says }: WorkersScene, run: WorkersRun): string {
  const ledger = ledgerAt(run, run.trace.steps.length);
  if (run.outcome === 'harmed') return says.harm(ledger, run);
  if (run.outcome === 'waiting') return 'A is still frozen, and has noticed nothing. Wake it.';
  if (run.strikes.length === 0) return says.calm;
  const sentAt = run.events.messages.find((message) => isWriteOf('A', message))?.sentAt ?? FOREVER;
  const latePauses = run.events.pauses.filter(({ from }) => from >= sentAt);
  return latePauses.length === run.strikes.length
    ? 'A had already sent its write. Freeze it sooner.'
    : says.noHarm(ledger, run);
}
