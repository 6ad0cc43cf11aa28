// What a live run says about its lock: who gets it and why, and what happens to its servers.
import { type Belief, FOREVER, type Lease, type Ms } from '#lib/lock/index.ts';
import { grain, shownTime, type TimedSentence } from '#lib/story/clock/timeline.ts';
import { termsOf } from '#lib/story/terms.ts';
import { hueOf, otherThan, tokenWords, type WorkersRun, type WorkersScene } from './workers-scene.ts';

export const lockSentences = (scene: WorkersScene, run: WorkersRun): TimedSentence[] => [
  ...grantSentences(scene, run),
  ...releaseSentences(scene, run),
  ...serverSentences(scene, run),
];

/** What a holder can lose. The first chapters use Redis before they teach the word “lease”. */
export function holdOf({ system: { scenario } }: WorkersScene): string {
  const { hold, afterDeath } = termsOf(scenario);
  return hold === 'lease' && afterDeath !== 'election' ? 'lock' : (hold ?? 'lock');
}

function grantSentences(scene: WorkersScene, run: WorkersRun): TimedSentence[] {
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

/** Why the lock is free after this lease, up to the words that name the next holder. */
function handoverOf(scene: WorkersScene, { events }: WorkersRun, { who, ended, until }: Lease, grantedAt: Ms): string {
  const hold = holdOf(scene);
  const hasCrashed = events.crashes.some((one) => one.who === who && one.at <= until);
  if (hold === 'transaction') {
    if (hasCrashed) return `${who}’s connection has closed, so`;
    return ended === 'released' ? `${who} commits, and` : `The idle timeout rolls ${who} back, so`;
  }
  if (ended === 'forgotten') return 'The replica knows of no holder, so';
  // The primary took the unlock with it.
  if (events.failovers.some((one) => one.to !== one.who && until <= one.at && one.at < grantedAt))
    return `The replica’s copy of ${who}’s lock has expired, so`;
  return ended === 'expired' ? `${who}’s ${hold} has expired, so` : `${who} unlocks, and`;
}

function holderSentences(scene: WorkersScene, run: WorkersRun, belief: Belief): TimedSentence[] {
  const { who, from, fence } = belief;
  const { beliefs, crashes, failovers, clocks } = run.events;
  const say = (at: Ms, text: string): TimedSentence => ({ at, text, tone: hueOf(who) });
  const hold = holdOf(scene);
  // A failed attempt at a majority holds some servers for an instant. Of the others, the one that lasts longest counts.
  const leases = run.events.leases
    .filter((one) => one.of === 1 || one.until - one.from >= grain)
    .toSorted((one, two) => one.until - two.until);
  const own = leases.filter((one) => one.who === who && one.fence === fence);
  const granted = own.findLast((one) => one.from <= from);
  const before = leases.findLast((one) => one.who !== who && one.from < from);
  const token = tokenWords(scene, run, fence);
  const first = granted?.terms[0];
  const renewal = granted?.terms.find(({ at }) => at > from);
  const prize = token ? `the lock and ${token}` : 'the lock';
  const seconds = first && first.until < FOREVER ? Math.round(first.lasts / 1000) : null;
  let lasts = seconds ? `for ${seconds} s` : 'with no time limit';
  if (hold !== 'lock') lasts = `for as long as its ${hold} lasts`;
  let text = `${who} takes the lock ${lasts}${token && `, and gets ${token}`}.`;
  if (beliefs.find((one) => one.who === who) !== belief) text = `${who} starts again, and gets ${prize}.`;
  else if (before)
    text = `${handoverOf(scene, run, before, from)} ${who} gets ${prize}${before.ended === 'forgotten' ? ' too' : ''}.`;
  const sentences = [say(from, scene.says.lock?.(who, { isFirst: !before, token }, run) ?? text)];
  const isOfFault = [...crashes, ...failovers, ...clocks].some(({ step }) => step === renewal?.step);
  if (hold === 'transaction') return sentences;
  if (renewal && !before && !isOfFault) sentences.push(say(renewal.at, `${who}’s heartbeat renews its ${hold}.`));
  const last = granted?.ended === 'forgotten' ? own.at(-1) : granted;
  const isTakenOver = beliefs.some((one) => last && shownTime(one.from) === shownTime(last.until));
  if (last?.ended === 'expired' && from < last.until && !isTakenOver)
    sentences.push(say(last.until, `${who}’s ${hold} expires.`));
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
  const successor = failover[primary] ?? primary;
  const { service, afterDeath } = termsOf(scene.system.scenario);
  const diesAt = [...events.failovers, ...events.crashes].find(({ who }) => who === primary)?.at ?? FOREVER;
  const say = (text: string, at: Ms = diesAt): TimedSentence => ({ at, text, tone: null });
  if (afterDeath === 'majority') return [say(`One server dies. The other ${servers.length - 1} are still a majority.`)];
  if (afterDeath === 'election') return [say(`${service} elects a new leader. A majority has stored every grant.`)];
  if (afterDeath !== 'replica') return [say('The database dies, and every open transaction ends with it.')];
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
