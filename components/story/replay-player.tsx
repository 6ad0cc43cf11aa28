'use client';
// Plays a still picture sentence by sentence: in a lesson, a puzzle or the playground.
import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Ms } from '#lib/lock/index.ts';
import { readingMs } from '#lib/story/clock/pace.ts';
import { type Replay, ticksOf, timeScaleOf, uncovered } from '#lib/story/replay.ts';
import type { Tone } from '#lib/story/story.ts';
import { withUnits } from '#lib/units.ts';
import { RunSentence } from './run-sentence.tsx';
import { StoryPicture } from './story-picture.tsx';
import type { Axis } from './time-axis.tsx';
import { Transport } from './transport.tsx';

type Props = {
  readonly replay: Replay;
  /** The index of a step. */
  readonly at: number;
  readonly label?: string;
  readonly isAlone?: boolean;
  /** Takes the place of the step's own sentence. */
  readonly said?: { readonly words: ReactNode; readonly tone: Tone } | undefined;
  seek(to: number): void;
};

/** To look at the picture, and then to read. */
const timeFor = (words: string): Ms => 700 + readingMs(words);

function axisOf(replay: Replay): Axis {
  const { picture, steps } = replay;
  const end = steps.length - 1;
  const isStop = (at: number): boolean =>
    at === end || (steps[at]?.words !== steps[at - 1]?.words && steps[at]?.words !== steps[end]?.words);
  const stops = [...steps.keys()].filter(isStop);
  const placeOf = (at: number): number => steps[at]?.until ?? 1;
  const positionAt = (x: number): number =>
    stops.reduce((best, stop) => (Math.abs(placeOf(stop) - x) < Math.abs(placeOf(best) - x) ? stop : best));
  return { origin: picture.origin, ticks: ticksOf(replay), isToScale: false, end, step: 1, stops, placeOf, positionAt };
}

export function ReplayPlayer({ replay, at, label, isAlone, said, seek }: Props): ReactNode {
  const { picture, steps } = replay;
  const axis = useMemo(() => axisOf(replay), [replay]);
  const step = steps[at]!;
  const last = steps.at(-1)!;
  // Whatever else moves the run also stops it.
  const [playsAt, setPlaysAt] = useState<number | null>(null);
  if (playsAt !== null && (playsAt !== at || at === axis.end)) setPlaysAt(null);
  function play(from: number): void {
    setPlaysAt(from);
    seek(from);
  }
  const goOn = useEffectEvent(() => play(axis.stops.find((stop) => stop > at) ?? axis.end));
  useEffect(() => {
    if (playsAt === null) return;
    const timer = setTimeout(goOn, timeFor(step.words));
    return () => clearTimeout(timer);
  }, [playsAt, step.words]);

  const { unit, count } = timeScaleOf(last.seconds);
  const { words, tone } = said ?? { words: <InlineCode text={withUnits(step.words)} />, tone: step.tone };
  return (
    <div className="@container">
      <Transport
        {...{ axis, at, isAlone, play, seek }}
        time={`${count(step.seconds)} of ${count(last.seconds)} ${unit}`}
        glide={undefined}
        isPlaying={playsAt !== null}
        stop={() => setPlaysAt(null)}
      >
        <StoryPicture story={uncovered(picture, step.until)} label={label} hasCursor={step.until < 1} />
      </Transport>
      <div className="mt-1 grid min-h-11 *:col-start-1 *:row-start-1">
        {/* The ending is the longest sentence, so nothing below moves while the run plays. */}
        {at < axis.end && (
          <RunSentence tone={null} data-said={undefined} className="invisible">
            {last.words}
          </RunSentence>
        )}
        <RunSentence role="status" tone={tone}>
          {words}
        </RunSentence>
      </div>
    </div>
  );
}
