'use client';
// The end of the menu: starts the service worker, says when the site works offline, and offers to install it.
import { usePathname } from 'next/navigation';
import { type ReactNode, useEffect, useState } from 'react';
import { earlyOffer, type InstallOffer } from '#lib/browser/offline/install-offer.ts';
import { keepPage, keepWorkerCurrent, readyEvent } from '#lib/browser/offline/register.ts';

export function AppStatus(): ReactNode {
  const here = usePathname();
  const [isReady, setReady] = useState(false);
  const [offer, setOffer] = useState<InstallOffer | null>(null);
  useEffect(() => keepPage(here), [here]);
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    keepWorkerCurrent(signal);
    window.addEventListener(readyEvent, () => setReady(true), { signal });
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
      {isReady && <p>Ready offline</p>}
    </>
  );
}
