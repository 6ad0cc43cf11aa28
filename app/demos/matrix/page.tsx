// Lock × fault × fencing, for the property that fencing changes. Made in the build.
import type { Metadata } from 'next';
import { Matrix } from '#components/demo/matrix/page.tsx';
import { first } from '#lib/demo/matrix-cell.ts';

export const dynamic = 'force-static';

export const metadata: Metadata = {
  title: 'The matrix',
  description: 'See which faults break which locks, with and without fencing.',
};

export default function MatrixPage() {
  return <Matrix property={first} />;
}
