// The demo that an address asks for, with the settings and the run that it names.
import type { ReactNode } from 'react';
import { comparedFromQuery } from '#lib/demo/choices-url.ts';
import type { DemoQuery } from '#lib/demo/demo-url.ts';
import { type DemoSetting, pathOf, scenarioOf, settingFromQuery } from '#lib/demo/knobs-setting.ts';
import { type BackendId, backends } from '#lib/lock/index.ts';
import { type SearchedAnswer, TunedDemo } from './knobs/tuned-demo.tsx';

/** `query` can set knobs, a run and a moment. `answer` is what a search has found for its settings. */
export type RequestedDemo = { first: DemoSetting; query: DemoQuery; answer?: SearchedAnswer | undefined };

/** A query that cannot be read becomes a sentence, and the page opens without it. */
export function AskedDemo({ first, query, answer }: RequestedDemo): ReactNode {
  const read = settingFromQuery(first.kind === 'scenario' ? first : null, query);
  const setting = read.kind === 'setting' ? read.setting : first;
  const trouble = read.kind === 'bad' ? read.why : undefined;
  const made = scenarioOf(setting);
  const scenario = setting.kind === 'scenario' ? setting.base : made.kind === 'scenario' ? made.scenario : null;
  if (!scenario) return <p>There is no such experiment.</p>;
  return (
    <>
      <OtherLocks path={pathOf(setting)} ids={comparedFromQuery(query)} />
      <TunedDemo
        scenario={scenario}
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
