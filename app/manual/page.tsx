import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allManualPages } from '#lib/node/course/manual.ts';

export const metadata: Metadata = { title: 'Manual', description: 'How to use Fencepost, and how to run it yourself.' };

export default function ManualPage(): ReactNode {
  return (
    <article className="page">
      <PageHeader title="Manual" />
      <ul className="max-w-[42rem] border-t border-ink">
        {allManualPages().map(({ slug, title }) => (
          <li key={slug} className="border-b border-line py-3">
            <Link href={`/manual/${slug}`}>{title}</Link>
          </li>
        ))}
        <li className="border-b border-line py-3">
          <Link href="/decisions">Software design notes</Link>
        </li>
      </ul>
    </article>
  );
}
