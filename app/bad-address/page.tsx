import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { NotFoundPage } from '#components/shell/not-found-page.tsx';

export const metadata: Metadata = { title: 'Malformed address', robots: { index: false } };

/** The front of the server answers a malformed address with this page. */
export default function BadAddressPage(): ReactNode {
  return (
    <NotFoundPage title="This address is malformed">The link may have been cut off when it was copied.</NotFoundPage>
  );
}
