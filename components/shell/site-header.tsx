'use client';
// The header of every page: the name, the five places and the menu. On a phone the places are tabs at the bottom.
import { usePathname } from 'next/navigation';
import type { ReactNode } from 'react';
import { AimedLink } from '#components/ui/aimed-link.tsx';
import { useMe } from '#lib/browser/me.ts';
import { Palette } from './find/palette.tsx';
import { useFind } from './find/use-find.ts';
import { placeOf, places } from './places.ts';
import { SiteMenu } from './site-menu.tsx';

const tabs =
  'max-sm:fixed max-sm:inset-x-0 max-sm:bottom-0 max-sm:z-20 max-sm:h-(--tabs-height) max-sm:border-t ' +
  'max-sm:border-line max-sm:bg-paper';
const tab =
  'flex h-full min-h-12 items-center justify-center border-transparent text-sm text-muted no-underline ' +
  '-outline-offset-2 hover:text-ink active:bg-raised aria-[current]:border-ink aria-[current]:font-[600] ' +
  'aria-[current]:text-ink max-sm:border-t-2 sm:border-b-2 sm:text-[0.9375rem]';

function DueCount(): ReactNode {
  const me = useMe();
  if (!me || me.due === 0) return null;
  return (
    <span className="ml-1 text-xs font-normal whitespace-nowrap tabular-nums max-sm:-mt-3 max-sm:ml-0.5 max-sm:w-0">
      <span aria-hidden="true">{me.due > 99 ? '99+' : me.due}</span>
      <span className="sr-only">, {me.due} due</span>
    </span>
  );
}

export function SiteHeader(): ReactNode {
  const here = usePathname();
  const current = placeOf(here);
  const [isFinding, setFinding] = useFind();
  return (
    <>
      <header className="border-b border-line print:hidden">
        <div className="mx-auto flex h-12 max-w-[72rem] items-center gap-x-8 px-[1.125rem] max-md:gap-x-5">
          <AimedLink
            href="/"
            className="inline-flex min-h-12 items-center gap-2 font-serif text-xl font-[640] tracking-tight text-ink no-underline"
          >
            <svg aria-hidden="true" viewBox="0 0 20 20" className="size-5">
              <path d="M5 3v15M15 3v15" stroke="currentColor" strokeWidth="2.4" />
              <path d="M1 8h18M1 13h18" stroke="var(--accent)" strokeWidth="1.6" />
            </svg>
            Fencepost
          </AimedLink>
          <nav aria-label="Main" className={tabs}>
            <ul className="grid h-full grid-cols-5 sm:flex sm:gap-x-5 md:gap-x-7">
              {places.map(({ href, name }) => (
                <li key={href}>
                  <AimedLink
                    href={href}
                    // 'true' marks the place of the current page.
                    aria-current={here === href ? 'page' : current === href ? 'true' : undefined}
                    className={tab}
                  >
                    {name}
                    {href === '/review' && <DueCount />}
                  </AimedLink>
                </li>
              ))}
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
