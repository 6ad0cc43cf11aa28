// All puzzles, from easy to hard. Static; the browser adds the viewer's results.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { PuzzleList } from '#components/puzzles/puzzle-list.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allPuzzles } from '#content/puzzles/list.ts';
import { puzzleGroups } from '#content/puzzles/order.ts';

const description = 'Break a lock, fix it, or find the bug in its code. Some locks cannot be broken.';

export const metadata: Metadata = { title: 'Puzzles', description };

export default function PuzzlesPage(): ReactNode {
  const groups = puzzleGroups.map(({ title, ids }) => ({
    title,
    puzzles: allPuzzles.filter(({ id }) => ids.includes(id)),
  }));
  return (
    <article className="page page-wide">
      <PageHeader eyebrow={<Anchor href="/demos">Demos</Anchor>} title="Puzzles">
        <p>{description}</p>
      </PageHeader>
      <PuzzleList groups={groups} />
    </article>
  );
}
