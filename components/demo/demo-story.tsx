// The whole story of a demo's run, with lanes or as a crowd.
import type { ReactNode } from 'react';
import { Crowd } from '#components/story/crowd-picture.tsx';
import { StoryFigure } from '#components/story/story-figure.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import type { DemoStory } from '#lib/demo/story.ts';

type Props = { readonly story: DemoStory; readonly happened: string; readonly more?: ReactNode };

export function DemoStoryFigure({ story, ...caption }: Props): ReactNode {
  return (
    <StoryFigure {...caption} isBroken={story.isBroken}>
      {story.kind === 'lanes' ? (
        <StoryPicture story={story.picture} />
      ) : (
        <div data-story="" className="mb-3">
          <Crowd picture={story.picture} cursor={story.picture.steps} label={story.title} />
        </div>
      )}
    </StoryFigure>
  );
}
