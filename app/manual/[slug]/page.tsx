import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import type { ReactNode } from 'react';
import { type ManualPage, topicPages } from '#lib/node/course/manual.ts';
import { ManualArticle } from '../manual-article.tsx';

type Props = { params: Promise<{ slug: string }> };

export const dynamicParams = false;

export function generateStaticParams(): { slug: string }[] {
  return topicPages().map(({ slug }) => ({ slug }));
}

async function pageAt({ params }: Props): Promise<ManualPage> {
  const { slug } = await params;
  return topicPages().find((page) => page.slug === slug) ?? notFound();
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  return { title: (await pageAt(props)).title };
}

export default async function ManualTopicPage(props: Props): Promise<ReactNode> {
  const back = (
    <Link href="/manual" className="text-muted hover:text-ink">
      Manual
    </Link>
  );
  return <ManualArticle page={await pageAt(props)} eyebrow={back} />;
}
