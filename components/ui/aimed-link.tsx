'use client';
// A link that prefetches its page on hover, focus or touch, and not as soon as it is visible. Otherwise the links in
// the header would prefetch the whole site from every page.
import Link from 'next/link';
import { type ComponentProps, useState } from 'react';

export function AimedLink(props: Omit<ComponentProps<typeof Link>, 'prefetch'>) {
  const [aimed, setAimed] = useState(false);
  const aim = () => setAimed(true);
  return <Link {...props} prefetch={aimed ? null : false} onPointerEnter={aim} onFocus={aim} onTouchStart={aim} />;
}
