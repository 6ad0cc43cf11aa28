// The messages that are on their way at the end of a run so far.
import type { Message, NodeId } from '#lib/lock/index.ts';
import { laneOfNode } from '../account/marks.ts';
import type { TimedArrow } from '../clock/timeline.ts';
import { type LockPlan, moment, never, type StoryRun } from '../run.ts';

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
