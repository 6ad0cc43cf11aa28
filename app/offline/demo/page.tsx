// The service worker serves this page for /demos/ID when there is no network.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { OfflineDemo } from '#components/offline/offline-demo.tsx';
import { lessonTitles } from '#lib/node/course/lessons.ts';

export const metadata: Metadata = { title: 'Demo', robots: { index: false } };

export default function OfflineDemoPage(): ReactNode {
  return <OfflineDemo lessonTitles={lessonTitles()} />;
}
