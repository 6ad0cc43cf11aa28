// A timeline as it plays: the picture, its axis as a scrubber, and one sentence. A screen reader gets them all.
import { type ReactNode, useMemo } from 'react';
import { percent, toneColour } from '#components/story/marks.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { framesOf } from '#lib/story/clock/frame.ts';
import { type FrameSize, gutter } from '#lib/story/clock/grid.ts';
import { rowsOf } from '#lib/story/clock/rows.ts';
import { nextSentenceAt, type Timeline } from '#lib/story/clock/timeline.ts';
import { withUnits } from '#lib/units.ts';
import type { Clock } from './use-clock.ts';

type Props = {
  readonly timeline: Timeline;
  readonly clock: Clock;
  readonly size: FrameSize;
  /** A run that starts by itself must not interrupt a screen reader. */
  readonly isAnnounced: boolean;
  /** Takes the place of “Replay” at the end. */
  readonly reset?: (() => void) | undefined;
  /** Buttons that belong to the picture. */
  readonly children?: ReactNode;
};

const back = 'M1 1h2v12H1zm12 0v12L4 7z';
const icons = {
  Play: 'M2 1v12l11-6z',
  Stop: 'M2 1h4v12H2zm6 0h4v12H8z',
  Next: 'M1 1v12l9-6zm10 0h2v12h-2z',
  Reset: back,
  Replay: back,
};

export function Stage({ timeline, clock, size, isAnnounced, reset, children }: Props): ReactNode {
  const { now, tick, isPlaying, isStill, go } = clock;
  const frameAt = useMemo(() => framesOf(timeline, size), [timeline, size]);
  const glide = useMemo(
    () => (tick ? { by: ((1 - gutter) * (tick.at - now)) / timeline.length, ms: tick.after } : undefined),
    [tick, now, timeline],
  );
  const said = timeline.sentences.filter(({ at }) => at <= now);
  const { text = '', tone = null } = said.at(-1) ?? {};
  const atEnd = reset ? 'Reset' : 'Replay';
  const action = now >= timeline.end ? atEnd : isStill ? 'Next' : isPlaying ? 'Stop' : 'Play';
  const actions = {
    Play: () => go(now, true),
    Stop: () => go(clock.read(), false),
    Next: () => go(nextSentenceAt(timeline, now), false),
    Reset: reset,
    Replay: () => go(0, true),
  };
  return (
    <div className="@container relative">
      <div ref={clock.stage} className="relative">
        {children}
        <StoryPicture
          story={frameAt(now)}
          glide={glide}
          label={`Over time: ${[...timeline.lanes, ...rowsOf(timeline)].flatMap(({ name }) => name || []).join(', ')}`}
        />
        <button
          type="button"
          onClick={actions[action]}
          className="absolute -bottom-1.5 left-0 z-1 flex h-11 min-w-11 items-center justify-center gap-x-2 text-xs font-semibold text-accent @max-[52rem]:flex-col @min-[52rem]:bottom-3 @min-[52rem]:text-base print:hidden"
        >
          <svg width="14" height="14" aria-hidden="true">
            <path d={icons[action]} fill="currentColor" />
          </svg>
          {action}
        </button>
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={`${now / 1000} seconds`}
          autoComplete="off"
          max={timeline.length / 1000}
          step={0.5}
          value={Math.round(now / 500) / 2}
          onChange={({ target }) => clock.aim(1000 * target.valueAsNumber)}
          className="absolute -right-2 bottom-0 h-11 cursor-ew-resize appearance-none bg-transparent -outline-offset-4 [&::-moz-range-thumb]:opacity-0 [&::-webkit-slider-thumb]:opacity-0"
          style={{ width: `calc(${percent(1 - gutter)} + 1rem)` }}
        />
      </div>
      <p
        aria-live={isAnnounced ? 'polite' : 'off'}
        aria-atomic="true"
        data-said={typeof tone === 'string' ? tone : ''}
        className="my-1.5 flex min-h-11 items-center border-l-[3px] pl-2.5 font-serif text-base/[1.375rem] font-[620] @max-[21.5rem]:text-[0.9375rem] @max-[20rem]:min-h-17 @min-[52rem]:my-4 @min-[52rem]:text-[1.375rem]"
        style={{ borderColor: toneColour(tone) }}
      >
        {withUnits(text)}
      </p>
      <ol aria-label="The demo so far" className="sr-only">
        {said.map((one, index) => (
          <li key={index}>{`${one.at / 1000} s: ${one.text}`}</li>
        ))}
      </ol>
    </div>
  );
}
