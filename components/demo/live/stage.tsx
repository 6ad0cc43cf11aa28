// A timeline as it plays: the picture, the transport bar and one sentence. A screen reader gets all sentences so far.
import { type ReactNode, useMemo } from 'react';
import { RunSentence } from '#components/story/run-sentence.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import type { Axis } from '#components/story/time-axis.tsx';
import { Transport } from '#components/story/transport.tsx';
import { framesOf } from '#lib/story/clock/frame.ts';
import { placeOn, ticksOn } from '#lib/story/clock/frame-labels.ts';
import type { FrameSize } from '#lib/story/clock/grid.ts';
import { rowsOf } from '#lib/story/clock/rows.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';
import { gutter } from '#lib/story/story.ts';
import { withUnits } from '#lib/units.ts';
import type { Clock } from './use-clock.ts';

type Props = {
  readonly timeline: Timeline;
  readonly clock: Clock;
  readonly size: FrameSize;
  /** Buttons that belong to the picture. */
  readonly children?: ReactNode;
};

/** In seconds. */
const step = 0.5;

function axisOf(timeline: Timeline, { width }: FrameSize): Axis {
  const { length, end, sentences } = timeline;
  return {
    origin: gutter,
    ticks: ticksOn(timeline, width),
    isToScale: true,
    end: end / 1000,
    step,
    stops: [...sentences.map(({ at }) => at / 1000), end / 1000],
    placeOf: (seconds) => placeOn(timeline, 1000 * seconds),
    positionAt: (x) => step * Math.round((Math.max(0, x - gutter) * length) / (1 - gutter) / 1000 / step),
  };
}

export function Stage({ timeline, clock, size, children }: Props): ReactNode {
  const { now, tick, isPlaying, go } = clock;
  const frameAt = useMemo(() => framesOf(timeline, size), [timeline, size]);
  const story = useMemo(() => frameAt(now), [frameAt, now]);
  const axis = useMemo(() => axisOf(timeline, size), [timeline, size]);
  const glide = useMemo(
    () => (tick ? { by: placeOn(timeline, tick.at) - placeOn(timeline, now), ms: tick.after } : undefined),
    [tick, now, timeline],
  );
  const said = timeline.sentences.filter(({ at }) => at <= now);
  const { text = '', tone = null } = said.at(-1) ?? {};
  return (
    <div ref={clock.stage} className="@container relative">
      <Transport
        {...{ axis, glide, isPlaying }}
        at={now / 1000}
        time={`${Math.floor(now / 1000)} of ${Math.floor(axis.end)} s`}
        seek={(seconds) => clock.aim(Math.round(1000 * seconds))}
        play={(seconds) => go(Math.round(1000 * seconds), true)}
        stop={() => go(clock.read(), false)}
      >
        <div className="relative">
          {children}
          <StoryPicture
            {...{ story, glide }}
            hasCursor={now < timeline.end}
            label={`Over time: ${[...timeline.lanes, ...rowsOf(timeline)].flatMap(({ name }) => name || []).join(', ')}`}
          />
        </div>
      </Transport>
      <RunSentence
        tone={tone}
        aria-live="polite"
        aria-atomic="true"
        className="mb-1 min-h-11 @max-[20rem]:min-h-17 @min-[52rem]:mt-1 @min-[52rem]:mb-3"
      >
        {withUnits(text)}
      </RunSentence>
      <ol aria-label="The demo so far" className="sr-only">
        {said.map((one, index) => (
          <li key={index}>{`${one.at / 1000} s: ${one.text}`}</li>
        ))}
      </ol>
    </div>
  );
}
