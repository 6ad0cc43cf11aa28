import Link from 'next/link';
import type { ReactNode } from 'react';

export function PlanLinks({ hasEvenings }: { hasEvenings: boolean }): ReactNode {
  return (
    <p className="mt-4 flex flex-wrap gap-x-6 text-[0.9375rem] *:py-2.5">
      <Link href="/progress">How ready am I?</Link>
      {hasEvenings ? <Link href="/plan/evenings">The whole plan</Link> : <Link href="/plan">Change the plan</Link>}
    </p>
  );
}
