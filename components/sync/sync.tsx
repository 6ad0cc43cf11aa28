'use client';
// Starts background.ts on every page. Renders nothing.
import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import { askAgain, askIfChanged, useMe } from '#lib/browser/me.ts';
import { onChange } from '#lib/browser/offline/on-change.ts';
import { onReturn } from '#lib/browser/offline/on-return.ts';
import { userNamedIn } from '#lib/browser/storage/browser-user.ts';
import { watchResets } from '#lib/browser/storage/tab-reset.ts';

export function Sync(): null {
  const me = useMe();
  const path = usePathname();
  const router = useRouter();
  const id = me && userNamedIn(me).id;
  const guest = me?.who?.guest ?? true;
  // Signing up leads to this page without loading it anew.
  const mayHaveSignedUp = path === '/account' && id !== null && guest;
  useEffect(() => {
    if (mayHaveSignedUp) void askAgain();
  }, [mayHaveSignedUp]);
  useEffect(watchResets, []);
  /** Each user is reported once. Repeating it on the next page could undo a sign-out in another tab. */
  const reported = useRef('');
  const [retries, setRetries] = useState(0);
  useEffect(() => onChange(askIfChanged), []);
  useEffect(
    // If the browser could not follow the server, the same answer has to start it again.
    () => onReturn(async () => !reported.current && (await askAgain()) && setRetries((before) => before + 1)),
    [],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: each page starts it again
  useEffect(() => {
    const stop = new AbortController();
    async function start(): Promise<void> {
      // If the script cannot be loaded, the next page sends what waits.
      const background = await import('#lib/browser/background.ts').catch(() => null);
      if (!background || stop.signal.aborted) return;
      const isNews = id !== null && reported.current !== `${id} ${guest}`;
      reported.current = `${id} ${guest}`;
      const showAgain = (): void => void askAgain().then((isOnline) => isOnline && router.refresh());
      if (isNews && !(await background.followServer({ id, guest }, showAgain, me ?? {}))) reported.current = '';
      await background.keepInSync(router.refresh, stop.signal);
    }
    void start();
    return () => stop.abort();
  }, [id, guest, path, router, retries]);
  return null;
}
