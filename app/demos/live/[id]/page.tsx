// A live demo on its own page, where “Share” leads. The browser reads the run from the address.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import type { ReactNode } from 'react';
import { LiveFigure } from '#components/demo/live/live-figure.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { liveDemoOf } from '#content/live/index.ts';
import { type LivePage, livePages } from '#content/live/pages.ts';
import { figureOf } from '#lib/demo/live/figure.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathPlaceOf } from '#lib/node/course/path.ts';

type Props = { params: Promise<{ id: string }> };

export const dynamicParams = false;

export function generateStaticParams(): { id: string }[] {
  return livePages.map(({ id }) => ({ id }));
}

const pageOf = ({ id }: { id: string }): LivePage => livePages.find((page) => page.id === id) ?? notFound();

/** There is no `og:url`, since a preview would then lead to the page without its run. */
export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { title, story: description } = pageOf(await params);
  return {
    title,
    description,
    openGraph: { title, description, siteName: 'Fencepost', type: 'website' },
    twitter: { title, description, card: 'summary' },
  };
}

export default async function LiveDemoPage({ params }: Props): Promise<ReactNode> {
  const { id, title, story, chapter } = pageOf(await params);
  const lesson = lessonBySlug(chapter)!;
  return (
    <article
      data-early-press=""
      data-fills-screen=""
      className="page pt-3 *:max-w-xl min-[70rem]:max-w-[72rem] min-[70rem]:pt-4 min-[70rem]:*:max-w-none"
    >
      {/* Next would add the host of the build. The front adds the real one. */}
      <meta property="og:image" content="/icons/512.png" />
      <header className="mb-2 flex flex-wrap items-baseline gap-x-5 font-serif min-[70rem]:mb-3">
        <h1 className="page-title max-sm:leading-7">{title}</h1>
        <p className="mt-1 text-base/[1.375rem] text-muted min-[70rem]:text-[1.0625rem]">{story}</p>
      </header>
      <div id="demo">
        <LiveFigure {...figureOf(liveDemoOf(id))} tried={null} />
      </div>
      <nav
        aria-label="Next"
        className="mt-10 flex flex-wrap items-start justify-between gap-x-10 gap-y-3 border-t border-line pt-4"
      >
        <HoverPrefetchLink href={`/lessons/${chapter}`} className="group block no-underline">
          <span className="font-serif text-xl font-[620] underline underline-offset-4 group-hover:decoration-2">
            {`Read chapter ${pathPlaceOf(chapter).number}: ${lesson.title}`}
          </span>
          <span className="mt-1 block text-muted">{lesson.promise}</span>
        </HoverPrefetchLink>
        <HoverPrefetchLink href="/demos" className="flex min-h-11 items-center">
          All demos
        </HoverPrefetchLink>
      </nav>
    </article>
  );
}
