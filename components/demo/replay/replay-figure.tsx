'use client';
// Uncovers a still picture sentence by sentence. With reduced motion, it waits for “Next”.
import { type ReactNode, useEffect, useState } from 'react';
import { ArrowShape, Bars } from '#components/story/marks.tsx';
import { StepSentence } from '#components/story/step-sentence.tsx';
import { StoryCaption } from '#components/story/story-figure.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { Button } from '#components/ui/button.tsx';
import { useMedia } from '#components/ui/use-media.ts';
import type { Replay } from '#lib/demo/replay.ts';
import type { Ms } from '#lib/lock/index.ts';
import { readingMs } from '#lib/story/clock/pace.ts';
import type { Story } from '#lib/story/story.ts';

/** To look at the picture, and then to read. */
const timeFor = (words: string): Ms => 700 + readingMs(words);

type Place = { readonly at: number; readonly plays: boolean };

const start: Place = { at: 0, plays: true };
const control = 'min-w-14 justify-start! px-0! text-sm';

/** Without `playsAtOnce`, it shows the whole picture until the reader asks. */
export function ReplayFigure({ replay, playsAtOnce }: { replay: Replay; playsAtOnce?: boolean }): ReactNode {
  const { title, picture, steps } = replay;
  const [place, setPlace] = useState(playsAtOnce ? start : null);
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const last = steps.length - 1;
  const at = place?.at ?? last;
  const { words, until } = steps[at]!;
  const isPlaying = place?.plays && !isStill && at < last;
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(() => setPlace({ at: at + 1, plays: true }), timeFor(words));
    return () => clearTimeout(timer);
  }, [isPlaying, at, words]);

  const move = (by: number): void => setPlace({ at: Math.max(0, Math.min(last, at + by)), plays: false });
  const actions = {
    Play: () => setPlace({ at: at + 1, plays: true }),
    Stop: () => move(0),
    Next: () => move(1),
    Replay: () => setPlace(start),
  };
  const action = at === last ? 'Replay' : isStill ? 'Next' : isPlaying ? 'Stop' : 'Play';
  const { isBroken } = picture.ending;
  return (
    <figure className="relative max-w-[44rem] break-inside-avoid font-sans text-base leading-normal">
      {at < last && <WholeRun {...picture} />}
      <StoryPicture story={picture} until={until} />
      <figcaption className="mt-1">
        {place ? (
          <StepSentence steps={steps} at={at} isBroken={isBroken} />
        ) : (
          <StoryCaption happened={words} isBroken={isBroken} />
        )}
        <div className="mt-1 flex items-center gap-x-3 noscript:hidden print:hidden">
          <Button variant="plain" className={control} onClick={actions[action]}>
            {place ? action : 'Play it step by step'}
            {!place && <span className="sr-only">: {title}</span>}
          </Button>
          {place && (
            <>
              <Button variant="plain" className={control} aria-disabled={at === 0} onClick={() => move(-1)}>
                Back
              </Button>
              {!isStill && (
                <Button variant="plain" className={control} aria-disabled={at === last} onClick={actions.Next}>
                  Next
                </Button>
              )}
              <span className="ml-auto text-sm text-muted tabular-nums">
                {at + 1} of {steps.length}
              </span>
            </>
          )}
        </div>
      </figcaption>
    </figure>
  );
}

/** Faintly behind the picture, so that its first steps do not stand on empty lanes. */
function WholeRun({ height, bars, arrows }: Story): ReactNode {
  return (
    <svg width="100%" height={height} aria-hidden="true" className="absolute opacity-25">
      <Bars bars={bars} />
      {arrows.map((arrow, at) => (
        <ArrowShape key={at} arrow={arrow} />
      ))}
    </svg>
  );
}
