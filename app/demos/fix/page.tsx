// All systems to repair. Static; the browser adds the viewer's results.
import type { Metadata } from 'next';
import Link from 'next/link';
import { PuzzleMark, PuzzleTally } from '#components/puzzles/puzzle-mark.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { repairPuzzles } from '#content/puzzles/index.ts';
import { bestRepair } from '#lib/puzzles/repair-judgement.ts';

export const metadata: Metadata = {
  title: 'Fix it',
  description: 'Find the cheapest settings that make a broken lock safe.',
};

export default function FixPage() {
  return (
    <article className="page">
      <PageHeader eyebrow={<Link href="/demos">Demos</Link>} title="Fix it">
        <p>
          Each system starts out broken. Change its settings until no schedule (no order of events) breaks it. Keep the
          cost in messages and waiting time low. Not every setting helps. To break these systems first, go to{' '}
          <Link href="/demos/break">Break it</Link>.
        </p>
      </PageHeader>
      <p className="-mt-4 mb-6 min-h-6 text-sm text-muted">
        <PuzzleTally puzzles={repairPuzzles.map(({ id }) => id)} />
      </p>
      <ol className="border-t border-ink">
        {repairPuzzles.map((puzzle, at) => (
          <li key={puzzle.id} className="border-b border-line">
            <Link
              href={`/demos/fix/${puzzle.id}`}
              prefetch={false}
              className="group grid grid-cols-[2rem_1fr] gap-x-2 py-3.5 text-ink no-underline"
            >
              <span className="pt-0.5 text-muted tabular-nums">{at + 1}</span>
              <span>
                <span className="flex flex-wrap items-baseline justify-between gap-x-4">
                  <span className="font-serif text-xl font-[580] group-hover:underline">{puzzle.title}</span>
                  <PuzzleMark puzzle={puzzle.id} par={bestRepair(puzzle)?.cost.total ?? null} repair />
                </span>
                <span className="mt-0.5 block text-muted">{puzzle.story}</span>
              </span>
            </Link>
          </li>
        ))}
      </ol>
    </article>
  );
}
