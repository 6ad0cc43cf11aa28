'use client';
// Back shows the router's copy of a page, with the counts from before the learner's work. This asks for the page again.
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';
import { askAgain } from '#lib/browser/me.ts';

const shown = new Set<number>();

export function RefreshOnBack({ renderedAt }: { readonly renderedAt: number }): null {
  const router = useRouter();
  useEffect(() => {
    let isMounted = true;
    // Offline, a refresh would replace this page by the browser's error page.
    if (shown.has(renderedAt)) void askAgain().then((isOnline) => isOnline && isMounted && router.refresh());
    shown.add(renderedAt);
    return () => {
      isMounted = false;
    };
  }, [renderedAt, router]);
  return null;
}
