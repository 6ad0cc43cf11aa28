import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { PhoneConfirm } from '#components/account/phone-confirm.tsx';

export const metadata: Metadata = { title: 'Continue on this device' };

export default function ContinuePage(): ReactNode {
  return (
    <article className="page">
      <PhoneConfirm />
    </article>
  );
}
