// The sentences under the picture of a live run. Of those at one moment, the last one stays.
import { type Belief, FOREVER, type Ms, type NodeId, type Pause } from '#lib/lock/index.ts';
import { grain, shownTime, type TimedSentence, type TimedSpan } from '#lib/story/clock/timeline.ts';
import { actOf, worldBefore } from '../../acts.ts';
import { lostReply } from '../marks.ts';
import { ledgerAt } from './ledger.ts';
import { firstStepOf } from './statuses.ts';
import {
  hueOf,
  isWriteOf,
  otherThan,
  tokenNumber,
  tokenWords,
  type WorkersRun,
  type WorkersScene,
  workers,
} from './workers-scene.ts';

/** `spans` are the bars of its picture. */
export function sentencesOf(scene: WorkersScene, run: WorkersRun, spans: readonly TimedSpan[]): TimedSentence[] {
  const cast = workers.filter((who) => who in scene.system.scenario.clients);
  return [
    ...lockSentences(scene, run),
    ...releaseSentences(scene, run),
    ...serverSentences(scene, run),
    ...cast.flatMap((who) => workerSentences(scene, run, who, spans)),
    ...messageSentences(scene, run),
    ...accessSentences(scene, run),
  ];
}

export function endingOf({ says }: WorkersScene, run: WorkersRun): string {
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

function lockSentences(scene: WorkersScene, run: WorkersRun): TimedSentence[] {
  const { beliefs, leases } = run.events;
  if (scene.locks.every(({ key }) => key === undefined))
    return beliefs.flatMap((one) => holderSentences(scene, run, one));
  // A deadlock is told as it stands, without the grant that its abort makes possible.
  const told = leases.filter(({ from }) => run.outcome !== 'harmed' || from < shownTime(run.end));
  return scene.locks.flatMap(({ name, key }) =>
    told
      .filter((one) => one.key === key)
      .map(({ who, from }) => ({ at: from, tone: hueOf(who), text: `${who} locks ${name}’s row.` })),
  );
}

function holderSentences(scene: WorkersScene, run: WorkersRun, { who, from, fence }: Belief): TimedSentence[] {
  const { leases, crashes } = run.events;
  const tone = hueOf(who);
  const own = leases.findLast((lease) => lease.who === who);
  const before = leases.findLast((lease) => lease.who !== who && lease.from < from);
  const token = tokenWords(scene, run, fence);
  const [first, renewal] = leases.find((lease) => lease.who === who)?.terms ?? [];
  const prize = token ? `the lock and ${token}` : 'the lock';
  const lasts = first && first.until < FOREVER ? ` for ${Math.round(first.lasts / 1000)} s` : ' with no time limit';
  let text = `${who} takes the lock${lasts}${token && `, and gets ${token}`}.`;
  if (before?.ended === 'expired') text = `${before.who}’s lock has expired, so ${who} gets ${prize}.`;
  else if (before?.ended === 'forgotten') text = `The replica knows of no holder, so ${who} gets ${prize} too.`;
  else if (before) text = `${before.who} unlocks, and ${who} gets ${prize}.`;
  const sentences = [{ at: from, tone, text: scene.says.lock?.(who, { isFirst: !before, token }) ?? text }];
  const isOfFailover = [...crashes, ...run.events.failovers].some(({ step }) => step === renewal?.step);
  if (renewal && !before && !isOfFailover) {
    sentences.push({ at: renewal.at, tone, text: `${who}’s heartbeat renews its lock.` });
  }
  if (own?.ended === 'expired') sentences.push({ at: own.until, tone, text: `${who}’s lock expires.` });
  return sentences;
}

function releaseSentences({ locks }: WorkersScene, { events: { leases, failures } }: WorkersRun): TimedSentence[] {
  if (locks.length !== 1) return [];
  return leases.flatMap(({ who: holder, from, until, ended }) => {
    const who = otherThan(holder);
    const refusal = failures.find((one) => one.who === who && one.op === 'release' && from < one.at && one.at < until);
    const text = `${who} tries to unlock, but the lock is ${holder}’s now, so it stays.`;
    return refusal && ended !== 'deleted by another' ? { at: refusal.at, text, tone: hueOf(who) } : [];
  });
}

function serverSentences(scene: WorkersScene, { events }: WorkersRun): TimedSentence[] {
  const { servers, failover } = scene.system;
  const [primary = ''] = servers;
  const successor = failover[primary];
  const diesAt = [...events.failovers, ...events.crashes].find(({ who }) => who === primary)?.at ?? FOREVER;
  const say = (text: string, at: Ms = diesAt): TimedSentence => ({ at, text, tone: null });
  if (successor === undefined) return [say('One server dies. The other two are still a majority.')];
  if (successor === primary) return [say(`${primary} elects a new leader. A majority has stored every grant.`)];
  const lag = scene.delayOf({ from: primary, to: successor, name: 'copy' }) ?? 0;
  const grants = events.leases.filter(({ server }) => server === primary);
  const lost = grants.find(({ from, ended }) => ended === 'forgotten' && diesAt < from + lag);
  return [
    ...grants
      .filter(({ from, until }) => from + lag <= until)
      .map(({ who, from }) => say(`Only now does the replica have a copy of ${who}’s lock.`, from + lag)),
    say(
      lost
        ? `The primary dies before the replica has a copy of ${lost.who}’s lock.`
        : 'The primary dies, and the replica takes over.',
    ),
  ];
}

export const isSavingAt = ({ delayOf }: WorkersScene, { events }: WorkersRun, who: NodeId, at: Ms): boolean =>
  events.messages.some((one) => isWriteOf(who, one) && one.sentAt <= at && at < one.sentAt + (delayOf(one) ?? 0));

const tooLate = 'but its write is already on its way';

function workerSentences(
  scene: WorkersScene,
  run: WorkersRun,
  who: NodeId,
  spans: readonly TimedSpan[],
): TimedSentence[] {
  const { events, trace } = run;
  const from = trace.steps[firstStepOf(run, who)]?.at.$at;
  if (from === undefined) return [];
  const crash = events.crashes.find((one) => one.who === who);
  const ending = events.endings.find((one) => one.who === who);
  const to = (crash ?? ending)?.at ?? FOREVER;
  const say = (at: Ms, text: string | undefined): TimedSentence[] => (text ? [{ at, text, tone: hueOf(who) }] : []);
  const waits = spans.filter((span) => span.lane === who && span.kind === 'waiting' && span.from >= grain);
  const isSaving = isSavingAt(scene, run, who, to);
  const stop = isSaving
    ? 'sends its write, and only then learns that its lock is gone'
    : 'learns that its lock is gone, and stops';
  const afterCrash = isSaving ? `, ${tooLate}` : leaseAt(run, who, to) ? ', but the lock stays taken' : '';
  return [
    ...say(from, scene.says.start?.(who)),
    ...waits.flatMap((wait) => say(wait.from, `${who} waits for ${otherThan(who)}’s lock.`)),
    ...events.pauses
      .filter((one) => one.who === who)
      .flatMap((pause) => [
        ...say(pause.from, freezeWords(scene, run, pause)),
        ...(pause.until <= to ? say(pause.until, wakeWords(run, pause)) : []),
      ]),
    ...say(to, crash && `${who} crashes${afterCrash}.`),
    ...say(to, ending?.outcome === 'lost' ? `${who} ${stop}.` : undefined),
    ...checkSentences(scene, run, who),
  ];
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

function checkSentences(
  { system, code }: WorkersScene,
  { trace: { start, steps } }: WorkersRun,
  who: NodeId,
): TimedSentence[] {
  if (!code.some((line) => line.includes('stillMine'))) return [];
  return steps.flatMap((step, index) => {
    const act = actOf(system, worldBefore(start, steps, index), step);
    if (act?.kind !== 'check' || act.who !== who || !act.isStillHolder) return [];
    return { at: step.at.$at, tone: hueOf(who), text: `${who} checks its lock, and there is time left.` };
  });
}

function messageSentences(scene: WorkersScene, { events }: WorkersRun): TimedSentence[] {
  const nodes = [scene.store.node ?? 'store', ...workers];
  const slow = events.messages.filter(
    (one) => nodes.includes(one.from) && nodes.includes(one.to) && scene.delayOf(one),
  );
  return slow.flatMap(({ from, to, sentAt, deliveredAt, lostAt, endedIn }) => {
    const tone = hueOf(from);
    if (tone === null) return lostAt ? (lostReply(to, lostAt).sentences ?? []) : [];
    const sentences: TimedSentence[] = [];
    const before = slow.find((one) => one.from === from && one.sentAt < sentAt);
    if (before) {
      const text = `After ${Math.round((sentAt - before.sentAt) / 1000)} s without a reply, ${from} sends it again.`;
      sentences.push({ at: sentAt, text, tone });
    }
    // A request that the store knows by its key never reaches the data.
    if (deliveredAt !== null && !events.accesses.some(({ step }) => step === endedIn)) {
      sentences.push({ at: deliveredAt, text: scene.says.refused?.(from) ?? '', tone });
    }
    return sentences;
  });
}

function accessSentences(scene: WorkersScene, run: WorkersRun): TimedSentence[] {
  const { says } = scene;
  return run.events.accesses
    .filter(({ who }) => workers.includes(who))
    .map(({ who, what, at, step, accepted, fence, seen }) => {
      const say = (text: string): TimedSentence => ({ at, text, tone: hueOf(who) });
      if (!accepted) {
        const own = tokenNumber(scene, run, fence);
        return say(
          says.refused?.(who) ??
            `The database has seen ${tokenWords(scene, run, seen)}, so it refuses ${who}’s ${own}.`,
        );
      }
      const ledger = ledgerAt(run, step);
      return say(
        what === 'read' ? (says.read?.(who, ledger, tokenWords(scene, run, fence)) ?? '') : says.write(who, ledger),
      );
    });
}
