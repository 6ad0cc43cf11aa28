// A link to the place that a page belongs to.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { placeOf, places } from './places.ts';

export function PlaceLinks({ here, className = 'mt-12' }: { here: string; className?: string }): ReactNode {
  const place = places.find(({ href }) => href === placeOf(here) && href !== here);
  return (
    place && (
      <Link href={place.href} data-leads-away="" className={`block py-3 text-sm ${className}`}>
        {place.name}
      </Link>
    )
  );
}
