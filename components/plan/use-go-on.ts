'use client';
// Opens the next page of an evening. Offline and without a service worker it stays, since the browser would show its
// error page.
import { useRouter } from 'next/navigation';
import { useEffect, useState, useTransition } from 'react';
import { worksOffline } from '#lib/browser/offline/register.ts';

export const offlineWords = 'No network. Your place is saved.';

export function useGoOn() {
  const router = useRouter();
  const [busy, setBusy] = useState(false);
  const [isOpening, open] = useTransition();
  const [isOffline, setOffline] = useState(false);
  useEffect(() => {
    const online = () => setOffline(false);
    window.addEventListener('online', online);
    return () => window.removeEventListener('online', online);
  }, []);

  /** `next` returns an address, or null for the home page. */
  async function goOn(next: () => Promise<string | null>): Promise<void> {
    const isStuck = !navigator.onLine && !worksOffline();
    setOffline(isStuck);
    if (isStuck) return;
    setBusy(true);
    const href = await next();
    open(() => router.push(href ?? '/'));
    setBusy(false);
  }
  return { goOn, busy: busy || isOpening, isOffline };
}
