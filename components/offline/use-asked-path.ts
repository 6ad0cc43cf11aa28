import { usePathname } from 'next/navigation';
import { useEffect, useState } from 'react';

/**
 * The address that a stored page stands in for. Null until hydration, since the page was rendered for its own address.
 */
export function useAskedPath(): string | null {
  const path = usePathname();
  const [isHydrated, setHydrated] = useState(false);
  useEffect(() => setHydrated(true), []);
  return isHydrated ? path : null;
}
