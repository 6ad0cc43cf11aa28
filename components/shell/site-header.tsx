'use client';
// The header of every page: the name, the places and the menu. On a phone the places are tabs at the bottom.
import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { useMe } from '#lib/browser/me.ts';
import { Palette } from './find/palette.tsx';
import { useFind } from './find/use-find.ts';
import { placeOf, places } from './places.ts';
import { SiteMenu } from './site-menu.tsx';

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
  const current = placeOf(here);
  const [isFinding, setFinding] = useFind();
  return (
    <>
      <header className="site-header">
        <div>
          <HoverPrefetchLink href="/" translate="no">
            <svg aria-hidden="true" viewBox="0 0 20 20" className="size-5">
              <path d="M5 3v15M15 3v15" stroke="currentColor" strokeWidth="2.4" />
              <path d="M1 8h18M1 13h18" stroke="var(--accent)" strokeWidth="1.6" />
            </svg>
            Fencepost
          </HoverPrefetchLink>
          <nav aria-label="Main">
            <ul>
              {places.map(({ href, name, isWide }) => {
                // The router would keep the round that it fetched.
                const Link = href === '/quiz' ? 'a' : HoverPrefetchLink;
                return (
                  <li
                    key={href}
                    data-wide={isWide}
                    className={isWide ? 'max-sm:hidden' : href === '/' ? 'sm:max-md:hidden' : undefined}
                  >
                    <Link
                      href={href}
                      // 'true' marks the place of the current page.
                      aria-current={here === href ? 'page' : current === href ? 'true' : undefined}
                    >
                      {name}
                      {href === '/review' && <DueCount />}
                    </Link>
                  </li>
                );
              })}
            </ul>
          </nav>
          <SiteMenu find={() => setFinding(true)} />
        </div>
      </header>
      {/* Outside the header, which is hidden during an evening. */}
      {isFinding && <Palette close={() => setFinding(false)} />}
    </>
  );
}
