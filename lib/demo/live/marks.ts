// The marks that any live run can have: slow messages, crashes and pauses.
import { type Chronicle, FOREVER, type Message, type Ms, type NodeId } from '#lib/lock/index.ts';
import type { TimedArrow, TimedSpan } from '#lib/story/clock/timeline.ts';
import type { LiveTelling } from './live-demo.ts';

/** A part of a telling. */
export type LiveMarks = Partial<Omit<LiveTelling, 'ending'>>;

export function merged(parts: readonly LiveMarks[]): Required<LiveMarks> {
  return {
    lanes: parts.flatMap(({ lanes = [] }) => lanes),
    spans: parts.flatMap(({ spans = [] }) => spans),
    arrows: parts.flatMap(({ arrows = [] }) => arrows),
    notes: parts.flatMap(({ notes = [] }) => notes),
    states: parts.flatMap(({ states = [] }) => states),
    hands: parts.flatMap(({ hands = [] }) => hands),
    sentences: parts.flatMap(({ sentences = [] }) => sentences),
    statuses: parts.flatMap(({ statuses = [] }) => statuses),
  };
}

/** Between the lanes that are named after its two nodes. */
export function arrowOf(message: Message, takes: Ms, kind: TimedArrow['kind'], hue: number | null): TimedArrow {
  const { from, to, sentAt, lostAt } = message;
  return { kind, hue, lane: from, to, sentAt, at: sentAt + takes, lostAt: lostAt ?? undefined };
}

export function lostReply(lane: NodeId, at: Ms): LiveMarks {
  return {
    notes: [{ lane, at, hue: null, tone: 'strong', labels: ['reply lost'] }],
    sentences: [{ at, tone: null, text: `The reply is lost, so ${lane} cannot tell whether its call worked.` }],
  };
}

export function downSpans({ crashes }: Chronicle, node: NodeId, lane: string = node): readonly TimedSpan[] {
  return crashes
    .filter(({ who }) => who === node)
    .map(({ at, restartedAt }) => ({
      kind: 'down',
      lane,
      hue: null,
      from: at,
      to: restartedAt ?? FOREVER,
      labels: ['crashed', 'down'],
    }));
}
