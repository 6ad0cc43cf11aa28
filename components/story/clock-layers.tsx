// The marks of a story with a clock. Its bars are drawn whole, and a cover hides what is still to come. Between two
// ticks the cover and the cursor only slide, which needs no script and no painting.
import type { ReactNode } from 'react';
import type { Story, StoryClock, StoryLabel, StoryLane } from '#lib/story/story.ts';
import { ArrowShape, Bars, FaultShape, FlightShape, LaneLines, percent } from './marks.tsx';
import { type Glide, Sliding } from './sliding.tsx';

/** `children` move along with the present moment. */
type Props = {
  readonly story: Story;
  readonly clock: StoryClock;
  readonly glide: Glide | undefined;
  readonly children: ReactNode;
};

export function ClockLayers({ story: { lanes, bars, arrows, faults }, clock, glide, children }: Props): ReactNode {
  const { origin, now, states, ahead, flights } = clock;
  const lines = <LaneLines lanes={lanes} from={origin.x} />;
  return (
    <div className="absolute inset-0 contain-strict">
      <Layer>
        {lines}
        <Bars bars={bars.filter(({ from }) => from <= now + (glide?.by ?? 0))} />
      </Layer>
      <Sliding from={now} glide={glide} className="overflow-hidden bg-paper [print-color-adjust:exact]">
        <Sliding from={-now} glide={glide} isBackwards>
          <Layer>
            {lines}
            <Bars bars={ahead} />
          </Layer>
        </Sliding>
      </Sliding>
      <Layer>
        <line x1={percent(origin.x)} x2="100%" y1={origin.y} y2={origin.y} stroke="var(--accent)" />
        {arrows.map((arrow, at) => (
          <ArrowShape key={at} arrow={arrow} />
        ))}
        <Bars bars={states} />
        {flights.map((flight, at) => (
          <FlightShape key={at} flight={flight} />
        ))}
        {faults.map((fault, at) => (
          <FaultShape key={at} {...fault} />
        ))}
      </Layer>
      <Sliding from={0} glide={glide}>
        <div className="absolute top-[19px] w-px bg-muted/50" style={{ left: percent(now), height: origin.y - 19 }} />
        <div className="absolute -m-2 size-4 rounded-full bg-accent" style={{ left: percent(now), top: origin.y }} />
        {children}
      </Sliding>
    </div>
  );
}

function Layer({ children }: { children: ReactNode }): ReactNode {
  return (
    <svg width="100%" height="100%" aria-hidden="true" className="absolute">
      {children}
    </svg>
  );
}

const toneClasses = {
  muted: 'font-normal text-muted',
  strong: 'font-semibold',
  chip: 'rounded-[3px] bg-current px-1 py-0.5 font-semibold',
  inverse: 'bg-broken font-semibold text-paper',
  broken: 'font-semibold text-broken [paint-order:stroke] [-webkit-text-stroke:3px_var(--paper)]',
  held: 'font-semibold text-held',
} as const;

/** A label between the lanes covers the arrows behind it, but not the band of two believers. */
export const toneClass = ({ tone, y }: StoryLabel, lanes: readonly StoryLane[]): string =>
  `${tone ? toneClasses[tone] : ''} ${tone === 'broken' || lanes.some((lane) => lane.y === y) ? '' : 'bg-paper'}`;
