// A story whose pause or lease the reader drags. The server draws every stop, so dragging needs neither the engine nor
// the drawing code, and works offline.
import type { ReactNode } from 'react';
import { StoryFigure } from '#components/story/story-figure.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { playStop, type Slider } from '#lib/demo/slider.ts';
import { shortDuration } from '#lib/units.ts';
import { StopPicker } from './stop-picker.tsx';

/** Set from outside, to keep them out of the picker's script. */
const controls = [
  'font-sans text-base *:[label]:flex *:[label]:min-h-11 *:[label]:items-center *:[label]:gap-2 print:*:[label]:hidden',
  '**:[b]:w-12 **:[b]:shrink-0 **:[b]:font-semibold **:[b]:tabular-nums **:[input]:accent-accent',
  '**:[[type=checkbox]]:size-5 **:[[type=range]]:h-11 **:[[type=range]]:min-w-0 **:[[type=range]]:flex-1',
].join(' ');

export function SliderStory({ slider, more }: { slider: Slider; more: ReactNode }): ReactNode {
  const { label, lengths, opensAt, safeguard } = slider;
  const names = lengths.map((length) => shortDuration(length / 1000));
  const figuresWith = (isGuarded: boolean): ReactNode[] =>
    lengths.map((length) => {
      const { story, happened } = playStop(slider, length, isGuarded);
      if (story.kind !== 'lanes') throw new Error(`${slider.title}: a slider's story has lanes`);
      // One key for all, so that the sentence changes in place. A screen reader says it, and not the whole picture.
      return (
        <StoryFigure key="stop" happened={happened} isBroken={story.isBroken}>
          <div aria-live="off" className="mt-2">
            <StoryPicture story={story.picture} />
          </div>
        </StoryFigure>
      );
    });
  return (
    <div className={controls}>
      <StopPicker
        label={label}
        names={names}
        first={lengths.indexOf(opensAt)}
        safeguard={safeguard}
        figures={(safeguard ? [true, false] : [true]).map(figuresWith)}
      />
      {more}
    </div>
  );
}
