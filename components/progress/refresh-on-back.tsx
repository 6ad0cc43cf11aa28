'use client';
// Back shows the router's copy of a page, with the counts from before the learner's work. This asks for the page again.
import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useRef } from 'react';
import { askAgain } from '#lib/browser/me.ts';

const shown = new Set<number>();
/** The pages that were left while they were asked for again. The router may keep a copy of them that never showed. */
const leftEarly = new Set<string>();

export function RefreshOnBack({ renderedAt }: { readonly renderedAt: number }): null {
  const router = useRouter();
  const path = usePathname();
  const isOpening = useRef(true);
  useEffect(() => {
    let isMounted = true;
    const isCopy = shown.has(renderedAt) || (isOpening.current && leftEarly.has(path));
    isOpening.current = false;
    shown.add(renderedAt);
    leftEarly.delete(path);
    if (isCopy) {
      leftEarly.add(path);
      // Offline, a refresh would replace this page by the browser's error page.
      void askAgain().then((isOnline) => isOnline && isMounted && router.refresh());
    }
    return () => {
      isMounted = false;
    };
  }, [renderedAt, router, path]);
  return null;
}
