import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allDecisions, type Decision } from '#lib/node/course/decisions.ts';
import { renderOnce } from '#lib/node/course/mdx/render.ts';

type Props = { params: Promise<{ slug: string }> };

/** The title and the page share one reading of the files. */
const decisionAt = cache((slug: string): Decision | undefined => allDecisions().find((one) => one.slug === slug));

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  return { title: decisionAt((await params).slug)?.title };
}

export default async function DecisionPage({ params }: Props) {
  const decision = decisionAt((await params).slug);
  if (!decision) notFound();
  const Body = await renderOnce(decision.body);
  return (
    <article className="page">
      <PageHeader
        eyebrow={
          <Link href="/decisions" className="text-muted hover:text-ink">
            Design note {decision.number}
          </Link>
        }
        title={decision.title}
      />
      <div className="prose">
        <Body components={{}} />
      </div>
    </article>
  );
}
