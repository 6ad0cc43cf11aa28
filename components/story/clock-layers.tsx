// What a clock adds to the picture of a story: the axis, the present moment, and what reaches beyond it. CSS moves them
// between two ticks, so a frame runs no script.
import type { CSSProperties, ReactNode } from 'react';
import type { StoryClock, StoryLabel, StoryLane } from '#lib/story/story.ts';
import { Bars, clipped, FlightShape, percent } from './marks.tsx';

type Props = {
  readonly clock: StoryClock;
  readonly glide: CSSProperties;
  readonly arrows: ReactNode;
  readonly faults: ReactNode;
};

export function ClockLayers({
  clock: { origin, now, states, ahead, flights },
  glide,
  arrows,
  faults,
}: Props): ReactNode {
  return (
    <>
      <svg
        width="100%"
        height="100%"
        aria-hidden="true"
        className={clipped}
        style={{ ...glide, clipPath: `inset(0 0 0 ${percent(now)})` }}
      >
        <Bars bars={ahead} />
      </svg>
      <div className="absolute inset-0 overflow-hidden">
        <div
          className="h-full transition-transform ease-linear"
          style={{ ...glide, transform: `translateX(${percent(now)})` }}
        >
          <div className="absolute top-[19px] w-px bg-muted" style={{ height: origin.y - 19 }} />
          <div data-knob="" className="absolute -m-2 size-4 rounded-full bg-accent" style={{ top: origin.y }} />
        </div>
      </div>
      <svg width="100%" height="100%" aria-hidden="true" className="absolute">
        <line x1={percent(origin.x)} x2="100%" y1={origin.y} y2={origin.y} stroke="var(--accent)" />
        {arrows}
        <Bars bars={states} />
        {flights.map((flight, at) => (
          <FlightShape key={at} flight={flight} />
        ))}
        {faults}
      </svg>
    </>
  );
}

const toneClasses = {
  muted: 'font-normal text-muted',
  strong: 'font-semibold',
  chip: 'rounded-[3px] bg-current px-1 py-0.5 font-semibold',
  inverse: 'bg-broken font-semibold text-paper',
  broken: 'font-semibold text-broken',
  held: 'font-semibold text-held',
} as const;

/** A label between the lanes covers the arrows behind it, but not the band of two believers. */
export const toneClass = ({ tone, y }: StoryLabel, lanes: readonly StoryLane[]): string =>
  `${tone ? toneClasses[tone] : ''} ${tone === 'broken' || lanes.some((lane) => lane.y === y) ? '' : 'bg-paper'}`;
