// The messages that are on their way at the end of a run so far.
import type { Message, NodeId } from '#lib/lock/index.ts';
import { laneOfNode } from '../account/marks.ts';
import type { TimedArrow } from '../clock/timeline.ts';
import { isClient, type LockPlan, moment, never, type StoryRun } from '../run.ts';

const isInFlight = ({ endedIn }: Message): boolean => endedIn === null;

/** One for each pair of lanes. */
export function flightsOf({ events, clients }: StoryRun, { serverLane }: LockPlan): TimedArrow[] {
  const laneOf = (node: NodeId): string => laneOfNode({ clients, serverLane }, node);
  const flights = events.messages.filter(isInFlight).map(({ from, to, sentAt, sentIn }): TimedArrow => {
    const hue = [from, to].map((node) => clients.indexOf(node)).find((at) => at >= 0) ?? null;
    return { kind: 'write', hue, lane: laneOf(from), to: laneOf(to), sentAt: moment(sentAt, sentIn), at: never };
  });
  return flights.filter(
    ({ lane, to }, at) => lane !== to && flights.findIndex((one) => one.lane === lane && one.to === to) === at,
  );
}

/** A line for each message. The same message to or from several servers is one line. */
export function flightWords(run: StoryRun): string[] {
  const flying = run.events.messages.filter(isInFlight);
  const named = (nodes: readonly NodeId[]): string => {
    const { size } = new Set(nodes);
    return size > 1 ? `${size} servers` : run.voice.name(nodes[0] ?? '');
  };
  const lines = flying.map(({ from, to, name }) => {
    const same = flying.filter(
      (one) => one.name === name && (isClient(run, to) ? one.to === to : one.from === from && !isClient(run, one.to)),
    );
    return `${named(same.map((one) => one.from))} → ${named(same.map((one) => one.to))}: ${name}`;
  });
  return [...new Set(lines)];
}
