// The store's part of an account: each read and write, the writes that had no effect, and the slow messages.
import type { Message } from '#lib/lock/index.ts';
import { moment, storeLane } from '../run.ts';
import { abortsOf } from '../store-lane.ts';
import { type AccountRun, laneOfNode, type MarkOf, type MarkPlace, type RunMark, straightTo } from './marks.ts';

export type StoreAttempt = MarkOf<'access' | 'aborted write' | 'repeat'>;

export function storeMarks(run: AccountRun): RunMark[] {
  const attempts = [...accesses(run), ...abortedWrites(run), ...repeats(run)].filter(({ who }) =>
    run.clients.includes(who),
  );
  return [...attempts, ...slowMessages(run, attempts)].sort((one, two) => one.at - two.at);
}

const sentFrom = (run: AccountRun, { from, sentAt, sentIn }: Message): MarkPlace => ({
  lane: laneOfNode(run, from),
  at: moment(sentAt, sentIn),
});

function accesses(run: AccountRun): StoreAttempt[] {
  return run.events.accesses.map((access) => {
    const { who, what, at, step, accepted } = access;
    const message =
      what === 'write' && run.events.messages.find(({ from, endedIn }) => from === who && endedIn === step);
    const places = {
      ...straightTo(storeLane, who, moment(at, step)),
      ...(message && { from: sentFrom(run, message) }),
    };
    return { ...places, kind: 'access', arrow: accepted ? what : 'refused', access };
  });
}

function abortedWrites({ events }: AccountRun): StoreAttempt[] {
  return abortsOf(events).map(({ who, at, step }) => {
    const readIn = events.accesses.findLast((one) => one.who === who && one.step <= step)?.step ?? 0;
    const isSent = events.messages.some(
      ({ from, sentIn }) => from === who && readIn < (sentIn ?? 0) && (sentIn ?? 0) < step,
    );
    return { ...straightTo(storeLane, who, moment(at, step)), kind: 'aborted write', arrow: 'refused', isSent };
  });
}

function repeats(run: AccountRun): StoreAttempt[] {
  const { messages, leases } = run.events;
  const accessIn = new Map(run.events.accesses.map(({ step, what }) => [step, what]));
  const applied = messages.filter(
    ({ to, endedIn }) => accessIn.get(endedIn ?? -1) === 'write' && !leases.some(({ server }) => server === to),
  );
  return messages.flatMap((message): StoreAttempt | [] => {
    const { from: who, to, name, deliveredAt, endedIn } = message;
    const first = applied.find((one) => one.name === name && one.to === to && (one.endedIn ?? 0) < (endedIn ?? 0));
    if (!first || deliveredAt === null || accessIn.has(endedIn ?? -1)) return [];
    const places = { lane: storeLane, at: moment(deliveredAt, endedIn), from: sentFrom(run, message) };
    return { ...places, kind: 'repeat', arrow: 'refused', who, isRetry: first.from === who };
  });
}

/** The store's replies, and the requests that have not reached it. A request that follows a lost reply is a retry. */
function slowMessages(run: AccountRun, attempts: readonly StoreAttempt[]): RunMark[] {
  const marks: RunMark[] = [];
  const unanswered = new Set<string>();
  for (const message of run.events.messages) {
    const takes = run.delayOf?.(message);
    if (!takes) continue;
    const from = sentFrom(run, message);
    const lane = laneOfNode(run, message.to);
    const who = lane === storeLane ? from.lane : lane;
    if (!run.clients.includes(who) || ![from.lane, lane].includes(storeLane)) continue;
    const way = { from, lane, who, at: from.at + takes, lostAt: message.lostAt ?? undefined };
    if (lane === who) {
      marks.push({ ...way, kind: 'reply', arrow: 'read' });
      if (message.lostAt !== null) unanswered.add(who);
      continue;
    }
    if (unanswered.delete(who)) marks.push({ ...from, kind: 'retry', who });
    if (!attempts.some((one) => one.from.at === from.at)) marks.push({ ...way, kind: 'request', arrow: 'refused' });
  }
  return marks;
}
