// The matrix of one property. All are made in the build; an unknown property is not found instead of being searched.
import type { Metadata } from 'next';
import { Matrix } from '#components/demo/matrix/page.tsx';
import { questions } from '#lib/demo/matrix-cell.ts';

type Props = { params: Promise<{ property: string }> };

export const dynamic = 'force-static';
export const dynamicParams = false;

export function generateStaticParams() {
  return questions.map(({ id }) => ({ property: id }));
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { property } = await params;
  const question = questions.find(({ id }) => id === property);
  return {
    title: `The matrix: ${question?.name.toLowerCase()}`,
    description: `${question?.asks} See the result for each lock and each fault.`,
  };
}

export default async function MatrixOfProperty({ params }: Props) {
  return <Matrix property={(await params).property} />;
}
