'use client';
// The playground: any lock with any fault, or a prepared run. The picture stays in sight while the settings scroll, a
// change shows its run at once and finished, and the address holds all of it.
import { usePathname, useSearchParams } from 'next/navigation';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { ReplayPlayer } from '#components/story/replay-player.tsx';
import { SoldTickets } from '#components/story/tickets.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { comparedFromQuery } from '#lib/demo/choices-url.ts';
import { queryIn, toQuery } from '#lib/demo/demo-url.ts';
import { addressOfSetting, type DemoSetting, modelOf, pathOf, systemOf } from '#lib/demo/knobs-setting.ts';
import { lockTitles } from '#lib/demo/knobs-words.ts';
import { continueNaturally, isFirstRun } from '#lib/demo/trace-of.ts';
import { scriptOf, type Verdict } from '#lib/lock/index.ts';
import { RunFold, RunFolds } from '../player/run-folds.tsx';
import { useAddress } from '../player/use-address.ts';
import { useDemo } from '../player/use-demo.ts';
import { useReplay } from '../player/use-replay.ts';
import { ShownScenario } from '../player/use-wording.ts';
import { Choice } from './fields.tsx';
import { MainKnobs, MoreKnobs } from './knobs.tsx';
import { useKnobs } from './knobs-state.ts';
import { openingOf } from './opening.ts';
import { type LessonTitles, PreparedRuns } from './prepared-runs.tsx';
import { Search, type SearchedSystem } from './search.tsx';
import { useGuarantee } from './use-guarantee.ts';

/** A cell of the matrix: the address of its settings, its name, the address of its row, and its result. */
export type MatrixCell = {
  readonly place: string;
  readonly name: string;
  readonly row: string;
  readonly verdict: Verdict;
};

type Props = { readonly lessonTitles: LessonTitles; readonly cell?: MatrixCell | undefined };

/** With `waitsForBrowser`, the server draws no run: see lib/demo/long-run.ts. */
export function Playground({ waitsForBrowser, ...props }: Props & { readonly waitsForBrowser: boolean }): ReactNode {
  if (useHydrated() || !waitsForBrowser) return <OpenPlayground {...props} />;
  return (
    <p role="status" className="page page-wide min-h-svh">
      Computing the run… <noscript>It needs JavaScript.</noscript>
    </p>
  );
}

function searchedFor(setting: DemoSetting): SearchedSystem | null {
  const model = modelOf(setting);
  const made = model && systemOf(model);
  return model && made?.kind === 'system' ? { system: made.system, address: addressOfSetting(model) } : null;
}

function OpenPlayground({ lessonTitles, cell }: Props): ReactNode {
  // Read here, since the address may have changed after the server last saw it.
  const id = usePathname().split('/')[2] ?? '';
  const search = useSearchParams().toString();
  const [opening] = useState(() => ({
    ...openingOf(id, queryIn(search)),
    compared: comparedFromQuery(queryIn(search)),
  }));
  const [state, send] = useDemo(
    () => opening.shown,
    (system, soFar) => continueNaturally(system, scriptOf(soFar)),
  );
  const { shown } = state;
  const { system, trace, cursor } = shown;
  const setting = shown.setting!;
  const prepared = setting.kind === 'scenario' ? setting.base : null;
  const isAsWritten = setting.kind === 'scenario' && setting.knobs === null && isFirstRun(system, trace);
  const replay = useReplay(shown, isAsWritten ? prepared?.point : null);
  const knobs = useKnobs(shown, setting, send);
  const guarantee = useGuarantee(knobs);
  const model = useMemo(() => searchedFor(setting), [setting]);
  const address = (): string => addressOfSetting(setting, toQuery(system, trace, cursor));
  useAddress(shown, address);
  const ownCell = cell?.place === addressOfSetting(setting) ? cell : undefined;
  const title = ownCell?.name ?? prepared?.title ?? 'Playground';
  useEffect(() => {
    document.title = document.title.replace(/^.*(?= · [^·]*$)/, () => title);
  }, [title]);

  return (
    <ShownScenario value={system.scenario}>
      <article data-fills-screen="" className="page page-wide playground">
        <header>
          <h1 className="page-title">Playground</h1>
          <PreparedRuns
            id={prepared?.id ?? ''}
            lessonTitles={lessonTitles}
            choose={(chosen) => send({ do: 'change', to: openingOf(chosen, {}).shown })}
          />
          {ownCell && (
            <p>
              The settings of “{ownCell.name}”.{' '}
              {/* A page load makes the row the `:target`, which unfolds the matrix on a phone. */}
              <a href={ownCell.row}>Back to this row of the matrix</a>
            </p>
          )}
          {opening.trouble && state.undo.length === 0 && (
            <p role="alert" className="border-l-2 border-ink pl-3">
              {opening.trouble} The usual run is shown instead. <a href={pathOf(setting)}>Continue with it</a>
            </p>
          )}
          {replay.tickets && (
            <div>
              <SoldTickets {...replay.tickets} />
            </div>
          )}
        </header>
        <section data-demo="" aria-label={title}>
          <ReplayPlayer
            replay={replay}
            at={cursor}
            seek={(to) => send({ do: 'seek', to })}
            label={`${title}, as a picture. The fold “Log” lists the same events.`}
            isAlone
          />
        </section>
        <section id="settings" aria-label="Settings">
          <MainKnobs {...knobs} />
          <p role="status" className="text-sm not-empty:mt-2">
            {knobs.notes.join(' ')}
          </p>
          <Search
            {...{ system, model }}
            property={guarantee.value}
            known={ownCell?.verdict}
            show={(script) => send({ do: 'load', script })}
          />
          <RunFold title="More settings and faults">
            <Choice name="Guarantee" help="What the search tries to break." {...guarantee} />
            <MoreKnobs {...knobs} />
          </RunFold>
          <RunFolds {...{ state, send, title, address }} />
          <p className="question-links border-t border-line">
            {prepared && <Anchor href={`/lessons/${prepared.lesson}`}>Lesson: {lessonTitles[prepared.lesson]}</Anchor>}
            {/* Saved addresses can name locks to compare with. */}
            {opening.compared.map((lock) => (
              <a key={lock} href={`${pathOf(setting)}?lock=${lock}`}>
                Compare with {lockTitles[lock]}
              </a>
            ))}
          </p>
        </section>
      </article>
    </ShownScenario>
  );
}
