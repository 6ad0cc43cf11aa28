// The whole story of a demo's run.
import type { ReactNode } from 'react';
import { StoryFigure } from '#components/story/story-figure.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { SoldTickets } from '#components/story/tickets.tsx';
import type { DemoStory } from '#lib/demo/story.ts';

type Props = { readonly story: DemoStory; readonly happened: string };

export function DemoStoryFigure({ story, ...caption }: Props): ReactNode {
  return (
    <StoryFigure {...caption} isBroken={story.isBroken}>
      {story.tickets && <SoldTickets {...story.tickets} />}
      <StoryPicture story={story.picture} />
    </StoryFigure>
  );
}
