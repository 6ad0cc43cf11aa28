// Any experiment: the address contains the lock, its clients and the faults. The matrix and the puzzles link here. An
// experiment from the matrix shows the result there and a link back to its row.
import type { Metadata } from 'next';
import { ExperimentAtFullWidth } from '#components/demo/demo-page.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { Heading } from '#components/ui/screen.tsx';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { cellOf } from '#lib/node/course/matrix/found.ts';

type Props = { searchParams: Promise<DemoQuery> };

export async function generateMetadata({ searchParams }: Props): Promise<Metadata> {
  const cell = cellOf(await searchParams);
  if (cell) return { title: `${cell.title}: ${cell.under}`, description: cell.asks };
  return {
    title: 'Your own experiment',
    description: 'Choose a lock, a lease and some faults, then search for a run that breaks the lock.',
  };
}

export default async function ExperimentPage({ searchParams }: Props) {
  const query = await searchParams;
  const cell = cellOf(query);
  return (
    <article className={`page page-wide ${cell ? '' : 'pt-3! sm:pt-7!'}`}>
      {cell ? (
        <PageHeader
          eyebrow={
            <>
              <HoverPrefetchLink href="/demos/scripted">Scripted demos</HoverPrefetchLink>
              <span aria-hidden="true"> / </span>
              {/* A page load makes the row the `:target`, which unfolds the matrix on a phone. */}
              <a href={cell.address}>Back to this row of the matrix</a>
            </>
          }
          title={
            <>
              {cell.title}
              <span className="sr-only">: </span>
              <span className="mt-1.5 block font-sans first-letter:uppercase text-[0.6em] font-medium tracking-normal">
                {cell.under}
              </span>
            </>
          }
        >
          <p>{cell.asks}</p>
        </PageHeader>
      ) : (
        <header className="mb-2 sm:mb-5">
          <p className="mb-1 text-sm">
            <HoverPrefetchLink href="/demos/scripted">Scripted demos</HoverPrefetchLink>
          </p>
          <Heading isLong isOpening>
            Your own experiment
          </Heading>
          <p className="mt-1 text-muted">
            Each client adds one to a shared number. <a href="#settings">Choose a lock and its faults</a>, then break
            it.
          </p>
        </header>
      )}
      <ExperimentAtFullWidth
        query={query}
        answer={cell ? { property: cell.property, verdict: cell.verdict } : undefined}
      />
    </article>
  );
}
