import type { Metadata } from 'next';
import { OpenLinkedFold } from '#components/lessons/mdx/open-linked-fold.tsx';
import { SourceList } from '#components/sources/cite.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { formerKeys, sourceGroups } from '#content/sources.ts';
import { allLessons } from '#lib/node/course/lessons.ts';

export const metadata: Metadata = {
  title: 'Sources',
  description: 'Papers, manuals and incident reports on distributed locks.',
};

export default function SourcesPage() {
  const citedIn = new Map<string, { href: string; title: string }[]>();
  for (const { slug, title, cites } of allLessons()) {
    for (const key of cites) citedIn.set(key, [...(citedIn.get(key) ?? []), { href: `/lessons/${slug}`, title }]);
  }
  return (
    <article className="page">
      <PageHeader title="Sources">
        {formerKeys.map((key) => (
          <span key={key} id={`source-${key}`} />
        ))}
        <p>Papers, manuals and incident reports, with the lessons that cite them.</p>
      </PageHeader>
      {sourceGroups.map(({ title, sources }) => (
        <Fold key={title} heading={<h2>{title}</h2>} note={sources.length}>
          <SourceList sources={sources} citedIn={citedIn} />
        </Fold>
      ))}
      <OpenLinkedFold />
    </article>
  );
}
