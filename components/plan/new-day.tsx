'use client';
// Refreshes the page when the learner's day ends, so that a page left open overnight is right in the morning. Also when
// the server used another time zone than the browser's. Renders nothing.
import { useRouter } from 'next/navigation';
import { useEffect, useRef } from 'react';
import { askAgain, useMe } from '#lib/browser/me.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { onReturn } from '#lib/browser/offline/on-return.ts';
import { zoneCookie } from '#lib/browser/storage/head-scripts.ts';
import { serverTime } from '#lib/browser/storage/server-time.ts';
import { type Day, dayAt, zoneNamed } from '#lib/day.ts';

/** Checked often, since a timer until the end of the day would stop while the computer sleeps. */
const checkEveryMs = 60_000;

type Props = {
  readonly today: Day;
  readonly refresh?: (() => void) | undefined;
  /** Also refreshes when the learner returns to the window, if they have worked on another device. */
  readonly refreshesOnReturn?: boolean;
};

export function NewDay({ today: { end }, refresh, refreshesOnReturn = false }: Props) {
  const router = useRouter();
  /** The zone last sent to the server. It may not know this zone, so it is not sent again. */
  const sentZone = useRef<string | null>(null);
  // Its answer carries the server's time.
  useMe();
  useEffect(() => {
    let isChecking = false;
    let isMounted = true;
    /** False if a refresh is still due. */
    async function check(hasChanged = false): Promise<boolean> {
      const here = zoneNamed(Intl.DateTimeFormat().resolvedOptions().timeZone);
      const hasMoved = () => here !== null && here !== sentZone.current && dayAt(serverTime(), here).end !== end;
      const isOver = () => serverTime() >= end;
      const isStale = () => (hasChanged && isMounted) || isOver() || hasMoved();
      if (isChecking || !isStale()) return !isChecking;
      isChecking = true;
      // biome-ignore lint/suspicious/noDocumentCookie: Safari 16 and Firefox 111 have no Cookie Store.
      if (here !== null) document.cookie = zoneCookie(here);
      // Offline, a refresh would replace this page by the browser's error page. The answer also corrects the time.
      const isOnline = await askAgain();
      if (isOnline && isStale()) {
        sentZone.current = here;
        (refresh ?? router.refresh)();
      }
      isChecking = false;
      return isOnline;
    }
    void check();
    const timer = setInterval(check, checkEveryMs);
    const stop = onReturn(() => check());
    const stopChanges = refreshesOnReturn ? onChange(() => check(true), { topic: 'drafts', isCurrent: true }) : stop;
    return () => {
      isMounted = false;
      clearInterval(timer);
      stop();
      stopChanges();
    };
  }, [end, refresh, refreshesOnReturn, router]);
  return null;
}
