'use client';
// The command palette: a field with its results below, and Enter opens one. It is a combobox in a native dialog: the
// focus stays in the field, and the arrow keys move the selection.
import { useRouter } from 'next/navigation';
import { useCallback, useEffect, useId, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { keyOf } from '#components/ui/shortcut.ts';
import { worksOffline } from '#lib/browser/offline/register.ts';
import { type FindEntry, labelOf } from '#lib/find/entry.ts';
import type { Finder } from '#lib/find/finder.ts';
import { statusText } from '#lib/find/search-status.ts';
import { listen, stopAll } from '#lib/listen.ts';
import { loadFinder } from './load-finder.ts';

function subscribe(changed: () => void): () => void {
  return stopAll(listen(window, 'online', changed), listen(window, 'offline', changed));
}

/** Whether the browser reports that it is offline, and has no service worker to open other pages. */
function useOffline(): boolean {
  return useSyncExternalStore(
    subscribe,
    () => !navigator.onLine && !worksOffline(),
    () => false,
  );
}

export function Palette({ close }: { close: () => void }) {
  const router = useRouter();
  const dialog = useRef<HTMLDialogElement>(null);
  const name = useId();
  const offline = useOffline();
  const [find, setFind] = useState<Finder | null>(null);
  const [failed, setFailed] = useState(false);
  const [query, setQuery] = useState('');
  const [selected, setSelected] = useState(0);
  const [refused, setRefused] = useState<string | null>(null);
  const found = useMemo(() => (find ? find(query) : null), [find, query]);
  const hits = found?.entries ?? [];
  const at = Math.min(selected, hits.length - 1);

  useEffect(() => {
    const before = document.activeElement;
    dialog.current?.showModal();
    return () => {
      // The page may have just scrolled to the chosen heading.
      if (before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  }, []);
  const load = useCallback(() => {
    setFailed(false);
    loadFinder().then(
      (finder) => setFind(() => finder),
      () => setFailed(true),
    );
  }, []);
  useEffect(() => {
    load();
    return listen(window, 'online', load);
  }, [load]);
  useEffect(() => {
    if (at >= 0) document.getElementById(`${name}${at}`)?.scrollIntoView({ block: 'nearest' });
  }, [at, name]);

  // The button disappears, so the focus moves to the field.
  const loadAgain = () => {
    load();
    dialog.current?.querySelector('input')?.focus();
  };

  const go = (entry: FindEntry | undefined) => {
    if (!entry) return;
    const { pathname, search, hash } = new URL(entry.href, window.location.href);
    const here = pathname === window.location.pathname && search === window.location.search;
    // Offline, another page would be the browser's error page. A heading on this page still works.
    if (offline && !here) {
      setRefused(entry.title);
      return;
    }
    close();
    if (offline) window.location.hash = hash;
    else router.push(entry.href);
  };

  return (
    <dialog
      ref={dialog}
      aria-label="Find"
      onClose={close}
      onClick={(event) => event.target === dialog.current && close()}
      onKeyDown={(event) => {
        const key = keyOf(event.nativeEvent);
        if (key === 'ArrowDown') setSelected(at + 1 >= hits.length ? 0 : at + 1);
        else if (key === 'ArrowUp') setSelected(at <= 0 ? hits.length - 1 : at - 1);
        else if (key === 'Enter' && !(event.target instanceof HTMLButtonElement)) go(hits[at]);
        else return;
        event.preventDefault();
      }}
      className="mx-auto mt-[10vh] mb-auto w-[calc(100%-1.5rem)] max-w-[40rem] border border-ink bg-paper p-0 text-ink backdrop:bg-black/40"
    >
      <div className="flex items-center gap-2 border-b border-line px-4">
        <input
          role="combobox"
          aria-label="Find in the course"
          aria-expanded={hits.length > 0}
          aria-controls={`${name}list`}
          aria-activedescendant={at >= 0 && hits.length > 0 ? `${name}${at}` : undefined}
          aria-autocomplete="list"
          autoComplete="off"
          spellCheck={false}
          placeholder="Find: fencing, SET NX, session…"
          value={query}
          onChange={(event) => {
            setQuery(event.target.value);
            setSelected(0);
            setRefused(null);
          }}
          className="min-h-14 w-full bg-transparent text-lg outline-none"
        />
        <button type="button" onClick={close} className="min-h-11 px-2 text-sm text-muted hover:text-ink">
          Close
        </button>
      </div>
      <p role="status" className="px-4 py-2 text-sm text-muted">
        {statusText({ query, found, failed, offline, refused })}
      </p>
      {failed && !find && !offline && (
        <button type="button" onClick={loadAgain} className="mx-4 min-h-11 text-accent underline underline-offset-4">
          Try again
        </button>
      )}
      <div id={`${name}list`} role="listbox" aria-label="Found" className="max-h-[60vh] overflow-y-auto pb-2">
        {hits.map((entry, place) => (
          // The dialog handles the keys.
          <div
            key={entry.id}
            id={`${name}${place}`}
            role="option"
            tabIndex={-1}
            aria-selected={place === at}
            onClick={() => go(entry)}
            onKeyDown={() => undefined}
            onMouseMove={() => place !== at && setSelected(place)}
            className="grid min-h-11 cursor-pointer grid-cols-[5.5rem_1fr] items-baseline gap-x-3 px-4 py-2 aria-selected:bg-accent-soft"
          >
            <span className="text-sm text-muted">{labelOf(entry)}</span>
            <span className="min-w-0">
              {entry.title}
              {entry.kind === 'heading' && <span className="text-muted"> in {entry.text}</span>}
            </span>
          </div>
        ))}
      </div>
    </dialog>
  );
}
