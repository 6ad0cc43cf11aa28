// The clients' part of an account: when each waits for the lock, believes that it holds it, retries or gives up.
import type { NodeId } from '#lib/lock/index.ts';
import { type Moment, moment, never } from '../run.ts';
import type { AccountRun, MarkOf, RunMark } from './marks.ts';

export function clientMarks(run: AccountRun): RunMark[] {
  const { clients, events, checks = [] } = run;
  const beliefs = events.beliefs
    .filter(({ who }) => clients.includes(who))
    .map(({ who, fence, from, fromStep, until, untilStep }): MarkOf<'believed'> => {
      const to = until === null ? never : moment(until, untilStep);
      return { kind: 'believed', lane: who, who, at: moment(from, fromStep), to, fence };
    });
  const others = [
    ...turns(run, beliefs),
    ...checks.map(({ who, at }): RunMark => ({ kind: 'check', lane: who, who, at })),
    ...events.endings.flatMap(({ who, at, step, outcome }): RunMark | [] => {
      const place = { lane: who, who, at: moment(at, step) };
      if (outcome === 'deadlock') return { ...place, kind: 'deadlock' };
      return outcome === 'done' || outcome === 'refused' ? [] : { ...place, kind: 'giving up', outcome };
    }),
  ];
  return [...twoBelievers(run, beliefs), ...beliefs, ...others.filter(({ who }) => clients.includes(who))];
}

function twoBelievers({ clients: [lane = ''] }: AccountRun, beliefs: readonly MarkOf<'believed'>[]): RunMark[] {
  return beliefs.flatMap(({ who, at, to }, index) =>
    beliefs
      .slice(0, index)
      .filter((earlier) => earlier.who !== who && at < earlier.to)
      .map((earlier): RunMark => ({ kind: 'both', lane, who, at, to: Math.min(to, earlier.to) })),
  );
}

/** Each turn at the lock: whether it is a retry, its wait, and a token that the client draws after the grant. */
function turns(run: AccountRun, beliefs: readonly MarkOf<'believed'>[]): RunMark[] {
  const marks: RunMark[] = [];
  const waiting = new Set<NodeId>();
  const failed = new Set<NodeId>();
  for (const [step, { at, events }] of run.trace.steps.entries()) {
    for (const event of events) {
      if (!('who' in event)) continue;
      const { who } = event;
      const place = { lane: who, who, at: moment(at.$at, step) };
      if (event.kind === 'asked' && event.op === 'acquire' && !waiting.has(who)) {
        waiting.add(who);
        if (failed.delete(who)) marks.push({ ...place, kind: 'retry' });
        marks.push(...waitFrom(run, who, place.at, beliefs.find((one) => one.who === who && one.at >= place.at)?.at));
      } else if (event.kind === 'answered' && event.result.ok) {
        waiting.delete(who);
        const { fence } = event.result;
        const isDrawn = run.holds.findLast((hold) => hold.who === who && hold.fromStep < step)?.fence === 0;
        if (isDrawn && fence !== 0) marks.push({ ...place, kind: 'token', fence });
      } else if (event.kind === 'finished' || event.kind === 'crashed') {
        waiting.delete(who);
        if (event.kind === 'finished' && event.outcome !== 'done') failed.add(who);
      }
    }
  }
  return marks;
}

/** Until the client has the lock or stops. A wait for another client begins only once the lock is taken. */
function waitFrom({ holds, events }: AccountRun, who: NodeId, askedAt: Moment, servedAt: Moment = never): RunMark[] {
  const stops = [...events.endings, ...events.crashes].filter((one) => one.who === who);
  const to = Math.min(servedAt, ...stops.map(({ at, step }) => moment(at, step)).filter((at) => at > askedAt));
  const during = holds.filter(({ start, end }) => start < to && askedAt < end);
  const blocker = during.find((hold) => hold.who !== who);
  const firstOfTwo =
    blocker && during.find((own) => own.who === who && own.key !== blocker.key && own.start < blocker.end);
  const key = blocker && holds.some((hold) => hold.key !== blocker.key) ? blocker.key : null;
  const isBlocked = blocker !== undefined;
  const inTheWay = isBlocked && key === null ? during[0] : blocker;
  const at = Math.max(askedAt, inTheWay?.start ?? 0, firstOfTwo?.start ?? 0);
  return at < to ? [{ kind: 'waiting', lane: who, who, at, to, key, isBlocked, givesUp: to < servedAt }] : [];
}
