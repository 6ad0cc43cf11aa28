'use client';
// A link that prefetches its page on hover, focus or touch, and not as soon as it is visible. Otherwise the links in
// the header would prefetch the whole site from every page.
import Link from 'next/link';
import { type ComponentProps, useState } from 'react';

export function HoverPrefetchLink(props: Omit<ComponentProps<typeof Link>, 'prefetch'>) {
  const [prefetches, setPrefetches] = useState(false);
  const enable = () => setPrefetches(true);
  return (
    <Link
      {...props}
      prefetch={prefetches ? null : false}
      onPointerEnter={enable}
      onFocus={enable}
      onTouchStart={enable}
    />
  );
}
