// The page of one demo. The server renders it, or the browser when there is no network.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { Heading } from '#components/ui/screen.tsx';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { DemoAtFullWidth } from './demo-page.tsx';

type Props = { scenario: Scenario; query: DemoQuery; lessonTitle: string | undefined };

export function DemoArticle({ scenario, query, lessonTitle }: Props): ReactNode {
  return (
    <article className="page page-wide pt-3! sm:pt-7!">
      <header className="mb-2 sm:mb-5">
        <p className="mb-1 text-sm">
          <HoverPrefetchLink href="/demos/scripted">Scripted demos</HoverPrefetchLink>
        </p>
        <Heading isLong isOpening>
          {scenario.title}
        </Heading>
      </header>
      <DemoAtFullWidth key={scenario.id} scenario={scenario} query={query} />
      {lessonTitle && (
        <p className="mt-8">
          Related lesson: <Link href={`/lessons/${scenario.lesson}`}>{lessonTitle}</Link>
        </p>
      )}
    </article>
  );
}
