// A sentence that the tests have checked by searching all schedules of a scenario. It cites its run like a source.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { addressOfClaim } from './claim-address.ts';

type ClaimProps = {
  readonly scenario: string;
  readonly property: string;
  readonly children?: ReactNode;
};

export function Claim({ scenario, property, children }: ClaimProps) {
  return (
    <span className="claim">
      {children}
      <Link
        href={addressOfClaim(scenario, property)}
        prefetch={false}
        className="ml-px align-super font-sans text-[0.6875rem] leading-none no-underline hover:underline"
        aria-label="Run the demo that checks this"
        title="Run the demo that checks this"
      >
        {'\u2060[run]'}
      </Link>
    </span>
  );
}
