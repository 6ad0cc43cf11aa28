'use client';
// A demo with knobs, whose address holds the settings. A turned knob changes the run at once and keeps as much of it as
// possible.
import { type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { DemoView, type SearchedSystem } from '#components/demo/player/demo-view.tsx';
import { type DemoState, firstState, useRun } from '#components/demo/player/use-demo.ts';
import { ShownScenario, useWording } from '#components/demo/player/use-wording.ts';
import { type DemoQuery, fromQuery, toQuery } from '#lib/demo/demo-url.ts';
import { troubleWords } from '#lib/demo/fault-summary.ts';
import { carriedOver, type DemoSetting, modelOf, pairsOf, pathOf, systemOf } from '#lib/demo/knobs-setting.ts';
import { outcomeCursor } from '#lib/demo/text/caption.ts';
import { traceText } from '#lib/demo/text/copy-text.ts';
import type { ToldRow } from '#lib/demo/text/told-rows.ts';
import {
  compile,
  count,
  faultWords,
  type PropertyId,
  propertyById,
  type Scenario,
  type System,
  type Verdict,
  verdictWords,
} from '#lib/lock/index.ts';
import { KnownVerdicts } from '../player/use-search.ts';
import { CopyLink } from './copy-link.tsx';
import { KnobsPane, KnobsSummary } from './knobs.tsx';
import { KnobsResult } from './knobs-result.tsx';
import { useKnobs } from './knobs-state.ts';

type TunedProps = {
  readonly scenario: Scenario;
  /** The settings of the address. */
  readonly setting: DemoSetting;
  /** Why the address could not be read. */
  readonly trouble?: string | undefined;
  /** It can select any run and moment, and changes with the demo. */
  readonly query: DemoQuery;
  /** The result of an earlier search with these settings. */
  readonly answer?: SearchedAnswer | undefined;
};

export type SearchedAnswer = { readonly property: PropertyId; readonly verdict: Verdict };

/** At the outcome, unless the address names a moment. */
function openAt(system: System, query: DemoQuery): DemoState {
  const asked = fromQuery(system, query);
  const first = firstState(system);
  return {
    ...first,
    cursor: outcomeCursor(system, first.trace),
    ...(asked.kind === 'place' && { trace: asked.trace, cursor: asked.cursor }),
  };
}

/** The server has already checked the address. If the settings are still impossible, this shows the original demo. */
function madeOf(setting: DemoSetting, base: Scenario): System {
  const made = systemOf(setting);
  return made.kind === 'system' ? made.system : compile(base);
}

function searchedFor(setting: DemoSetting): SearchedSystem | null {
  const model = modelOf(setting);
  const made = model && systemOf(model);
  if (!model || made?.kind !== 'system') return null;
  const pairs = pairsOf(model).join('&');
  return { system: made.system, address: `${pathOf(model)}${pairs && `?${pairs}`}` };
}

export function TunedDemo({ scenario: base, setting: asked, trouble: misread, query, answer }: TunedProps): ReactNode {
  const [first] = useState(asked);
  const opening = useMemo(() => madeOf(first, base), [first, base]);
  const { system, setting = first, state, send, change } = useRun(opening, (made) => openAt(made, query));
  const { trace, cursor } = state;
  const knobs = useKnobs(setting, system, (made, to, by) =>
    change(made, carriedOver(system, state, made), { setting: to, by }),
  );
  const searched = useMemo(() => searchedFor(setting), [setting]);
  const pairs = useMemo(() => pairsOf(setting), [setting]);
  const addressOf = (place: string) => {
    const query = [...pairs, place].filter((pair) => pair !== '').join('&');
    return `${pathOf(setting)}${query && `?${query}`}`;
  };
  // While a run plays, the panels may update a little later.
  const calm = useDeferredValue(useMemo(() => ({ system, trace }), [system, trace]));
  const trouble = useMemo(() => {
    const place = fromQuery(opening, query);
    return misread ?? (place.kind === 'bad' ? place.why : null);
  }, [opening, query, misread]);
  const known = useMemo(
    () => answer && { scenario: opening.scenario, found: { [answer.property]: answer.verdict } },
    [answer, opening],
  );
  const above = (
    <>
      {answer && <Answered {...answer} still={system === opening} />}
      {trouble && (
        <p role="alert" className="mb-4 border-l-2 border-ink pl-3">
          {trouble} {setting.kind === 'experiment' ? 'The default experiment' : 'The original demo'} is shown instead.{' '}
          <a href={pathOf(setting)}>Continue with it</a>, or <a href="/demos/scripted">choose another demo</a>.
        </p>
      )}
    </>
  );
  const summary = (
    <>
      <KnobsSummary {...knobs} scenario={system.scenario} />
      {setting.kind === 'experiment' && (
        <p className="min-h-6 text-sm leading-6">{troubleWords(calm.system, calm.trace)}</p>
      )}
    </>
  );
  const share = (rows: readonly ToldRow[]): ReactNode => (
    <CopyLink
      state={state}
      turned={pairs.join('&')}
      address={() => addressOf(toQuery(system, trace, cursor).slice(1))}
      text={(address) => traceText({ title: system.scenario.title, rows, trace, address })}
    />
  );
  return (
    <KnownVerdicts value={known ?? null}>
      <ShownScenario value={system.scenario}>
        <DemoView
          system={system}
          state={state}
          send={send}
          searched={searched}
          knobs={
            <>
              <KnobsResult {...calm} />
              <KnobsPane {...knobs} />
              {summary}
            </>
          }
          showsKnobs={setting.kind === 'experiment' && !answer}
          share={share}
          above={above}
          point={setting.kind === 'scenario' && setting.knobs === null ? base.point : null}
        />
      </ShownScenario>
    </KnownVerdicts>
  );
}

function enough(faults: number): string {
  if (faults === 0) return 'No fault is needed';
  return faults === 1 ? 'One fault is enough' : `It takes ${faultWords(faults)}`;
}

const signs = {
  holds: { sign: '✓', word: 'Holds', look: 'text-held', edge: 'border-held' },
  violated: { sign: '✗', word: 'Broken', look: 'text-broken', edge: 'border-broken' },
  unknown: { sign: '?', word: 'Unknown', look: 'text-muted', edge: 'border-muted' },
} as const;

/** The earlier result, above everything else. Once a knob is turned, it says that the result no longer applies. */
function Answered({ property, verdict, still }: SearchedAnswer & { still: boolean }) {
  const wording = useWording();
  const { sign, word, look, edge } = signs[verdict.kind];
  const kind = propertyById(property)?.kind ?? 'always';
  return (
    <p role="status" className={`mb-5 max-w-[42rem] border-l-2 pl-3 ${still ? edge : 'border-ink'}`}>
      {still ? (
        <>
          <strong className={`font-semibold ${look}`}>
            <span aria-hidden="true">{sign} </span>
            {word}.
          </strong>{' '}
          {verdict.kind === 'violated'
            ? `${enough(verdict.faults)}. The shortest failing run has ${count(verdict.script.length, 'move')} and is shown below.`
            : verdictWords(verdict, kind, wording)}
        </>
      ) : (
        <>You changed a setting, so the search result no longer applies. Press Undo to go back.</>
      )}
    </p>
  );
}
