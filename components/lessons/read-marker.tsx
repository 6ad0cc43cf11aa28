'use client';
// Scrolling to this after a minute marks the lesson as read; so do the button and the links beside it that
// have `data-marks-read`.
import { useCallback, useEffect, useRef } from 'react';
import { useSave } from '#components/sync/use-save.ts';
import { Button } from '#components/ui/button.tsx';
import { useMe } from '#lib/browser/me.ts';
import { minReadingMs } from '#lib/plan/reading-place.ts';

export function ReadMarker({ slug }: { slug: string }) {
  const me = useMe(slug);
  const { state, save } = useSave();
  const end = useRef<HTMLDivElement>(null);
  const changed = me?.changed[slug];
  const isRead = state === 'saved' || (!changed && me?.read.includes(slug) === true);

  // Shows the corrections that are newer than the last reading (revisions.tsx). They stay when the lesson is marked as
  // read again.
  useEffect(() => {
    if (changed)
      document.querySelectorAll<HTMLElement>('[data-revised]').forEach((part, at) => {
        part.hidden = at > changed;
      });
  }, [changed]);

  const mark = useCallback(() => save({ kind: 'read', input: { slug } }), [save, slug]);

  useEffect(() => {
    if (isRead || !end.current) return;
    const opened = Date.now();
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting) || Date.now() - opened < minReadingMs) return;
      observer.disconnect();
      mark();
    });
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [isRead, mark]);

  useEffect(() => {
    if (isRead) return;
    const listening = new AbortController();
    for (const link of document.querySelectorAll('[data-marks-read]'))
      link.addEventListener('click', mark, { signal: listening.signal });
    return () => listening.abort();
  }, [isRead, mark]);

  function press(): void {
    // The button is about to go, and would take the focus with it.
    end.current?.focus({ preventScroll: true });
    void mark();
  }

  return (
    <div
      ref={end}
      tabIndex={-1}
      className="outline-none flex min-h-11 flex-col justify-center text-sm text-muted"
      role="status"
    >
      {isRead ? (
        <p>You have read this page.</p>
      ) : (
        <span>
          <Button onClick={press} disabled={state === 'saving'} className="text-base whitespace-nowrap">
            Mark as read
          </Button>
          {changed ? <span className="mt-1 block">It has changed since you read it.</span> : null}
        </span>
      )}
    </div>
  );
}
