// The whole page of one property of the matrix: the table, how to read it, and what it is based on.
import Link from 'next/link';
import { PageHeader } from '#components/ui/page-header.tsx';
import { MATRIX_FAULTS, type PropertyId } from '#lib/lock/index.ts';
import { rowsFor } from '#lib/node/course/matrix/answers.ts';
import { Bounds, Guide } from './guide.tsx';
import { MatrixTable } from './table.tsx';

export function Matrix({ property }: { property: PropertyId }) {
  return (
    <article className="page page-wide">
      <PageHeader eyebrow={<Link href="/demos">Demos</Link>} title="Every lock against every fault" />
      <MatrixTable property={property} rows={rowsFor(property)} troubles={MATRIX_FAULTS} />
      <div className="grid gap-x-16 gap-y-8 lg:grid-cols-2">
        <Guide />
        <Bounds />
      </div>
    </article>
  );
}
