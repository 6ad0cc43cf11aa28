'use client';
// Says what is ready offline and what is not: in the menu, and with links on the page that stands in for others.
import { type ReactNode, useEffect, useState } from 'react';
import { copiedEvent } from '#lib/browser/offline/register.ts';
import type { Ready } from '#lib/browser/ready-offline.ts';
import { listen } from '#lib/listen.ts';

/** Null until it is known. Looking reads the whole deck, so a page that can wait does it after the deck is copied. */
export function useReady(when: 'now' | 'after-copy'): Ready | null {
  const [ready, setReady] = useState<Ready | null>(null);
  useEffect(() => {
    async function look(): Promise<void> {
      const loaded = await import('#lib/browser/ready-offline.ts').catch(() => null);
      setReady(loaded ? await loaded.findReady() : { parts: [], opens: () => false });
    }
    if (when === 'now') void look();
    return listen(window, copiedEvent, look);
  }, [when]);
  return ready;
}

export function ReadyNote({ parts, hasLinks }: Pick<Ready, 'parts'> & { hasLinks?: boolean }): ReactNode {
  if (parts.length === 0) return <p>This device has nothing stored for offline use.</p>;
  return (
    <div className="grow">
      <p className="font-[600] text-ink">Ready offline</p>
      <ul aria-label="Ready offline">
        {parts.map(({ name, href }) => (
          <li key={href}>
            {hasLinks ? (
              <a href={href} className="flex min-h-11 items-center border-b border-line">
                {name}
              </a>
            ) : (
              name
            )}
          </li>
        ))}
      </ul>
      <p className="mt-2 text-muted">Practice, the wizard and most other pages need the network.</p>
    </div>
  );
}
