import Link from 'next/link';
import type { ReactNode } from 'react';

export function BackToAccount(): ReactNode {
  return <Link href="/account">Account</Link>;
}
