'use client';
// The header of every page: the name, the six places, Find, Progress and the menu. On a phone the places are tabs at
// the bottom.
import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { useMe } from '#lib/browser/me.ts';
import { Palette } from './find/palette.tsx';
import { useFind } from './find/use-find.ts';
import { placeOf, places } from './places.ts';
import { SiteMenu } from './site-menu.tsx';

const magnifier = 'M17 10.5a6.5 6.5 0 1 1-13 0 6.5 6.5 0 0 1 13 0zM15.5 15.5L21 21';

const Icon = ({ path }: { readonly path: string }): ReactNode => (
  <svg aria-hidden="true" viewBox="0 0 24 24" className="site-icon">
    <path d={path} />
  </svg>
);

function DueCount(): ReactNode {
  const me = useMe();
  if (!me || me.due === 0) return null;
  return (
    <small>
      <span aria-hidden="true">{me.due > 99 ? '99+' : me.due}</span>
      <span className="sr-only">, {me.due} due</span>
    </small>
  );
}

export function SiteHeader(): ReactNode {
  const here = usePathname();
  const [isFinding, setFinding] = useFind();
  // 'true' marks the place of the current page.
  const currentOf = (href: string): 'page' | 'true' | undefined =>
    here === href ? 'page' : placeOf(here) === href ? 'true' : undefined;
  return (
    <>
      <header className="site-header">
        <div>
          <HoverPrefetchLink href="/" translate="no" aria-current={currentOf('/')} className="site-logo">
            <svg aria-hidden="true" viewBox="0 0 20 20" className="size-5">
              <path d="M5 3v15M15 3v15" stroke="currentColor" strokeWidth="2.4" />
              <path d="M1 8h18M1 13h18" stroke="var(--accent)" strokeWidth="1.6" />
            </svg>
            <span>Fencepost</span>
          </HoverPrefetchLink>
          <nav aria-label="Main">
            <ul>
              {places.map(({ href, name, icon }) => {
                // The router would keep the round that it fetched.
                const Link = href === '/quiz' ? 'a' : HoverPrefetchLink;
                return (
                  <li key={href}>
                    <Link href={href} aria-current={currentOf(href)} className="site-place">
                      <Icon path={icon} />
                      {name}
                      {href === '/review' && <DueCount />}
                    </Link>
                  </li>
                );
              })}
            </ul>
          </nav>
          <button
            type="button"
            onClick={() => setFinding(true)}
            aria-haspopup="dialog"
            aria-keyshortcuts="Control+K Meta+K"
            className="site-find"
          >
            <Icon path={magnifier} />
            Find <Kbd>ctrl k</Kbd>
          </button>
          <HoverPrefetchLink href="/progress" aria-current={currentOf('/progress')} className="site-place">
            Progress
          </HoverPrefetchLink>
          <SiteMenu />
        </div>
      </header>
      {/* Outside the header, which is hidden during an evening. */}
      {isFinding && <Palette close={() => setFinding(false)} />}
    </>
  );
}
