'use client';
// Runs one search at a time for a demo, and keeps the progress and the verdicts.
import { useEffect, useState } from 'react';
import {
  type Bounds,
  boundsOf,
  type PropertyId,
  propertyById,
  type Scenario,
  type SearchProgress,
  type Verdict,
} from '#lib/lock/index.ts';
import { useSearchWorker } from '../player/search-client.ts';

export type Searching = { readonly property: PropertyId; readonly progress: SearchProgress | null };
type PropertyVerdicts = { readonly [property: PropertyId]: Verdict };
type Notes = { readonly [property: PropertyId]: readonly string[] };
type SearchHook = {
  readonly searching: Searching | null;
  readonly found: PropertyVerdicts;
  /** For each property that holds: the faults that had no room to strike. */
  readonly withoutRoom: Notes;
  readonly failure: string | null;
  /** `within` replaces bounds of the scenario. */
  readonly search: (property: PropertyId, within?: Partial<Bounds>) => void;
  readonly stop: () => void;
};

const nothing: PropertyVerdicts = {};

/** `scenario` is the one to search; for a run with many clients, that is a smaller one. */
export function useSearch(scenario: Scenario, onFound: (verdict: Verdict) => void): SearchHook {
  const [asked, setAsked] = useState<{ readonly property: PropertyId; readonly bounds: Bounds } | null>(null);
  const [found, setFound] = useState<PropertyVerdicts>(nothing);
  const [withoutRoom, setWithoutRoom] = useState<Notes>({});
  const { busy, progress, failure, run, stop: end } = useSearchWorker();
  const searching = busy && asked ? { property: asked.property, progress } : null;

  // biome-ignore lint/correctness/useExhaustiveDependencies: a new scenario stops the search and drops the verdicts
  useEffect(
    () => () => {
      end();
      setFound(nothing);
      setWithoutRoom({});
    },
    [scenario],
  );

  const search = (property: PropertyId, within: Partial<Bounds> = {}) => {
    const bounds = { ...boundsOf(scenario), ...within };
    function show(verdict: Verdict): void {
      setFound((known) => ({ ...known, [property]: verdict }));
      onFound(verdict);
    }
    setAsked({ property, bounds });
    run(
      async (ask) => {
        const verdict = await ask('search', { ...scenario, bounds }, property);
        show(verdict);
        setAsked(null);
        const isSafe = verdict.kind === 'holds' && propertyById(property)?.kind === 'always';
        const notes = isSafe ? await ask('withoutRoom', { ...scenario, bounds }, property) : [];
        setWithoutRoom((known) => ({ ...known, [property]: notes }));
      },
      (message) => message.kind === 'early' && show(message.verdict),
    );
  };

  const stop = () => {
    if (!busy || !asked) return;
    const reached = progress ?? { states: 0, depth: 0, queued: 0, faults: 0 };
    const stopped: Verdict = { kind: 'unknown', timing: asked.bounds.timing, stoppedBy: 'cancel', ...reached };
    // A counterexample stays one, even if a shorter one was not found in time.
    setFound((known) => {
      const sofar = known[asked.property];
      return sofar?.kind === 'violated' && sofar.mayBeLonger ? known : { ...known, [asked.property]: stopped };
    });
    end();
  };

  return { searching, found, withoutRoom, failure, search, stop };
}
