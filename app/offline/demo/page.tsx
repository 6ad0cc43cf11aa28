// The service worker serves this page for the playground and its prepared runs when there is no network.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { Playground } from '#components/demo/playground/playground.tsx';
import { lessonTitles } from '#lib/node/course/lessons.ts';

export const metadata: Metadata = { title: 'Demo', robots: { index: false } };

export default function OfflineDemoPage(): ReactNode {
  return <Playground lessonTitles={lessonTitles()} waitsForBrowser />;
}
