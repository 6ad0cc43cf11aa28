import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { NotFoundPage } from '#components/shell/not-found-page.tsx';

export const metadata: Metadata = { title: 'No such page' };

export default function NotFound(): ReactNode {
  return <NotFoundPage title="There is no page at this address">The link may be out of date or mistyped.</NotFoundPage>;
}
