// The gallery of the live demos. Its pictures are drawn in the build, so it loads no engine.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { GalleryEntry, LeadingEntry } from '#components/demo/gallery-entry.tsx';
import { Forwards } from '#components/lessons/mdx/forwards.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { livePages } from '#content/live/pages.ts';

const description = 'Cause a fault, then find its fix.';

export const metadata: Metadata = { title: 'Demos', description };

const scripted = '/demos/scripted';
const formerAnchors = Object.fromEntries(['begin', 'others', 'list', 'all'].map((id) => [id, `${scripted}#${id}`]));

const besideGallery = [
  { href: '/demos/47-tickets', title: 'One seat, 47 tickets', note: 'Why locks, in one minute' },
  { href: '/demos/puzzles', title: 'Puzzles', note: 'Break a lock, fix it, or find the bug' },
  { href: '/demos/matrix', title: 'Which lock survives what', note: 'Every lock against every fault' },
] as const;

export default function GalleryPage(): ReactNode {
  const [first, ...others] = livePages;
  return (
    <article className="page page-wide">
      <PageHeader title="Demos">
        <p>{description}</p>
      </PageHeader>
      <Forwards links={formerAnchors} />
      <nav aria-label="Other demos" className="-mt-5 mb-4 grid grid-cols-3 gap-2 sm:mb-8 sm:gap-4">
        {besideGallery.map(({ href, title, note }) => (
          <HoverPrefetchLink
            key={href}
            href={href}
            data-leads=""
            className="list-row raised-sheet group p-2.5! max-sm:justify-center max-sm:text-center max-sm:after:hidden sm:p-4!"
          >
            <span>
              <b className="font-serif font-[620] sm:text-lg text-accent group-hover:underline">{title}</b>{' '}
              <small className="text-muted max-sm:hidden! sm:text-sm!">{note}</small>
            </span>
          </HoverPrefetchLink>
        ))}
      </nav>
      <ul>
        <LeadingEntry page={first!} />
        {others.map((page) => (
          <GalleryEntry key={page.id} page={page} />
        ))}
      </ul>
      <p className="border-t border-ink pt-2">
        <HoverPrefetchLink href={scripted} className="inline-flex min-h-11 items-center">
          Scripted demos and the experiment
        </HoverPrefetchLink>
      </p>
    </article>
  );
}
