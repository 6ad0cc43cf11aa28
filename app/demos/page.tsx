// The gallery of the live demos. Its pictures are drawn in the build, so it loads no engine.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { GalleryEntry, LeadingEntry } from '#components/demo/gallery-entry.tsx';
import { Forwards } from '#components/lessons/mdx/forwards.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { livePages } from '#content/live/pages.ts';

const description = 'Cause a fault, then find its cure.';

export const metadata: Metadata = { title: 'Demos', description };

const scripted = '/demos/scripted';
const formerAnchors = Object.fromEntries(['begin', 'others', 'list', 'all'].map((id) => [id, `${scripted}#${id}`]));

export default function GalleryPage(): ReactNode {
  const [first, ...others] = livePages;
  return (
    <article className="page max-w-[64.75rem]">
      <PageHeader title="Demos">
        <p>{description}</p>
      </PageHeader>
      <Forwards links={formerAnchors} />
      <ul>
        <LeadingEntry page={first!} />
        {others.map((page) => (
          <GalleryEntry key={page.id} page={page} />
        ))}
      </ul>
      <p className="border-t border-ink pt-2">
        <HoverPrefetchLink href={scripted} className="inline-flex min-h-11 items-center">
          Scripted runs, the matrix and the experiment
        </HoverPrefetchLink>
      </p>
    </article>
  );
}
