// The gallery of the live demos. Its pictures are drawn in the build, so it loads no engine.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { GalleryEntry, LeadingEntry } from '#components/demo/gallery-entry.tsx';
import { LinkRows } from '#components/home/link-rows.tsx';
import { Forwards } from '#components/lessons/mdx/forwards.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { livePages } from '#content/live/pages.ts';
import { playgroundPath } from '#lib/demo/demo-url.ts';

const description = 'Open a demo, cause a fault, and find its fix.';

export const metadata: Metadata = { title: 'Demos', description };

const formerAnchors = Object.fromEntries(['begin', 'others', 'list', 'all'].map((id) => [id, playgroundPath]));

const besideGallery = [
  { href: playgroundPath, action: 'Playground', why: 'Try any lock with any fault' },
  { href: '/demos/puzzles', action: 'Puzzles', why: 'Break a lock, fix it, or find the bug in its code' },
  { href: '/demos/matrix', action: 'Every lock against every fault', why: 'A table of which lock survives what' },
];

export default function GalleryPage(): ReactNode {
  const [first, ...others] = livePages;
  return (
    <article className="page page-wide">
      <div className="flex flex-wrap items-center justify-between gap-x-6 *:mb-4! sm:*:mb-6!">
        <PageHeader title="Demos">
          <p className="max-sm:-mt-2 max-sm:text-base">{description}</p>
        </PageHeader>
        <HoverPrefetchLink href="/demos/47-tickets" className={`${buttonClass('primary')} min-h-12 max-sm:grow`}>
          Start with one seat, 47 tickets
        </HoverPrefetchLink>
      </div>
      <Forwards links={formerAnchors} />
      <div className="*:gap-x-10 sm:*:grid sm:*:grid-cols-3 [&_a]:border-0 max-sm:[&_li+li]:border-t [&_li]:border-line">
        <LinkRows label="Beside the demos" links={besideGallery} />
      </div>
      <ul>
        <LeadingEntry page={first!} />
        {others.map((page) => (
          <GalleryEntry key={page.id} page={page} />
        ))}
      </ul>
    </article>
  );
}
