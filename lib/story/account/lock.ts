// The lock's part of an account: who holds it, how a hold ends, and the requests that meet another's hold.
import type { Chronicle, Lease, NodeId } from '#lib/lock/index.ts';
import { type Moment, moment, never } from '../run.ts';
import { type AccountRun, type Hold, type RunMark, straightTo } from './marks.ts';

export function holdOn(lane: string, lease: Lease): Hold {
  const end = lease.ended === null ? never : moment(lease.until, lease.untilStep);
  return { ...lease, lane, start: moment(lease.from, lease.fromStep), end };
}

/** A client that gets no majority gives its keys back. */
export function isFailedTry({ beliefs }: Chronicle, { of, ended, who, fromStep, untilStep }: Lease): boolean {
  const isUsed = beliefs.some(
    (one) => one.who === who && fromStep < (one.untilStep ?? never) && one.fromStep < (untilStep ?? 0),
  );
  return of > 1 && ended === 'released' && !isUsed;
}

export function lockMarks(run: AccountRun): RunMark[] {
  return [
    ...run.holds.map(
      (hold): RunMark => ({ kind: 'held', lane: hold.lane, who: hold.who, at: hold.start, to: hold.end, hold }),
    ),
    ...copies(run),
    ...expiries(run),
    ...foreignReleases(run),
    ...refusals(run),
  ];
}

function copies({ holds, failover, delayOf, serverLane }: AccountRun): RunMark[] {
  return holds.flatMap(({ who, server, start, end }): RunMark[] => {
    const replica = failover?.[server];
    if (replica === undefined || replica === server) return [];
    const lane = serverLane(replica);
    const arrivesAt = start + (delayOf?.({ from: server, to: replica, name: 'copy' }) ?? 0);
    const lag: RunMark = { kind: 'no copy', lane, who, at: start, to: Math.min(arrivesAt, end) };
    return arrivesAt < end ? [lag, { kind: 'copy', lane, who, at: arrivesAt, to: end }] : [lag];
  });
}

/** A lease that a clock jump ends at once has the jump's mark instead. */
function expiries({ holds, events: { clocks } }: AccountRun): RunMark[] {
  return holds
    .filter(({ ended, untilStep }) => ended === 'expired' && !clocks.some(({ step }) => step === untilStep))
    .map((hold) => {
      const isEarly = clocks.some(
        ({ who, at, by, rate }) =>
          who === hold.server &&
          at < hold.until &&
          (rate ? rate[0] > rate[1] : (by ?? 0) > 0 && hold.until < (hold.terms[0]?.until ?? 0)),
      );
      return { kind: 'expiry', lane: hold.lane, who: hold.who, at: hold.end, hold, isEarly };
    });
}

function foreignReleases({ holds, events }: AccountRun): RunMark[] {
  return holds.flatMap((hold): RunMark | [] => {
    const who =
      hold.ended === 'deleted by another' && events.messages.find((one) => one.endedIn === hold.untilStep)?.from;
    if (!who) return [];
    const isAgain = holds.some((one) => one.who === who && one.ended === 'released');
    return { ...straightTo(hold.lane, who, hold.end), kind: 'release', arrow: 'write', hold, isAgain };
  });
}

/** When the last request of a client before this step arrived. */
function arrivalBefore({ messages }: Chronicle, who: NodeId, step: number): Moment {
  const request = messages.findLast((one) => one.from === who && one.deliveredAt !== null && (one.endedIn ?? 0) < step);
  return moment(request?.deliveredAt ?? 0, request?.endedIn ?? null);
}

/** Of the requests for the lock, only a client's first one that each holder keeps out. */
function refusals({ events, holds, clients }: AccountRun): RunMark[] {
  const keptOut = new Set<string>();
  return events.failures.flatMap(({ who, op, why, step }): RunMark | [] => {
    if (!clients.includes(who)) return [];
    const at = arrivalBefore(events, who, step);
    const hold = holds.findLast((one) => one.who !== who && one.start < at && at < one.end);
    if (!hold) return [];
    const refused = { ...straightTo(hold.lane, who, at), arrow: 'refused' } as const;
    if (op === 'release' && why === 'lost') return { ...refused, kind: 'release', hold, isAgain: false };
    if (op !== 'acquire' || why !== 'held' || keptOut.has(`${who} ${hold.start}`)) return [];
    keptOut.add(`${who} ${hold.start}`);
    return { ...refused, kind: 'turned away' };
  });
}
