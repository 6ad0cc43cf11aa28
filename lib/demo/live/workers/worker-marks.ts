// The workers' part of a live run: when each works, waits, freezes or crashes.
import { FOREVER, type Ms, type NodeId } from '#lib/lock/index.ts';
import { grain, type TimedSpan } from '#lib/story/clock/timeline.ts';
import { actOf, worldBefore } from '../../acts.ts';
import { downSpans, type LiveMarks } from '../marks.ts';
import { isSavingAt } from './sentences.ts';
import { firstStepOf } from './statuses.ts';
import { hueOf, otherThan, type WorkersRun, type WorkersScene } from './workers-scene.ts';

export function workerMarks(scene: WorkersScene, run: WorkersRun, who: NodeId): readonly LiveMarks[] {
  const { events, trace } = run;
  const hue = hueOf(who);
  const lanes = [{ id: who, kind: 'client', name: who, hue }] as const;
  const from = trace.steps[firstStepOf(run, who)]?.at.$at;
  if (from === undefined) return [{ lanes }];
  const crash = events.crashes.find((one) => one.who === who);
  const ending = events.endings.find((one) => one.who === who);
  const to = (crash ?? ending)?.at ?? FOREVER;
  const span = (kind: TimedSpan['kind'], start: Ms, end: Ms, labels: string[] = []): TimedSpan => {
    return { kind, lane: who, hue, from: start, to: Math.min(end, to), labels };
  };
  const waits = waitsOf(scene, run, who, from, to);
  const work = [from, ...waits.map(([, end]) => end)].map((start, at) =>
    span('believed', start, waits[at]?.[0] ?? to, at === 0 && scene.labels.work ? [scene.labels.work(who)] : []),
  );
  const pauses = events.pauses.filter((one) => one.who === who);
  const isSaving = isSavingAt(scene, run, who, to);
  const deadlock = events.endings.find(({ outcome }) => outcome === 'deadlock');
  return [
    {
      lanes,
      spans: [
        ...work,
        ...waits.map(([start, end]) => span('waiting', start, end, ['waits'])),
        ...pauses.map((pause) => span('frozen', pause.from, pause.until)),
        ...downSpans(events, who),
      ],
      hands: [
        {
          lane: who,
          hue,
          at: deadlock?.at ?? (isSaving ? FOREVER : to),
          labels: deadlock ? [`waits for ${otherThan(who)}`] : [],
        },
      ],
    },
    ...checkMarks(scene, run, who),
  ];
}

/** From its request until it has the lock, without the time that its own requests are on their way. */
function waitsOf({ delayOf }: WorkersScene, { events }: WorkersRun, who: NodeId, from: Ms, to: Ms): [Ms, Ms][] {
  if (events.leases.length === 0) return [];
  const served = events.beliefs.find((one) => one.who === who)?.from ?? to;
  const slow = events.messages.filter((one) => one.from === who && one.sentAt < served && (delayOf(one) ?? 0) > grain);
  return [from, ...slow.map((one) => one.deliveredAt ?? FOREVER)]
    .map((start, at): [Ms, Ms] => [start, slow[at]?.sentAt ?? served])
    .filter(([start, end]) => end - start > grain);
}

function checkMarks({ system, code }: WorkersScene, { trace: { start, steps } }: WorkersRun, who: NodeId): LiveMarks[] {
  if (!code.some((line) => line.includes('stillMine'))) return [];
  return steps.flatMap((step, index) => {
    const act = actOf(system, worldBefore(start, steps, index), step);
    if (act?.kind !== 'check' || act.who !== who || !act.isStillHolder) return [];
    const at = step.at.$at;
    return {
      notes: [{ lane: who, hue: hueOf(who), at, labels: ['checks'] }],
    };
  });
}

export function twoBelievers({ events: { beliefs } }: WorkersRun): LiveMarks {
  const [first, second] = beliefs;
  if (!first || !second) return {};
  const to = Math.min(first.until ?? FOREVER, second.until ?? FOREVER);
  return {
    spans: [{ kind: 'both', lane: 'A', hue: null, from: second.from, to, labels: ['both think they hold it'] }],
  };
}
