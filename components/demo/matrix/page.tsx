// The whole page of one property of the matrix: the table, how to read it, and what it is based on.
import Link from 'next/link';
import { PageHeader } from '#components/ui/page-header.tsx';
import { questions } from '#lib/demo/matrix-cell.ts';
import { MATRIX_FAULTS, type PropertyId } from '#lib/lock/index.ts';
import { rowsFor } from '#lib/node/course/matrix/answers.ts';
import { Bounds, Guide } from './guide.tsx';
import { MatrixTable } from './table.tsx';

export function Matrix({ property }: { property: PropertyId }) {
  const question = questions.find(({ id }) => id === property);
  return (
    <article className="page page-wide">
      <PageHeader eyebrow={<Link href="/demos">Demos</Link>} title="Every lock against every fault">
        <p>
          {question?.asks} Select a cell to see the run that breaks the lock, or the limits of the search that found no
          failure. <a href="#guide">How to read it</a>.
        </p>
      </PageHeader>
      <MatrixTable property={property} rows={rowsFor(property)} troubles={MATRIX_FAULTS} />
      <Guide />
      <Bounds />
    </article>
  );
}
