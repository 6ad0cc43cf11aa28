// The lock's part of a live run: its leases, who gets it and why, and what happens to its servers.
import { FOREVER, type Lease, type Ms } from '#lib/lock/index.ts';
import { shownTime, type TimedNote, type TimedSpan } from '#lib/story/clock/timeline.ts';
import { downSpans, type LiveMarks } from '../marks.ts';
import { hueOf, otherThan, tokenWords, type WorkersRun, type WorkersScene } from './workers-scene.ts';

export function lockMarks(scene: WorkersScene, run: WorkersRun): readonly LiveMarks[] {
  const { beliefs } = run.events;
  // A deadlock is shown as it stands, without the grant that its abort makes possible.
  const leases = run.events.leases.filter(({ from }) => run.outcome !== 'harmed' || from < shownTime(run.end));
  const lanes = scene.locks.map(({ name, server, key }, at): LiveMarks => {
    const lane = server ?? name;
    const own = leases.filter((one) => (server ?? one.server) === one.server && (key ?? one.key) === one.key);
    const isUnused = at === 0 && scene.system.backend.id === 'none';
    return {
      lanes: [{ id: lane, kind: 'lock', name: key ? `row ${name}` : name, hue: null }],
      spans: [...own.map((lease) => spanOf(scene, run, lease, lane)), ...downSpans(run.events, lane)],
      notes: isUnused ? [{ lane, at: 0, hue: null, tone: 'muted', labels: ['no lock'] }] : [],
    };
  });
  // A thin lane has no room for a token, so it stands at its worker.
  const notes = (scene.token && lanes.length > 1 ? beliefs : []).map(
    ({ who, from, fence }): TimedNote => ({
      tone: 'strong',
      lane: who,
      hue: hueOf(who),
      at: from,
      labels: [tokenWords(scene, run, fence)],
    }),
  );
  return [...lanes, { notes }, ...releaseMarks(scene, run), ...serverMarks(scene, run)];
}

function spanOf(scene: WorkersScene, run: WorkersRun, lease: Lease, lane: string): TimedSpan {
  const { who, from, until, terms, fence } = lease;
  const drains = terms.every((term) => term.until < FOREVER);
  return {
    kind: 'held',
    lane,
    hue: hueOf(who),
    from,
    to: until,
    labels: [`${who}’s lock`, who],
    token: tokenWords(scene, run, fence),
    ...(drains && { terms }),
  };
}

/** A release that meets the other worker's lock, on a lock with one lane. */
function releaseMarks({ locks }: WorkersScene, { events: { leases, failures } }: WorkersRun): readonly LiveMarks[] {
  const [lock, second] = locks;
  if (!lock || second) return [];
  return leases.flatMap(({ who: holder, from, until, ended }): LiveMarks | [] => {
    const who = otherThan(holder);
    const isDeleted = ended === 'deleted by another';
    const refusal = failures.find((one) => one.who === who && one.op === 'release' && from < one.at && one.at < until);
    const at = isDeleted ? until : refusal?.at;
    if (at === undefined) return [];
    const hue = hueOf(who);
    const label = isDeleted ? `deletes ${holder}’s lock` : 'not its own';
    return {
      arrows: [{ kind: isDeleted ? 'write' : 'refused', lane: who, to: lock.server ?? lock.name, hue, sentAt: at, at }],
      notes: [{ lane: who, hue, at, tone: isDeleted ? 'broken' : 'held', labels: [label] }],
    };
  });
}

function serverMarks(scene: WorkersScene, { events }: WorkersRun): readonly LiveMarks[] {
  const { servers, failover } = scene.system;
  const [primary = ''] = servers;
  const successor = failover[primary];
  const diesAt = [...events.failovers, ...events.crashes].find(({ who }) => who === primary)?.at ?? FOREVER;
  if (successor === undefined) return [];
  if (successor === primary) {
    const notes = [{ lane: primary, hue: null, at: diesAt, isFault: true, labels: [] }];
    return [{ notes }];
  }
  const lag = scene.delayOf({ from: primary, to: successor, name: 'copy' }) ?? 0;
  const grants = events.leases.filter(({ server }) => server === primary);
  return [
    {
      notes: [{ lane: primary, hue: null, at: 0, tone: 'muted', labels: [`the replica lags ${lag / 1000} s behind`] }],
    },
    ...grants.map((grant) => copyMarks(grant, successor, grant.from + lag)),
  ];
}

function copyMarks({ who, from, until }: Lease, lane: string, arrivesAt: Ms): LiveMarks {
  const hue = hueOf(who);
  return {
    spans: [
      { kind: 'waiting', lane, hue, from, to: Math.min(arrivesAt, until), labels: ['no copy', 'lag'] },
      { kind: 'held', lane, hue, from: arrivesAt, to: until, labels: ['copy'] },
    ],
  };
}
