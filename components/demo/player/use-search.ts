'use client';
// Runs one search at a time for a demo, and keeps the progress and the verdicts. Verdicts that were computed when the
// site was built, as for the matrix, need no new search.
import { createContext, useCallback, useContext, useEffect, useRef, useState } from 'react';
import type { SearchMessage, SearchRequest } from '#lib/demo/search-protocol.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import {
  type Bounds,
  boundsOf,
  compile,
  type Progress,
  type PropertyId,
  type Scenario,
  traceHash,
  type Verdict,
} from '#lib/lock/index.ts';

export type Searching = { readonly property: PropertyId; readonly progress: Progress | null };
export type Verdicts = { readonly [property: PropertyId]: Verdict };
type Notes = { readonly [property: PropertyId]: readonly string[] };
type SearchHook = {
  readonly searching: Searching | null;
  readonly found: Verdicts;
  /** For each property that holds: the faults that had no room to strike. */
  readonly withoutRoom: Notes;
  readonly failure: string | null;
  /** `within` replaces bounds of the scenario. */
  readonly search: (property: PropertyId, within?: Partial<Bounds>) => void;
  readonly stop: () => void;
};

const failureText = 'The search could not be run in this browser. Reload the page and try again.';
const otherEngine = 'This page is out of date. Reload the page and try again.';

/** Verdicts that are already known for a scenario. */
export const KnownVerdicts = createContext<{ readonly scenario: Scenario; readonly found: Verdicts } | null>(null);

const nothing: Verdicts = {};

/** `scenario` is the one to search; for a run with many clients, that is a smaller one. */
export function useSearch(scenario: Scenario): SearchHook {
  const known = useContext(KnownVerdicts);
  const before = known?.scenario === scenario ? known.found : nothing;
  const [searching, setSearching] = useState<Searching | null>(null);
  const [since, setFound] = useState<Verdicts>(nothing);
  const [withoutRoom, setWithoutRoom] = useState<Notes>({});
  const [failure, setFailure] = useState<string | null>(null);
  const worker = useRef<Worker | null>(null);

  const end = useCallback(() => {
    worker.current?.terminate();
    worker.current = null;
    setSearching(null);
  }, []);

  // Stop the search and drop the verdicts when the scenario changes or the demo leaves the page.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new scenario restarts the search
  useEffect(
    () => () => {
      worker.current?.terminate();
      worker.current = null;
      setSearching(null);
      setFound(nothing);
      setWithoutRoom({});
      setFailure(null);
    },
    [scenario],
  );

  const timing = useRef(boundsOf(scenario).timing);
  const search = (property: PropertyId, within: Partial<Bounds> = {}) => {
    worker.current?.terminate();
    const bounds = { ...boundsOf(scenario), ...within };
    timing.current = bounds.timing;
    setFailure(null);
    setSearching({ property, progress: null });
    const made = new Worker(new URL('./search.worker.ts', import.meta.url));
    worker.current = made;
    made.onmessage = ({ data }: MessageEvent<SearchMessage>) => {
      if (worker.current !== made) return;
      if (data.kind === 'begun') {
        // If the site was updated while the page was open, the worker may have a newer engine, so its verdicts do not
        // apply.
        if (data.hash === traceHash(firstTrace(compile(scenario)))) return;
        setFailure(otherEngine);
        return end();
      }
      if (data.kind === 'progress') return setSearching({ property, progress: data.progress });
      if (data.kind === 'early') return setFound((known) => ({ ...known, [property]: data.verdict }));
      if (data.kind === 'verdict') {
        // The worker goes on to find out what the verdict rests on.
        setFound((known) => ({ ...known, [property]: data.verdict }));
        return setSearching(null);
      }
      if (data.kind === 'room') setWithoutRoom((known) => ({ ...known, [property]: data.notes }));
      else setFailure(failureText);
      end();
    };
    made.onerror = () => {
      if (worker.current !== made) return;
      setFailure(failureText);
      end();
    };
    const order: SearchRequest = { scenario: { ...scenario, bounds }, property };
    made.postMessage(order);
  };

  const stop = () => {
    if (!searching) return;
    const progress = searching.progress ?? { states: 0, depth: 0, queued: 0, faults: 0 };
    const stopped: Verdict = { kind: 'unknown', timing: timing.current, stoppedBy: 'cancel', ...progress };
    // A counterexample stays one, even if a shorter one was not found in time.
    setFound((known) => {
      const sofar = known[searching.property];
      return sofar?.kind === 'violated' && sofar.mayBeLonger ? known : { ...known, [searching.property]: stopped };
    });
    end();
  };

  return { searching, found: { ...before, ...since }, withoutRoom, failure, search, stop };
}
