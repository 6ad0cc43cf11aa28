import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { DeadEnd } from '#components/shell/dead-end.tsx';

export const metadata: Metadata = { title: 'Malformed address', robots: { index: false } };

/** The front of the server answers a malformed address with this page. */
export default function BadAddressPage(): ReactNode {
  return <DeadEnd title="This address is malformed">The link may have been cut off when it was copied.</DeadEnd>;
}
