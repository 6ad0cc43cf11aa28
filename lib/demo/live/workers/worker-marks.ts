// The workers' part of a live run: when each works, waits, freezes or crashes.
import { FOREVER, type Ms, type NodeId, type Pause, type TraceStep } from '#lib/lock/index.ts';
import { grain, type TimedSentence, type TimedSpan } from '#lib/story/clock/timeline.ts';
import { actOf, takenBy, worldBefore } from '../../acts.ts';
import { downSpans, type LiveMarks } from '../marks.ts';
import { hueOf, isWriteOf, otherThan, type WorkersRun, type WorkersScene } from './workers-scene.ts';

/** The step in which a worker runs its first visible line. Its line before that only waits for its start. */
export function firstStepOf({ trace: { start, steps } }: WorkersRun, who: NodeId): number {
  const isOwn = (step: TraceStep, index: number): boolean =>
    takenBy(step, worldBefore(start, steps, index))?.to === who;
  const waits = steps.findIndex(isOwn);
  const first = steps.findIndex((step, index) => index > waits && isOwn(step, index));
  return first < 0 ? steps.length : first;
}

const isSavingAt = ({ delayOf }: WorkersScene, { events }: WorkersRun, who: NodeId, at: Ms): boolean =>
  events.messages.some((one) => isWriteOf(who, one) && one.sentAt <= at && at < one.sentAt + (delayOf(one) ?? 0));

const tooLate = 'but its write is already on its way';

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
  const say = (at: Ms, text: string | undefined): TimedSentence[] => (text ? [{ at, text, tone: hue }] : []);
  const waits = waitsOf(scene, run, who, from, to);
  const work = [from, ...waits.map(([, end]) => end)].map((start, at) =>
    span('believed', start, waits[at]?.[0] ?? to, at === 0 && scene.labels.work ? [scene.labels.work(who)] : []),
  );
  const pauses = events.pauses.filter((one) => one.who === who);
  const isSaving = isSavingAt(scene, run, who, to);
  const deadlock = events.endings.find(({ outcome }) => outcome === 'deadlock');
  const stop = isSaving
    ? 'sends its write, and only then learns that its lock is gone'
    : 'learns that its lock is gone, and stops';
  const afterCrash = isSaving ? `, ${tooLate}` : leaseAt(run, who, to) ? ', but the lock stays taken' : '';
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
      sentences: [
        ...say(from, scene.says.start?.(who)),
        ...waits.flatMap(([start]) => (start < grain ? [] : say(start, `${who} waits for ${otherThan(who)}’s lock.`))),
        ...pauses.flatMap((pause) => [
          ...say(pause.from, freezeWords(scene, run, pause)),
          ...(pause.until <= to ? say(pause.until, wakeWords(run, pause)) : []),
        ]),
        ...say(to, crash && `${who} crashes${afterCrash}.`),
        ...say(to, ending?.outcome === 'lost' ? `${who} ${stop}.` : undefined),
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

const leaseAt = ({ events }: WorkersRun, who: NodeId, at: Ms) =>
  events.leases.find((lease) => lease.who === who && lease.from <= at && at < lease.until);

function freezeWords(scene: WorkersScene, run: WorkersRun, { who, from }: Pause): string {
  if (isSavingAt(scene, run, who, from)) return `${who} freezes, ${tooLate}.`;
  const drains = (leaseAt(run, who, from)?.terms[0]?.until ?? FOREVER) < FOREVER;
  if (!drains) return `${who} freezes.`;
  const renews = scene.system.scenario.clients[who]?.lines.some((line) => 'renew' in line.run);
  return `${who} freezes, ${renews ? 'and its heartbeat freezes with it' : 'but its lock keeps draining'}.`;
}

function wakeWords(run: WorkersRun, { who, until }: Pause): string {
  if (run.events.leases.length === 0) return `${who} wakes up and goes on.`;
  return `${who} wakes up ${leaseAt(run, who, until) ? 'while the lock is still its own' : 'without the lock, and goes on'}.`;
}

function checkMarks({ system, code }: WorkersScene, { trace: { start, steps } }: WorkersRun, who: NodeId): LiveMarks[] {
  if (!code.some((line) => line.includes('stillMine'))) return [];
  return steps.flatMap((step, index) => {
    const act = actOf(system, worldBefore(start, steps, index), step);
    if (act?.kind !== 'check' || act.who !== who || !act.isStillHolder) return [];
    const at = step.at.$at;
    return {
      notes: [{ lane: who, hue: hueOf(who), at, labels: ['checks'] }],
      sentences: [{ at, tone: hueOf(who), text: `${who} checks its lock, and there is time left.` }],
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
