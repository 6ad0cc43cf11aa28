import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { OfflineHome } from '#components/offline/offline-home.tsx';
import { pathLessons } from '#lib/node/course/path.ts';

export const metadata: Metadata = { title: 'Offline', robots: { index: false } };

export default function OfflinePage(): ReactNode {
  return <OfflineHome lessons={pathLessons().map(({ slug, title }) => ({ slug, title }))} />;
}
