import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import type { ReactNode } from 'react';
import { textElements } from '#components/lessons/mdx/text-elements.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allManualPages, type ManualPage } from '#lib/node/course/manual.ts';
import { render } from '#lib/node/course/mdx/mdx.ts';

type Props = { params: Promise<{ slug: string }> };

export const dynamicParams = false;

export function generateStaticParams(): { slug: string }[] {
  return allManualPages().map(({ slug }) => ({ slug }));
}

async function pageAt({ params }: Props): Promise<ManualPage> {
  const { slug } = await params;
  return allManualPages().find((page) => page.slug === slug) ?? notFound();
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  return { title: (await pageAt(props)).title };
}

export default async function ManualTopicPage(props: Props): Promise<ReactNode> {
  const { title, body } = await pageAt(props);
  const Body = await render(body);
  return (
    <article className="page">
      <PageHeader
        eyebrow={
          <Link href="/manual" className="text-muted hover:text-ink">
            Manual
          </Link>
        }
        title={title}
      />
      <div className="prose">
        <Body components={textElements} />
      </div>
    </article>
  );
}
