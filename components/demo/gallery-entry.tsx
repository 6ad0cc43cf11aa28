// A live demo in the gallery: its title, its story, its challenge and its good day, which gives no ending away. The
// whole entry leads to the demo's page.
import type { ReactNode } from 'react';
import { StoryPicture } from '#components/story/story-picture.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { liveDemoOf } from '#content/live/index.ts';
import type { LivePage } from '#content/live/pages.ts';
import { livePathOf } from '#lib/demo/live/address.ts';
import { figureOf } from '#lib/demo/live/figure.ts';
import { type FrameSize, frameSizes, leastSizeOf } from '#lib/story/clock/grid.ts';
import { lastFrameOf } from '#lib/story/clock/last-frame.ts';
import type { Timeline } from '#lib/story/clock/timeline.ts';
import { withUnits } from '#lib/units.ts';

type Props = { readonly page: LivePage };

export const endingOf = ({ sentences }: Timeline): string => withUnits(sentences.at(-1)!.text);

export function LeadingEntry({ page }: Props): ReactNode {
  const {
    controls,
    opening: { timeline },
  } = figureOf(liveDemoOf(page.id));
  return (
    <li className="relative border-t border-ink pt-5 pb-3 md:pt-8 md:pb-12">
      <Title page={page} className="text-[1.625rem]/8 md:text-[2rem]/10" />
      <p className="mt-1 font-serif text-muted md:text-xl">{page.story}</p>
      <p className="mt-1 mb-3 font-serif font-[600] md:mb-6 md:text-xl">{controls.goal}</p>
      <LastFrame timeline={timeline} size={frameSizes.narrow} className="lg:hidden" />
      <LastFrame timeline={timeline} size={frameSizes.wide} className="max-lg:hidden" />
    </li>
  );
}

export function GalleryEntry({ page }: Props): ReactNode {
  const {
    controls,
    opening: { timeline },
  } = figureOf(liveDemoOf(page.id));
  return (
    <li className="relative grid gap-x-14 gap-y-1.5 border-t border-line py-2.5 md:grid-cols-[2fr_3fr] md:py-8">
      <div className="font-serif md:text-lg">
        <Title page={page} className="text-xl md:text-2xl" />
        <p className="my-2 text-muted max-md:hidden">{page.story}</p>
        <p>{controls.goal}</p>
      </div>
      <LastFrame timeline={timeline} size={leastSizeOf(timeline)} />
    </li>
  );
}

function Title({ page: { id, title }, className }: Props & { readonly className: string }): ReactNode {
  return (
    <h2 className={`font-serif font-[620] ${className}`}>
      <HoverPrefetchLink
        href={livePathOf(id)}
        className="no-underline after:absolute after:inset-0 after:z-1 hover:underline"
      >
        {title}
      </HoverPrefetchLink>
    </h2>
  );
}

type FrameProps = { readonly timeline: Timeline; readonly size: FrameSize; readonly className?: string };

export function LastFrame({ timeline, size, className }: FrameProps): ReactNode {
  return (
    <div className={className}>
      <StoryPicture story={lastFrameOf(timeline, size)} label={endingOf(timeline)} />
    </div>
  );
}
