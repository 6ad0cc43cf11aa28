'use client';
// What is not a place: Find, the account, the manual, the theme and the installed app. The browser opens and closes
// the menu, so it works before the scripts arrive.
import { type ReactNode, useRef } from 'react';
import { AppStatus } from '#components/offline/app-status.tsx';
import { AimedLink } from '#components/ui/aimed-link.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { useMe } from '#lib/browser/me.ts';
import { ThemeButton } from './theme.tsx';

const menu =
  'inset-auto top-12 right-[max(0.5rem,50%-35.5rem)] w-56 rounded-[3px] border border-muted bg-paper py-1 text-ink ' +
  '*:flex *:min-h-11 *:w-full *:items-center *:justify-between *:px-4 *:-outline-offset-2 ' +
  '[&>:is(a,button)]:text-ink [&>:is(a,button):hover]:bg-raised [&>a]:no-underline';

export function SiteMenu({ find }: { find: () => void }): ReactNode {
  const me = useMe();
  const list = useRef<HTMLDivElement>(null);
  const close = (): void => list.current?.hidePopover();
  function closeAndFind(): void {
    close();
    find();
  }
  return (
    <>
      <button
        type="button"
        popoverTarget="site-menu"
        className="-mr-2 ml-auto min-h-11 px-2 text-[0.9375rem] text-muted hover:text-ink"
      >
        Menu
      </button>
      <div ref={list} id="site-menu" popover="auto" className={menu}>
        <button type="button" onClick={closeAndFind} aria-haspopup="dialog" aria-keyshortcuts="Control+K Meta+K">
          Find <Kbd>ctrl k</Kbd>
        </button>
        <AimedLink href={me?.who && !me.who.guest ? '/account' : '/sign-in'} onClick={close}>
          Account
        </AimedLink>
        <AimedLink href="/manual" onClick={close}>
          Manual
        </AimedLink>
        <ThemeButton />
        <AppStatus />
      </div>
    </>
  );
}
