// Shows the guarantees of a scenario, whether this run breaks them, and the result of a search of all schedules. One
// run proves nothing, so the two are shown separately. The bounds of a search are beside its result.

import { useId, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { toQuery } from '#lib/demo/demo-url.ts';
import { suggestSearches } from '#lib/demo/suggestions.ts';
import { replayScript } from '#lib/demo/trace-of.ts';
import {
  type Bounds,
  count,
  faultWords,
  omissions,
  type PropertyId,
  propertyById,
  type Scenario,
  type System,
  type Trace,
  type Verdict,
  verdictWords,
  type Wording,
} from '#lib/lock/index.ts';
import { isOver } from './use-demo.ts';
import { type Searching, useSearch } from './use-search.ts';
import { useWording } from './use-wording.ts';

/** A smaller scenario that is searched instead of one with many clients, and the address of its demo. */
export type SearchedSystem = { readonly system: System; readonly address: string };

export function VerdictPane({
  system,
  model,
  trace,
  cursor,
  show,
}: {
  system: System;
  model: SearchedSystem | null;
  trace: Trace;
  cursor: number;
  /** Shows a script of this scenario in the picture. */
  show: (script: readonly string[]) => void;
}) {
  const { scenario } = system;
  const ids = Object.keys(scenario.expect);
  const [chosen, setAsked] = useState<PropertyId>(ids[0] ?? '');
  // A change of the settings may have removed the chosen guarantee.
  const asked = ids.includes(chosen) ? chosen : (ids[0] ?? '');
  const searched = model?.system.scenario ?? scenario;
  const { searching, found, withoutRoom, failure, search, stop } = useSearch(searched);
  const wording = useWording();
  const name = useId();
  const row = useRef<HTMLDivElement>(null);
  return (
    <div>
      <fieldset className="min-w-0">
        <legend className="mb-1.5 text-sm text-muted">{ids.length > 1 ? 'Guarantees' : 'Guarantee'}</legend>
        <ul className="list-none pl-0">
          {ids.map((id) => (
            <li key={id} className="mt-0! border-t border-line py-2.5 last:border-b">
              <div className="flex gap-2.5">
                {ids.length > 1 && (
                  <input
                    id={`${name}${id}`}
                    type="radio"
                    name={name}
                    checked={asked === id}
                    onChange={() => setAsked(id)}
                    className="mt-1 size-4 shrink-0 accent-(--accent)"
                  />
                )}
                <span className="min-w-0">
                  <label htmlFor={ids.length > 1 ? `${name}${id}` : undefined} className="font-medium">
                    {system.observers.find((property) => property.id === id)?.title ?? id}
                  </label>
                  <InThisRun trace={trace} property={id} cursor={cursor} />
                </span>
              </div>
              <div aria-live="polite" className={ids.length > 1 ? 'ml-6.5' : ''}>
                {found[id] && <Answer verdict={found[id]} property={id} model={model} show={show} />}
                {found[id] && (
                  <Basis
                    notes={[
                      ...(found[id].kind === 'holds' ? (withoutRoom[id] ?? []) : []),
                      ...omissions(searched, id, found[id].kind, wording).map(({ text }) => text),
                    ]}
                  />
                )}
                {found[id] && !searching && (
                  <Suggestions
                    scenario={searched}
                    verdict={found[id]}
                    search={(within) => {
                      setAsked(id);
                      search(id, within);
                      // The pressed button disappears, so move the focus to the one that stops the search.
                      row.current?.querySelector('button')?.focus();
                    }}
                  />
                )}
              </div>
            </li>
          ))}
        </ul>
      </fieldset>
      <div ref={row} className="mt-3 flex min-h-11 flex-wrap items-center gap-x-4 gap-y-2">
        {/* One button for both, so that it keeps the focus. */}
        <Button size="small" onClick={searching ? stop : () => search(asked)}>
          {searching ? 'Stop' : 'Search for a counterexample'}
        </Button>
        {searching && <SearchProgress searching={searching} />}
        {failure && <p className="text-sm">{failure}</p>}
      </div>
      {model && (
        <p className="mt-2 max-w-[42rem] text-sm text-muted">
          {sizeOf(system, model.system)} are too many to search, so the search uses {sizeOf(model.system, system)} of
          the same kind.
        </p>
      )}
    </div>
  );
}

function InThisRun({ trace, property, cursor }: { trace: Trace; property: PropertyId; cursor: number }) {
  const { time } = useWording();
  if (propertyById(property)?.kind === 'sometimes') return null;
  const violation = trace.violations.find((found) => found.property === property);
  const broken = violation && violation.step < cursor;
  if (broken) {
    return (
      <span className="block text-sm font-medium text-broken">
        This run: broken at {time(trace.steps[violation.step]?.at.$at ?? 0)}.
      </span>
    );
  }
  const end = cursor === trace.steps.length && isOver(trace);
  return (
    <span className="block text-sm text-muted">{end ? 'This run: not broken.' : 'This run: not broken so far.'}</span>
  );
}

function SearchProgress({ searching: { progress } }: { searching: Searching }) {
  return (
    <p className="text-sm tabular-nums" aria-live="off">
      {progress
        ? `Searching runs with ${faultWords(progress.faults)}: ${count(progress.states, 'state')}, ${count(progress.depth, 'move')} deep`
        : 'Searching'}
    </p>
  );
}

function Answer({
  verdict,
  property,
  model,
  show,
}: {
  verdict: Verdict;
  property: PropertyId;
  model: SearchedSystem | null;
  show: (script: readonly string[]) => void;
}) {
  const kind = propertyById(property)?.kind ?? 'always';
  const wording = useWording();
  const script = 'script' in verdict ? verdict.script : undefined;
  // A script that reaches a 'sometimes' property is good news.
  const look = verdict.kind === 'violated' ? 'text-broken' : verdict.kind === 'holds' ? 'text-held' : 'text-muted';
  return (
    <div className="mt-1 text-sm">
      <p>
        <span className="text-muted">Search: </span>
        <span className={`font-medium ${look}`}>{answerWords(verdict, kind, wording)}</span>
      </p>
      {script !== undefined &&
        script.length > 0 &&
        (model ? (
          <a href={placeOf(model, script)} className="inline-block py-1">
            See it in the smaller demo
          </a>
        ) : (
          <Button variant="plain" size="small" className="-ml-3" onClick={() => show(script)}>
            Show me
          </Button>
        ))}
    </div>
  );
}

/** What a verdict rests on: faults that had no room to strike, and what the model leaves out. */
function Basis({ notes }: { notes: readonly string[] }) {
  if (notes.length === 0) return null;
  return (
    <ul
      aria-label="What this result rests on"
      className="mt-1.5 max-w-[42rem] list-none border-l-2 border-line pl-3 text-sm text-muted"
    >
      {notes.map((note) => (
        <li key={note} className="mt-1! first:mt-0!">
          {note}
        </li>
      ))}
    </ul>
  );
}

/** Suggests other searches after one that did not finish. */
function Suggestions({
  scenario,
  verdict,
  search,
}: {
  scenario: Scenario;
  verdict: Verdict;
  search: (within: Partial<Bounds>) => void;
}) {
  const suggestions = suggestSearches(scenario, verdict);
  if (!suggestions) return null;
  return (
    <div className="text-sm">
      {suggestions.searches.map(({ text, within }) => (
        <Button key={text} variant="plain" size="small" className="-ml-3 text-left" onClick={() => search(within)}>
          {text}
        </Button>
      ))}
      {suggestions.smaller && <p className="text-muted">{suggestions.smaller}</p>}
    </div>
  );
}

/** Like `verdictWords`, but for a broken guarantee it introduces the run that follows. */
function answerWords(verdict: Verdict, kind: 'always' | 'sometimes', wording: Wording): string {
  if (verdict.kind !== 'violated' || verdict.script.length === 0) return verdictWords(verdict, kind, wording);
  const way = count(verdict.script.length, 'move');
  const broken = `Broken with ${faultWords(verdict.faults)}`;
  return verdict.mayBeLonger
    ? `${broken} in ${way}. A shorter run may exist.`
    : `${broken}. This is the shortest failing run: ${way}.`;
}

/** The address of a counterexample in the smaller scenario. */
function placeOf({ system, address }: SearchedSystem, script: readonly string[]): string {
  const trace = replayScript(system, script);
  if (!trace) return address;
  const place = toQuery(system, trace, trace.steps.length);
  return address.includes('?') ? `${address}&${place.slice(1)}` : `${address}${place}`;
}

/** Counts what the two systems differ in. */
function sizeOf({ scenario, servers }: System, other: System): string {
  const isSame = servers.length === other.servers.length;
  return isSame ? `${Object.keys(scenario.clients).length} clients` : `${servers.length} servers`;
}
