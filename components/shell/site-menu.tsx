'use client';
// What has no place in the bar: the cheat sheet, the account, the phone, the manual, the theme and the installed app.
// The browser opens and closes the menu, so it works before the scripts arrive.
import { type ReactNode, useRef } from 'react';
import { AppStatus } from '#components/offline/app-status.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { HoverPrefetchLink } from '#components/ui/hover-prefetch-link.tsx';
import { useMe } from '#lib/browser/me.ts';
import { ThemeButton } from './theme.tsx';

export function SiteMenu(): ReactNode {
  const me = useMe();
  const list = useRef<HTMLDivElement>(null);
  const close = (): void => list.current?.hidePopover();
  return (
    <>
      <button type="button" popoverTarget="site-menu">
        Menu
      </button>
      <div ref={list} id="site-menu" popover="auto">
        <Anchor href="/cheat-sheet" onClick={close}>
          Cheat sheet
        </Anchor>
        <HoverPrefetchLink href={me?.who ? '/account' : '/sign-in'} onClick={close}>
          {me?.who ? 'Account' : 'Sign in'}
        </HoverPrefetchLink>
        <HoverPrefetchLink href="/phone" onClick={close}>
          Open on my phone
        </HoverPrefetchLink>
        <HoverPrefetchLink href="/manual" onClick={close}>
          Manual
        </HoverPrefetchLink>
        <ThemeButton />
        <AppStatus closeMenu={close} />
      </div>
    </>
  );
}
