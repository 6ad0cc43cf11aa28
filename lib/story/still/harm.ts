// Makes sure that a broken run has red on it, as in a live demo: the store's state, the band of two believers, or else
// a bar on the lane of its ending.
import type { TimedSpan } from '../clock/timeline.ts';
import { never, storeLane } from '../run.ts';
import type { StillTimeline } from './still-account.ts';

export function withHarm(timeline: StillTimeline): StillTimeline {
  const { spans, notes, ending } = timeline;
  const { lane, at, isBroken, label, isOverlap, blockedAt = at } = ending;
  if (!isBroken || lane === storeLane || label === null) return timeline;
  const band = isOverlap && spans.find(({ kind }) => kind === 'both');
  const next = Math.min(
    never,
    ...[...spans.map(({ from }) => from), ...notes.map((note) => note.at)].filter((one) => one > at),
  );
  const wait = spans.find((one) => one.kind === 'waiting' && one.lane === lane && one.from <= at && at < one.to);
  // A wait that ends is red from the moment at which it became too long.
  const stretch = Math.floor(at) > blockedAt ? { from: blockedAt, to: at } : { from: at, to: wait?.to ?? next };
  const harm: TimedSpan = { ...(band || { kind: 'harmed', lane, hue: null, ...stretch }), labels: [label] };
  return { ...timeline, spans: [...spans.filter((span) => span !== band), harm], harm };
}
