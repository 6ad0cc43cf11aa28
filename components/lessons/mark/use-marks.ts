// The learner's marks, for the lessons' pages. Those are rendered ahead of time, so that they open offline.
import { useEffect, useState } from 'react';
import { fetchJson } from '#lib/browser/offline/fetch-json.ts';
import type { CourseMarks } from '#lib/progress/marks.ts';
import type { Me } from '#lib/sync/me.ts';

type Fetched = { readonly viewerId: string; readonly marks: CourseMarks | null };

/** Outlives the page, so that a return to it does not begin with empty marks. */
let lastFetched: Fetched | undefined;

/**
 * Undefined for a visitor and while they load, and null if the server did not answer. `me` is a new object whenever
 * saved work has arrived, or the learner has come back to the tab.
 */
export function useMarks(me: Me | null, isWanted = true): CourseMarks | null | undefined {
  const [fetched, setFetched] = useState(lastFetched);
  useEffect(() => {
    const viewerId = me?.who && me.viewerId;
    if (!viewerId || !isWanted) return;
    const stop = new AbortController();
    void fetchJson<CourseMarks>('/api/chapters', { signal: stop.signal }).then((marks) => {
      if (stop.signal.aborted) return;
      lastFetched = { viewerId, marks };
      setFetched(lastFetched);
    });
    return () => stop.abort();
  }, [me, isWanted]);
  return me?.who && fetched?.viewerId === me.viewerId ? fetched?.marks : undefined;
}
