import Link from 'next/link';
import type { ReactNode } from 'react';

export function BackToAccount(): ReactNode {
  return (
    <Link href="/account" className="text-muted hover:text-ink">
      Account
    </Link>
  );
}
