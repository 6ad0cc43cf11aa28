// All puzzles of the campaign, in order. Static; the browser adds the viewer's results.
import type { Metadata } from 'next';
import Link from 'next/link';
import { PuzzleMark, PuzzleTally } from '#components/puzzles/puzzle-mark.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { breakPuzzles, chapters } from '#content/puzzles/index.ts';
import { parOf } from '#lib/puzzles/judgement.ts';

export const metadata: Metadata = {
  title: 'Break it',
  description:
    'You are the scheduler: choose what happens next until a guarantee breaks, or show that nothing can break it.',
};

export default function BreakPage() {
  return (
    <article className="page">
      <PageHeader eyebrow={<Link href="/demos">Demos</Link>} title="Break it">
        <p>
          In each puzzle, you decide what happens next. Break the guarantee in as few moves as you can. Some puzzles
          cannot be broken: choose “It holds”, and a search checks your claim by trying the possible schedules (orders
          of events). To repair a broken system, go to <Link href="/demos/fix">Fix it</Link>.
        </p>
      </PageHeader>
      <p className="-mt-4 mb-6 min-h-6 text-sm text-muted">
        <PuzzleTally puzzles={breakPuzzles.map(({ id }) => id)} />
      </p>
      {chapters.map(({ title, puzzles }) => (
        <section key={title} aria-label={title} className="mb-10">
          <h2 className="border-b border-ink pb-1.5 text-sm font-medium text-muted">{title}</h2>
          <ol>
            {puzzles.map((puzzle) => (
              <li key={puzzle.id} className="border-b border-line">
                <Link
                  href={`/demos/break/${puzzle.id}`}
                  prefetch={false}
                  className="group grid grid-cols-[2rem_1fr] gap-x-2 py-3.5 text-ink no-underline"
                >
                  <span className="pt-0.5 text-muted tabular-nums">{breakPuzzles.indexOf(puzzle) + 1}</span>
                  <span>
                    <span className="flex flex-wrap items-baseline justify-between gap-x-4">
                      <span className="font-serif text-xl font-[580] group-hover:underline">{puzzle.title}</span>
                      <PuzzleMark puzzle={puzzle.id} par={parOf(puzzle)} />
                    </span>
                    <span className="mt-0.5 block text-muted">{puzzle.goal}</span>
                  </span>
                </Link>
              </li>
            ))}
          </ol>
        </section>
      ))}
    </article>
  );
}
