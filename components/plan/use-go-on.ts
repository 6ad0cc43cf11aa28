'use client';
// Opens the next page of an evening. Without the server and without a service worker it stays, since the browser would
// show its error page.
import { useRouter } from 'next/navigation';
import { useEffect, useState, useTransition } from 'react';
import { worksOffline } from '#lib/browser/offline/register.ts';
import { browserUser } from '#lib/browser/storage/browser-user.ts';
import { forgetSteps } from '#lib/browser/storage/review-storage.ts';
import { listen } from '#lib/listen.ts';

export const offlineWords = 'No connection. Your place is saved.';

const maxProbeMs = 2_000;

/** A server that is only slow counts as there. */
const isServerThere = (): Promise<boolean> =>
  fetch('/icon.svg', { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(maxProbeMs) }).then(
    ({ ok }) => ok,
    (error: Error) => error.name === 'TimeoutError',
  );

export function useGoOn() {
  const router = useRouter();
  const [busy, setBusy] = useState(false);
  const [isOpening, open] = useTransition();
  const [isOffline, setOffline] = useState(false);
  useEffect(() => listen(window, 'online', () => setOffline(false)), []);

  /** `next` returns an address, or null for the home page. */
  async function goOn(next: () => Promise<string | null>): Promise<void> {
    setBusy(true);
    const isStuck = !worksOffline() && !(await isServerThere());
    setOffline(isStuck);
    if (!isStuck) {
      const href = await next();
      // The next cards must not offer to undo a grade of an earlier step.
      forgetSteps(browserUser().id);
      // A review keeps its first cards, so another step with cards needs a new page.
      if (href?.startsWith('/review') && location.pathname === '/review') location.assign(href);
      else open(() => router.push(href ?? '/'));
    }
    setBusy(false);
  }
  return { goOn, busy: busy || isOpening, isOffline };
}
