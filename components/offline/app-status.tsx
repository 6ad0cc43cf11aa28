'use client';
// The end of the menu: starts the service worker, says what works offline, and offers to install it.
import { usePathname } from 'next/navigation';
import { type ReactNode, useEffect, useState } from 'react';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { earlyOffer, type InstallOffer } from '#lib/browser/offline/install-offer.ts';
import { keepPage, keepWorkerCurrent } from '#lib/browser/offline/register.ts';
import { ReadyNote, useReady } from './ready-note.tsx';

export function AppStatus({ closeMenu }: { closeMenu: () => void }): ReactNode {
  const isPlainHttp = useHydrated() && !window.isSecureContext;
  const here = usePathname();
  const ready = useReady('after-copy');
  const [offer, setOffer] = useState<InstallOffer | null>(null);
  useEffect(() => keepPage(here), [here]);
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    keepWorkerCurrent(signal);
    setOffer(earlyOffer());
    window.addEventListener('beforeinstallprompt', (event) => setOffer(event as InstallOffer), { signal });
    window.addEventListener('appinstalled', () => setOffer(null), { signal });
    return () => listening.abort();
  }, []);

  function install(): void {
    void offer?.prompt();
    // An offer can be used once.
    setOffer(null);
  }
  return (
    <>
      {offer && (
        <button type="button" onClick={install}>
          Install app
        </button>
      )}
      {ready && (
        <div>
          <ReadyNote parts={ready.parts} />
        </div>
      )}
      {isPlainHttp && (
        <HoverPrefetchLink href="/manual/running#https" onClick={closeMenu}>
          <span className="py-2 text-sm text-muted">
            Offline use and installing need HTTPS. <span className="text-accent underline">Set it up</span>
          </span>
        </HoverPrefetchLink>
      )}
    </>
  );
}
