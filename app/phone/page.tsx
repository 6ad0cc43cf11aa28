import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { PhoneCode } from '#components/account/phone-code.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';

export const metadata: Metadata = { title: 'Open on my phone' };

export default function PhonePage(): ReactNode {
  return (
    <article className="page page-form">
      <PageHeader title="Open on my phone" />
      <PhoneCode />
    </article>
  );
}
