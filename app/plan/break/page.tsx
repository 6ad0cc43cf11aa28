// The pause in the middle of a long sitting.
import type { Metadata } from 'next';
import Link from 'next/link';
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';

export const metadata: Metadata = { title: 'Take a break', robots: { index: false } };

export default function BreakPage(): ReactNode {
  return (
    <article className="page">
      <PageHeader title="Take a break">
        <p>Put the screen down for five minutes. Stand up, and drink some water.</p>
      </PageHeader>
      <p className="font-serif text-xl">
        On your way back, say aloud what happens when a lock’s holder pauses for too long, and what stops its write.
      </p>
      <p data-silent-tonight="" className="mt-6">
        <Link href="/">Back to the start</Link>
      </p>
      <StepEnd kind="break" isMain />
      <EnterClicksMainButton />
    </article>
  );
}
