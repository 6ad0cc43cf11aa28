'use client';
// Any demo with any query, rendered in the browser from the address.
import { type ReactNode, useMemo } from 'react';
import { DemoArticle } from '#components/demo/demo-article.tsx';
import { scenarioById } from '#content/scenarios/index.ts';
import { useAskedPath } from './use-asked-path.ts';

export function OfflineDemo({ lessonTitles }: { lessonTitles: Readonly<Record<string, string>> }): ReactNode {
  const scenario = scenarioById(useAskedPath()?.split('/')[2] ?? '');
  // Read once, since the demo rewrites the query as it runs.
  const query = useMemo(() => scenario && Object.fromEntries(new URLSearchParams(location.search)), [scenario]);
  if (!scenario || !query) return null;
  return <DemoArticle scenario={scenario} query={query} lessonTitle={lessonTitles[scenario.lesson]} />;
}
