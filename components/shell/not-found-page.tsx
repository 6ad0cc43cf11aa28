// A page for an address that leads nowhere, with ways to go on.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { PageHeader } from '#components/ui/page-header.tsx';

export function NotFoundPage({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <article className="page">
      <PageHeader title={title}>
        <p>{children}</p>
      </PageHeader>
      <p>
        Go to <Link href="/lessons">the lessons</Link>, <Link href="/demos">the demos</Link> or{' '}
        <Link href="/">the home page</Link>.
      </p>
    </article>
  );
}
