// The messages that are on their way at the end of a run so far.
import type { Message, NodeId } from '#lib/lock/index.ts';
import { type Flight, isClient, type LockPlan, moment, type StoryRun } from './run.ts';

const isInFlight = ({ endedIn }: Message): boolean => endedIn === null;

/** One for each pair of lanes. */
export function flightsOf(run: StoryRun, plan: LockPlan): Flight[] {
  const laneOf = (node: NodeId): string => (isClient(run, node) ? node : plan.serverLane(node));
  const flights = run.events.messages.filter(isInFlight).map(({ from, to, sentAt, sentIn }) => ({
    who: [from, to].find((node) => isClient(run, node)) ?? null,
    from: { lane: laneOf(from), at: moment(sentAt, sentIn) },
    to: laneOf(to),
  }));
  return flights.filter(
    ({ from, to }, at) =>
      from.lane !== to && flights.findIndex((one) => one.from.lane === from.lane && one.to === to) === at,
  );
}

/** Without the key and the unique value: 'SET lock A1 NX PX 30' becomes 'SET NX PX 30'. */
export function shortName(name: string): string {
  const bare = name.replace(/-0{5,}(?=\d)/g, '-');
  return bare.replace(/^([A-Z]{2,}) \S+ [A-Za-z]\w*\d+(\.\d+)?(?= |$)/, '$1');
}

/** A line for each message. The same message to or from several servers is one line. */
export function flightWords(run: StoryRun): string[] {
  const flying = run.events.messages.filter(isInFlight);
  const named = (nodes: readonly NodeId[]): string => {
    const { size } = new Set(nodes);
    return size > 1 ? `${size} servers` : (nodes[0] ?? '');
  };
  const lines = flying.map(({ from, to, name }) => {
    const same = flying.filter(
      (one) => one.name === name && (isClient(run, to) ? one.to === to : one.from === from && !isClient(run, one.to)),
    );
    return `${named(same.map((one) => one.from))} → ${named(same.map((one) => one.to))}: ${shortName(name)}`;
  });
  return [...new Set(lines)];
}
