// The end of a chapter's demo, with the way to play it.
import type { ReactNode } from 'react';
import { endingOf, LastFrame } from '#components/demo/gallery-entry.tsx';
import { pictureOf } from '#components/demo/picture-run.ts';
import { RunSentence } from '#components/story/run-sentence.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { livePages } from '#content/live/pages.ts';
import { livePathOf } from '#lib/demo/live/address.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';

export function ChapterPicture({ slug }: { readonly slug: string }): ReactNode {
  const { id, title, story } = livePages.find(({ chapter }) => chapter === slug)!;
  const timeline = pictureOf(id);
  return (
    <section aria-labelledby="picture">
      <div className="home-picture-words flex items-baseline justify-between gap-x-4">
        <h2 id="picture" className="font-serif text-xl font-[620] sm:text-2xl">
          {title}
        </h2>
        <Anchor href={livePathOf(id)} className="-my-3 shrink-0 py-3 text-sm no-underline hover:underline">
          Break it yourself
        </Anchor>
      </div>
      <p className="home-picture-words mt-1 text-[0.9375rem] text-muted">{story}</p>
      <LastFrame timeline={timeline} size={frameSizes.narrow} className="sm:mt-1" />
      <RunSentence aria-hidden="true" tone={timeline.sentences.at(-1)!.tone} className="home-picture-words mt-2">
        {endingOf(timeline)}
      </RunSentence>
    </section>
  );
}
