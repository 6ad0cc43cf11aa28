// A demo named by the id of its scenario. The server looks it up, so the page carries only the scenarios that it shows.
import type { ReactNode } from 'react';
import { scenarioById, searchedScenario } from '#content/scenarios/index.ts';
import { comparedFromQuery } from '#lib/demo/choices-url.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { firstExperiment, pathOf, type Setting, scenarioOf, settingFromQuery } from '#lib/demo/knobs-setting.ts';
import { type BackendId, backends, type Scenario } from '#lib/lock/index.ts';
import { asNth, pose } from '#lib/quiz/prediction.ts';
import type { SearchedAnswer } from './knobs/tuned-demo.tsx';
import { LazyDemo } from './lazy-demo.tsx';

type Props = { id: string; predict?: string | undefined; nth?: number | undefined; children?: ReactNode };

/**
 * A demo in a lesson. `predict` names the question asked before it runs, and `children` explain its answer. `nth`
 * counts the questions of a page.
 */
export function Demo({ id, predict, nth, children }: Props): ReactNode {
  const scenario = scenarioById(id);
  if (!scenario) return <p>There is no demo called “{id}”.</p>;
  const posed = predict === undefined ? undefined : asNth(pose(scenario, predict), nth);
  return (
    <div data-demo={id}>
      <div className="font-sans text-base leading-normal [--guess:75rem]">
        <LazyDemo scenario={scenario} model={modelOf(scenario)} posed={posed} />
      </div>
      {children}
    </div>
  );
}

/** A demo on its own page. `query` is the address's: it can set knobs, a run and a moment. */
export function DemoAtFullWidth({ id, query }: { id: string; query: DemoQuery }) {
  const scenario = scenarioById(id);
  if (!scenario) return <p>There is no demo called “{id}”.</p>;
  return (
    <Asked first={{ kind: 'scenario', base: scenario, model: modelOf(scenario) ?? null, knobs: null }} query={query} />
  );
}

/** The standard experiment with the settings in the address. `answer` is what a search has found for them. */
export function ExperimentAtFullWidth({ query, answer }: { query: DemoQuery; answer?: SearchedAnswer | undefined }) {
  return <Asked first={firstExperiment} query={query} answer={answer} />;
}

/** A query that cannot be read becomes a sentence, and the page opens without it. */
function Asked({ first, query, answer }: { first: Setting; query: DemoQuery; answer?: SearchedAnswer | undefined }) {
  const read = settingFromQuery(first.kind === 'scenario' ? first : null, query);
  const setting = read.kind === 'setting' ? read.setting : first;
  const trouble = read.kind === 'bad' ? read.why : undefined;
  const made = scenarioOf(setting);
  const scenario = setting.kind === 'scenario' ? setting.base : made.kind === 'scenario' ? made.scenario : null;
  if (!scenario) return <p>There is no such experiment.</p>;
  return (
    <>
      <OtherLocks path={pathOf(setting)} ids={comparedFromQuery(query)} />
      <LazyDemo
        eager
        bare
        scenario={scenario}
        model={setting.kind === 'scenario' ? (setting.model ?? undefined) : undefined}
        setting={setting}
        trouble={trouble}
        query={trouble === undefined ? query : {}}
        answer={trouble === undefined ? answer : undefined}
      />
    </>
  );
}

/** Saved addresses can name locks to compare with. */
function OtherLocks({ path, ids }: { path: string; ids: readonly BackendId[] }): ReactNode {
  if (ids.length === 0) return null;
  return (
    <p className="mb-4 flex flex-wrap gap-x-4">
      Compare with:
      {ids.map((id) => (
        <a key={id} href={`${path}?lock=${id}`}>
          {backends[id]?.title}
        </a>
      ))}
      <a href="/demos/matrix">every lock</a>
    </p>
  );
}

/** The smaller scenario that is searched in place of one with a crowd. */
export function modelOf(scenario: Scenario): Scenario | undefined {
  return scenario.searchOn ? searchedScenario(scenario.id) : undefined;
}
