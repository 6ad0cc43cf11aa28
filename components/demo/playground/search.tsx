// The search of all schedules for a run that breaks a guarantee. Its bounds stand beside its result.
import { type ReactNode, useRef } from 'react';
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
  type Verdict,
  verdictWords,
  type Wording,
} from '#lib/lock/index.ts';
import { useWording } from '../player/use-wording.ts';
import { type Searching, useSearch } from './use-search.ts';

/** A smaller scenario that is searched instead of one with many clients, and the address of its demo. */
export type SearchedSystem = { readonly system: System; readonly address: string };

type Props = {
  readonly system: System;
  readonly model: SearchedSystem | null;
  readonly property: PropertyId;
  /** What the matrix knows about these settings. */
  readonly known: Verdict | undefined;
  /** Shows a script of this scenario in the picture. */
  show(script: readonly string[]): void;
};

const scriptIn = (verdict: Verdict | undefined): readonly string[] =>
  (verdict && 'script' in verdict && verdict.script) || [];

export function Search({ system, model, property, known, show }: Props): ReactNode {
  const searched = (model?.system ?? system).scenario;
  const { searching, found, withoutRoom, failure, search, stop } = useSearch(searched, (verdict) => {
    if (!model && scriptIn(verdict).length > 0) show(scriptIn(verdict));
  });
  const verdict = found[property] ?? known;
  const wording = useWording();
  const button = useRef<HTMLButtonElement>(null);
  const { title, kind = 'always' } = propertyById(property) ?? {};
  // A script that reaches a 'sometimes' property is good news.
  const look = verdict?.kind === 'violated' ? 'text-broken' : verdict?.kind === 'holds' ? 'text-held' : 'text-muted';
  return (
    <section aria-label="Search" className="mt-3 mb-4 text-sm">
      {/* One button for both, so that it keeps the focus. */}
      <Button
        ref={button}
        variant="primary"
        className="w-full text-base"
        data-early-press=""
        onClick={searching ? stop : () => search(property)}
      >
        {searching ? 'Stop searching' : 'Find a run that breaks it'}
      </Button>
      <div aria-live="polite" className="*:mt-2">
        {searching && <SearchProgress searching={searching} />}
        {failure && <p>{failure}</p>}
        {verdict && (
          <>
            <p>
              “{title}” <span className={`font-medium ${look}`}>{answerWords(verdict, kind, wording)}</span>
            </p>
            {model && (
              <p className="text-muted">
                {sizeOf(system, model.system)} are too many to search, so the search uses {sizeOf(model.system, system)}{' '}
                of the same kind.{' '}
                {scriptIn(verdict).length > 0 && <a href={placeOf(model, scriptIn(verdict))}>See its run</a>}
              </p>
            )}
            <Basis
              notes={[
                ...(verdict.kind === 'holds' ? (withoutRoom[property] ?? []) : []),
                ...omissions(searched, property, verdict.kind, wording).map(({ text }) => text),
              ]}
            />
          </>
        )}
        {verdict && !searching && (
          <Suggestions
            scenario={searched}
            verdict={verdict}
            search={(within) => {
              search(property, within);
              // The pressed button disappears, so move the focus to the one that stops the search.
              button.current?.focus();
            }}
          />
        )}
      </div>
    </section>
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
    : `${broken}. The shortest failing run has ${way}.`;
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
